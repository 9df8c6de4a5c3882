#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The archive does what the README says, wherever a user without rights unpacks it. So does its copy that pip installs.
# Meant for a system that has none of its libraries (test/clean-root.sh).
#
#   test/archive.sh ARCHIVE
#   test/archive.sh WHEEL|CHECKOUT|git+URL     needs python3-venv and python3-pandas
set -euo pipefail
package=$1
tests=$(realpath "$(dirname "$0")")
readme=$tests/../README.md
((EUID != 0)) || { echo "test/archive.sh: an ordinary user has to run this" >&2; exit 2; }
fail() { echo "$package: $*" >&2; exit 1; }

place=$(mktemp -d)
trap 'chmod -R u+w "$place"; rm -r "$place"' EXIT
mkdir "$place/Zoë's programs" "$place/bin" "$place/work"
if [[ $package == *.tar.gz ]]; then
    tar -xzf "$package" -C "$place/Zoë's programs"
    program=$(echo "$place/Zoë's programs"/*/bin/etcdlab)
    lib=${program%/bin/*}/lib
else
    venv="$place/Zoë's programs/venv"
    /usr/bin/python3 -m venv --system-site-packages "$venv"
    "$venv/bin/pip" --quiet install --no-index --no-build-isolation "$package"
    program=$venv/bin/etcdlab
    lib=$(echo "$venv"/lib/python3*/site-packages/etcdlab_program/lib)
    # Before any etcdlab is on the PATH.
    env -C "$place/work" "$venv/bin/python" -c 'import etcdlab
runs = etcdlab.sweep("lan", grid={"workload.count": [1, 2]}, metrics={"ok": "/requests/ok"})
assert list(runs.ok) == [1, 2], runs'
fi
chmod -R a-w "$place/Zoë's programs"
ln -s "$program" "$place/bin/"
PATH=$place/bin:$PATH
cd "$place/work"

strange=$("$lib/etcdlab" --library-path "$lib" --list "$lib/etcdlab-program" | grep '=>' | grep -vF "=> $lib/" || true)
[[ -z $strange ]] || fail "these libraries are not its own: $strange"

table=$(etcdlab reproduce | grep '^| ')
! grep -vxFf "$readme" <<<"$table" || fail "\`etcdlab reproduce\` does not print the README's table"
# The README's examples, as test/manual.py would run them. This system may have no Python.
awk '/^```/ { block = block == "" ? $0 : ""; file = split(block, part, "\"") == 3 ? part[2] : ""; next }
     file != "" { print >file }
     block == "```sh" || (block == "```console" && sub(/^\$ /, ""))' "$readme" >"$place/examples"
grep -q etcdlab "$place/examples" || fail "the README has no example"
bash -ex "$place/examples" >log 2>&1 || { cat log; fail "an example of the README fails"; }

for file in doc/etcdlab/manual/{index,etcdlab}.html {bash-completion/completions/,zsh/vendor-completions/_}etcdlab \
    fish/vendor_completions.d/etcdlab.fish; do
    [[ -s $lib/../share/$file ]] || fail "share/$file is missing"
done
[[ -s $(etcdlab --help | sed -n 's/^Manual: //p') ]] || fail "the help does not name the manual"
"$tests/notices.sh" "$lib/.."

# A lab's commands start the program in the same way as its user did.
etcdlab lab start 1 by-name >log
grep -qE '(^|[ `])etcdlab lab check' by-name/README.md || fail "a lab does not name the command on the PATH"
../bin/etcdlab lab start 1 by-path >log
grep -qF '../bin/etcdlab lab check' by-path/README.md || fail "a lab does not name the command by the given path"

# Ctrl-C reaches the program itself, which then exits normally. Without --foreground, timeout would send the signal twice.
timeout --foreground --preserve-status --signal=INT --kill-after=10 3 etcdlab explore lan --no-browser >log ||
    fail "Ctrl-C does not stop it cleanly"

# What others start is the archive's script: here the task of a Slurm that takes any job.
printf '#!/bin/sh\necho 1\n' >"$place/bin/sbatch"
chmod +x "$place/bin/sbatch"
echo '{"scenario": "baseline", "axes": [{"grid": {"workload.count": [1, 2, 3]}}], "metrics": {"ok": "/requests/ok"}}' >plan.json
etcdlab sweep plan.json --engine slurm --shards 1 >log
SLURM_ARRAY_TASK_ID=1 sh results/plan.slurm.sh >log 2>&1 || { cat log; fail "a sweep's task on Slurm fails"; }
