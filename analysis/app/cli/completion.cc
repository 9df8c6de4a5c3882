// SPDX-License-Identifier: GPL-2.0-only
// etcdlab completion: prints a script for a shell, which asks the program for the candidates.
#include "analysis/app/cli/commands.h"
#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/labs.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"
#include "model/fault/fault-type.h"

#include <nlohmann/json.hpp>

#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <sstream>

namespace etcdlab::app
{
namespace
{

/// Tells a script to offer files, too.
constexpr const char* ALSO_FILES = ":files";

const std::map<std::string, std::string> COMPLETION_SCRIPTS = {
    {"bash", R"script(# bash completion for etcdlab
_etcdlab() {
    local words candidate line=${COMP_LINE:0:COMP_POINT}
    read -ra words <<<"$line"
    [[ $line != *' ' ]] || words+=('')
    local typed=${words[-1]%"$2"} # bash also splits words at = and :
    COMPREPLY=()
    while IFS= read -r candidate; do
        if [[ $candidate == :files ]]; then
            mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen -f -- "$2")
            compopt -o filenames 2>/dev/null
        else
            COMPREPLY+=("${candidate#"$typed"}")
        fi
    done < <("$1" __complete "${words[@]:1}" 2>/dev/null)
    [[ ${COMPREPLY[0]:-} != *[.=:] ]] || compopt -o nospace 2>/dev/null
}
complete -F _etcdlab etcdlab
)script"},
    {"zsh", R"script(#compdef etcdlab
_etcdlab() {
    local -a candidates=("${(@f)$(${words[1]} __complete "${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
    (( ${candidates[(Ie):files]} )) && _files
    candidates=(${candidates:#:files})
    compadd -Q -S '' -- ${(M)candidates:#*[.=:]}
    compadd -Q -- ${candidates:#*[.=:]}
}
if [[ ${funcstack[1]} == _etcdlab ]]; then _etcdlab "$@"; else compdef _etcdlab etcdlab; fi
)script"},
    {"fish", R"script(# fish completion for etcdlab
function __etcdlab_complete
    set -l words (commandline -opc)
    set -l word (commandline -ct)
    for candidate in ($words[1] __complete $words[2..] "$word" 2>/dev/null)
        if test $candidate = :files
            __fish_complete_path "$word"
        else
            echo $candidate
        end
    end
end
complete -c etcdlab -f -a '(__etcdlab_complete)'
)script"}};

using Candidates = std::set<std::string>;

/// The keys below `path` as "a.b." or "a.b=", and the choices of each as "a.b=choice".
void
AddSettings(const nlohmann::json& root,
            const nlohmann::json& schema,
            const std::string& path,
            Candidates& all)
{
    if (const auto reference = schema.value("$ref", ""); reference.starts_with('#'))
    {
        AddSettings(root, root.at(nlohmann::json::json_pointer(reference.substr(1))), path, all);
    }
    for (const auto& alternative : schema.value("anyOf", nlohmann::json::array()))
    {
        AddSettings(root, alternative, path, all);
    }
    for (const auto& choice : schema.value("enum", nlohmann::json::array()))
    {
        if (choice.is_string())
        {
            all.insert({path + "=", path + "=" + choice.get<std::string>()});
        }
    }
    if (schema.contains("properties"))
    {
        const auto prefix = path.empty() ? "" : path + ".";
        all.insert(prefix);
        for (const auto& [key, below] : schema["properties"].items())
        {
            if (key != "$schema" && key != "extends")
            {
                AddSettings(root, below, prefix + key, all);
            }
        }
    }
    else if (schema.value("type", nlohmann::json("null")) != "null")
    {
        all.insert(path + (schema.contains("additionalProperties") ? "." : "="));
    }
}

/// One more level of a setting's path, or its choices.
Candidates
SettingCandidates(const std::string& word)
{
    const auto schema = DecodeJson(ScenarioSchema());
    Candidates all;
    AddSettings(schema, schema, "", all);
    const bool atValue = word.find('=') != std::string::npos;
    std::erase_if(all, [&](const std::string& each) {
        return each.size() <= word.size() ||
               (!atValue && each.find_first_of(".=", word.size()) != each.size() - 1);
    });
    return all;
}

/// @param kind the type name of the option or argument
Candidates
ValueCandidates(const std::string& kind, const std::string& word)
{
    Candidates all;
    std::istringstream parts(kind);
    for (std::string part; std::getline(parts, part, '|');)
    {
        if (part == "SCENARIO" || part == "PLAN")
        {
            for (const auto& [name, path] : ShippedFiles(part == "PLAN" ? "plan" : "scenario"))
            {
                all.insert(name);
            }
            all.insert(ALSO_FILES);
        }
        else if (part == "FILE" || part == "DIR")
        {
            all.insert(ALSO_FILES);
        }
        else if (part.starts_with("KEY="))
        {
            all = SettingCandidates(word);
        }
        else if (part == "FAULT")
        {
            std::ranges::transform(FaultRegistry::Names(),
                                   std::inserter(all, all.end()),
                                   [](const auto& name) { return name + ":"; });
        }
        else if (part == "LAB")
        {
            std::ranges::transform(study::ReadLabs(study::LabOptions().labs),
                                   std::inserter(all, all.end()),
                                   &study::Lab::name);
        }
        else if (std::islower(static_cast<unsigned char>(part.front())) != 0)
        {
            all.insert(part);
        }
    }
    return all;
}

/// @param words after the program's name; the last one is being typed
Candidates
CandidatesFor(const CLI::App& app, std::span<const std::string> words)
{
    const auto& word = words.back();
    const auto options = OptionsOf(app);
    const CLI::Option* awaited = nullptr; // whose value comes next
    std::size_t arguments = 0;
    for (std::size_t i = 0; i + 1 < words.size(); ++i)
    {
        if (std::exchange(awaited, nullptr) != nullptr)
        {
            continue;
        }
        for (const auto* command : CommandsOf(app))
        {
            if (command->get_name() == words[i])
            {
                return CandidatesFor(words[i] == "help" ? app : *command, words.subspan(i + 1));
            }
        }
        for (const auto* option : options)
        {
            awaited = words[i].starts_with('-') && option->check_name(words[i]) &&
                              !ValueName(*option).empty()
                          ? option
                          : awaited;
        }
        arguments += words[i].starts_with('-') ? 0 : 1;
    }
    if (awaited != nullptr)
    {
        return ValueCandidates(ValueName(*awaited), word);
    }
    Candidates all = {word.starts_with('-') ? "--help" : ""};
    for (const auto* command : CommandsOf(app))
    {
        all.insert(command->get_name());
    }
    for (const auto* option : options)
    {
        if (!option->get_positional())
        {
            all.insert(word.starts_with('-') ? "--" + option->get_lnames().front() : "");
        }
        else if (!word.starts_with('-') && (arguments == 0 || option->get_items_expected_max() > 1))
        {
            return ValueCandidates(ValueName(*option), word);
        }
        else
        {
            --arguments;
        }
    }
    return all;
}

} // namespace

void
PrintCompletions(const CLI::App& app, const std::vector<std::string>& words)
{
    for (const auto& candidate : words.empty() ? Candidates() : CandidatesFor(app, words))
    {
        if (candidate == ALSO_FILES || (!candidate.empty() && candidate.starts_with(words.back())))
        {
            std::cout << candidate << "\n";
        }
    }
}

void
AddCompletionCommand(CLI::App& app)
{
    auto shell = std::make_shared<std::string>();
    auto* command =
        AddCommand(app,
                   {"completion",
                    "Print the script for shell completion",
                    {{"In ~/.bashrc", "source <(etcdlab completion bash)"},
                     {"In ~/.zshrc, after compinit", "source <(etcdlab completion zsh)"},
                     {"In ~/.config/fish/config.fish", "etcdlab completion fish | source"}},
                    "It completes commands, options, built-in names, fault types, and the keys and "
                    "values of --set and --vary."});
    Choices(command->add_option("shell", *shell, "bash, zsh or fish"), {"bash", "zsh", "fish"})
        ->required();
    command->callback([shell] { std::cout << COMPLETION_SCRIPTS.at(*shell); });
}

} // namespace etcdlab::app
