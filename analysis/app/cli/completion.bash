# SPDX-License-Identifier: GPL-2.0-only
# Completion for bash: of commands, options, the names of what is shipped, and files. It asks the program for all of them.

# The first words of a part of `help`.
_etcdlab_words() {
    sed -n "/^$1:/,/^\$/s/^  \([a-z-]*\) .*/\1/p" <<<"$help"
}

_etcdlab() {
    local program=$1 word=$2 command=() help kind
    help=$("$program" --help 2>/dev/null)
    while _etcdlab_words Subcommands | grep -qx -- "${COMP_WORDS[${#command[@]} + 1]}" && ((${#command[@]} + 1 < COMP_CWORD)); do
        command+=("${COMP_WORDS[${#command[@]} + 1]}")
        help=$("$program" "${command[@]}" --help 2>/dev/null)
    done
    kind=$(_etcdlab_words Positionals | head -n 1)
    # After `--save` or `--out` comes a file.
    grep -q -- "^  .*${COMP_WORDS[COMP_CWORD - 1]} \(FILE\|TEXT .*\(file\|directory\)\)" <<<"$help" && kind=file
    mapfile -t COMPREPLY < <(
        case $word in
        -*) compgen -W "$(grep -o -- '^  -[^ ]*' <<<"$help" | tr , ' ')" -- "$word" ;;
        *)
            case $kind in
            scenario | scenarios | plan) names=$("$program" list "${kind%s}s" | sed -n 's/^  \([^ ]*\) .*/\1/p') ;;
            lab) names=$("$program" lab list | grep -v '^ ') ;;
            file) names= ;;
            kind) names=$(grep -o '{.*}' <<<"$help" | tr '{,}' ' ') ;;
            *) names=$(_etcdlab_words Subcommands) ;;
            esac
            compgen -W "$names" -- "$word"
            [[ $help == *Subcommands:* ]] || compgen -f -- "$word"
            ;;
        esac
    )
}
complete -o filenames -F _etcdlab etcdlab
