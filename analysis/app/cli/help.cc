// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/help.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/text.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>
#include <memory>
#include <unistd.h>

namespace etcdlab::app
{

const std::string_view SCENARIO_FORMAT =
    R"(A scenario is a YAML or JSON file. `etcdlab init` writes one, and `etcdlab list` names the built-in
ones. `etcdlab schema --reference` describes all keys.

  topology: {type: stacked, members: [fra, lon, nyc]}
  links:
    fra-lon: {rtt: 15ms}
    fra-nyc: {rtt: 85ms}
    lon-nyc: {rtt: 72ms}
  member: {disk: ssd, cpu: server}
)";

const std::string_view RTT_TABLE_FORMAT =
    R"(A table of RTTs is CSV, Markdown or text copied from a web page, in ms. One direction is enough.

  ,fra,lon,nyc
  fra,,15,85
  lon,,,72
)";

namespace
{

constexpr std::size_t WIDEST_HELP = 100;

std::string
HelpParagraphs(const std::string& text, std::size_t indent = 0)
{
    const auto width = StyleOf(STDOUT_FILENO).width;
    return output::Wrapped(text, width == 0 ? WIDEST_HELP : std::min(width, WIDEST_HELP), indent) +
           "\n";
}

/// A name and its description, in two columns. A long name has a line of its own.
std::string
HelpEntry(const std::string& name, const std::string& description, std::size_t column)
{
    const auto margin = std::string(column, ' ');
    const auto text = HelpParagraphs(std::string(column, '.') + description, column).substr(column);
    return name.size() + 4 <= column ? fmt::format("  {:{}}{}", name, column - 2, text)
                                     : fmt::format("  {}\n{}{}", name, margin, text);
}

std::string
HelpSection(const std::string& title, const std::string& text)
{
    return text.empty() ? "" : "\n" + title + ":\n" + text;
}

std::string
ExamplesSection(const std::vector<Example>& examples)
{
    return HelpSection("Examples", output::Join(examples, "", [](const Example& example) {
                           return (example.purpose.empty() ? "" : "  # " + example.purpose + "\n") +
                                  "  " + example.command + "\n";
                       }));
}

std::string
ArgumentName(const CLI::Option& argument)
{
    auto name = argument.get_name(true);
    std::ranges::transform(name, name.begin(), [](unsigned char c) { return std::toupper(c); });
    return name + (argument.get_items_expected_max() > 1 ? "..." : "");
}

std::string
OptionName(const CLI::Option& option)
{
    const auto& letters = option.get_snames();
    const auto value = ValueName(option);
    return (letters.empty() ? "    " : "-" + letters.front() + ", ") + "--" +
           option.get_lnames().front() + (value.empty() ? "" : " " + value);
}

class CommandFormatter : public CLI::FormatterBase
{
  public:
    explicit CommandFormatter(CommandHelp help)
        : m_help(std::move(help))
    {
    }

    std::string make_help(const CLI::App* command,
                          std::string /*name*/,
                          CLI::AppFormatMode /*mode*/) const override
    {
        constexpr std::size_t COLUMN = 28;
        std::string usage = "\nUsage: " + FullName(*command);
        std::string arguments;
        std::string options;
        std::string outputs;
        bool hasOptions = false;
        for (const auto* option : OptionsOf(*command))
        {
            const bool isArgument = option->get_positional();
            const auto name = isArgument ? ArgumentName(*option) : OptionName(*option);
            if (isArgument)
            {
                usage += option->get_required() ? " " + name : " [" + name + "]";
            }
            hasOptions = hasOptions || !isArgument;
            auto& others = isArgument ? arguments : options;
            (option->get_group() == OUTPUT_GROUP ? outputs : others) +=
                HelpEntry(name, option->get_description(), COLUMN);
        }
        const auto commands = output::Join(CommandsOf(*command), "", [](const CLI::App* each) {
            return HelpEntry(each->get_name(), each->get_description(), COLUMN);
        });
        usage += commands.empty() ? "" : " COMMAND";
        return HelpParagraphs(m_help.summary + ".") + ExamplesSection(m_help.examples) + usage +
               (hasOptions ? " [OPTIONS]\n" : "\n") + HelpSection("Commands", commands) +
               HelpSection("Arguments", arguments) + HelpSection("Options", options) +
               HelpSection(OUTPUT_GROUP, outputs) +
               (m_help.details.empty() ? "" : "\n" + HelpParagraphs(m_help.details)) +
               (m_help.input.empty() ? "" : "\n" + std::string(m_help.input));
    }

  private:
    CommandHelp m_help;
};

/// Packages install the manual. A clone has its sources.
std::string
ManualLine()
{
    try
    {
        const auto manual = ShippedDirectory().parent_path() / "doc/etcdlab/manual/index.html";
        if (std::filesystem::exists(manual))
        {
            return "Manual: " + manual.lexically_normal().string() + "\n";
        }
    }
    catch (const InputError&) // NOLINT(bugprone-empty-catch): help needs no built-in files
    {
    }
    return "Manual: docs/index.md in the sources, or share/doc/etcdlab/manual/index.html in a "
           "package\n";
}

std::string
HelpOfAllCommands(const CLI::App& app)
{
    return output::Join(CommandsOf(app), "", [](const CLI::App* command) {
        const auto name = FullName(*command);
        return fmt::format(
            "\n{}\n{}\n{}{}",
            name,
            std::string(name.size(), '='),
            command->get_formatter()->make_help(command, "", CLI::AppFormatMode::Normal),
            HelpOfAllCommands(*command));
    });
}

/// `--help` lists only these, so that it fits a terminal of 24 lines.
bool
IsFirstDayCommand(const CLI::App& command)
{
    return Contains({"init",
                     "import",
                     "explore",
                     "run",
                     "compare",
                     "review",
                     "capacity",
                     "advise",
                     "report",
                     "sweep",
                     "lab"},
                    command.get_name());
}

class ProgramFormatter : public CLI::FormatterBase
{
  public:
    std::string make_help(const CLI::App* app,
                          std::string /*name*/,
                          CLI::AppFormatMode mode) const override
    {
        const auto head =
            HelpParagraphs(app->get_description()) +
            HelpSection("Example",
                        "  etcdlab init --rtt fra-lon=15ms --rtt fra-nyc=85ms --rtt lon-nyc=72ms\n"
                        "  etcdlab run cluster.yaml --fault crash:leader@10s\n") +
            "\nUsage: etcdlab COMMAND [OPTIONS]\n";
        if (mode == CLI::AppFormatMode::All)
        {
            return head + CommandsByGroup(*app) + "\n" + ManualLine() + HelpOfAllCommands(*app);
        }
        std::string commands;
        for (const auto* command : CommandsOf(*app))
        {
            commands += IsFirstDayCommand(*command) ? EntryOf(*command) : "";
        }
        return head + commands +
               "\n`etcdlab help COMMAND` shows examples and options. `etcdlab --help-all` has all "
               "commands.\n" +
               ManualLine();
    }

  private:
    static std::string EntryOf(const CLI::App& command)
    {
        constexpr std::size_t COLUMN = 15;
        return HelpEntry(command.get_name(), command.get_description(), COLUMN);
    }

    static std::string CommandsByGroup(const CLI::App& app)
    {
        std::string text;
        std::string group;
        for (const auto* command : CommandsOf(app))
        {
            if (std::exchange(group, command->get_group()) != command->get_group())
            {
                text += "\n" + group + ":\n";
            }
            text += EntryOf(*command);
        }
        return text;
    }
};

} // namespace

CLI::App*
AddCommand(CLI::App& parent, CommandHelp help)
{
    auto* command = parent.add_subcommand(help.name, help.summary);
    command->formatter(std::make_shared<CommandFormatter>(std::move(help)));
    return command;
}

void
SetProgramHelp(CLI::App& app)
{
    app.formatter(std::make_shared<ProgramFormatter>());
    app.set_help_all_flag("--help-all");
}

std::string
ValueName(const CLI::Option& option)
{
    if (option.get_items_expected_max() == 0)
    {
        return "";
    }
    const auto name = option.get_type_name().substr(0, option.get_type_name().find(':'));
    return name == "UINT" || name == "INT" ? "N" : name == "FLOAT" ? "NUMBER" : name;
}

std::vector<const CLI::App*>
CommandsOf(const CLI::App& app)
{
    return app.get_subcommands([](const CLI::App* each) { return !each->get_group().empty(); });
}

std::string
FullName(const CLI::App& command)
{
    const auto* parent = command.get_parent();
    return parent == nullptr ? command.get_name() : FullName(*parent) + " " + command.get_name();
}

std::vector<const CLI::Option*>
OptionsOf(const CLI::App& command)
{
    auto options = command.get_options([&command](const CLI::Option* option) {
        return !option->get_group().empty() && option != command.get_help_ptr() &&
               option != command.get_help_all_ptr();
    });
    if (command.get_fallthrough())
    {
        std::ranges::copy(OptionsOf(*command.get_parent()), std::back_inserter(options));
    }
    return options;
}

} // namespace etcdlab::app
