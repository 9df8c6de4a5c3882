// SPDX-License-Identifier: GPL-2.0-only
// Any text can be a name, so no rule tells students from titles, headings and notes. These checks only
// find lines that are unlike the others. They never drop one, but leave the decision to the teacher:
// "#" makes a line a comment, and a header says what the lines and cells below it are.
#include "analysis/input/roster/roster-checks.h"

#include "analysis/input/name-key.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/regular-expression.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

constexpr const char* COMMENT_OUT = "put \"#\" before a line that is no student";
constexpr const char* ADD_HEADER =
    "write one student per line, below a header such as \"Name\" or \"Last name,First name,ID\"";

/// Words of headings whose columns the reader does not know, in the form of CompactName.
const std::vector<std::string> HEADING_WORDS = {
    "name",         "names",       "students",   "class",     "list",          "roster",
    "participants", "namen",       "teilnehmer", "studenten", "studierende",   "liste",
    "noms",         "étudiant",    "étudiants",  "élèves",    "nombres",       "apellidos",
    "alumnos",      "estudiantes", "lista",      "alunos",    "sobrenome",     "studenti",
    "imię",         "nazwisko",    "jméno",      "příjmení",  "név",           "vezetéknév",
    "nume",         "prenume",     "namn",       "efternamn", "navn",          "efternavn",
    "etternavn",    "nimi",        "sukunimi",   "soyad",     "soyadı",        "öğrenci",
    "прізвище",     "піб",         "фамилия",    "студенты",  "ονοματεπώνυμο", "الاسم",
    "שם",           "नाम",         "ชื่อ",         "tên",       "nama",          "名前",
    "名字",         "学生",        "名单",       "성명"};

std::vector<std::string>
WordsOfName(const std::string& text)
{
    std::istringstream stream(NameKey(text));
    return {std::istream_iterator<std::string>(stream), {}};
}

std::vector<std::string>
FilledCells(const TableRow& row)
{
    auto cells = row.cells;
    std::erase(cells, "");
    return cells;
}

/// The filled cells that are no IDs.
std::vector<std::string>
NameCells(const Student& student)
{
    auto cells = FilledCells(student.row);
    std::erase_if(cells, LooksLikeId);
    return cells;
}

/// As in "Fall 2026", "Exported on 1 May" and "Teacher: Ada", but not in "s10" or "Li Wei (2)".
bool
HasNumberOrColon(const Student& student)
{
    static const RegularExpression NOTE(R"(^\d[\d.,/-]* | \d|:)");
    return NOTE.Search(student.name.substr(0, 200)).has_value();
}

/// As in "Group B" and "Sum", with nothing else in the line.
bool
IsGroupOrTotal(const Student& student)
{
    static const RegularExpression LABEL("(group|section|team|class|lab|cohort|tutorial|gruppe|"
                                         "groupe|grupo|gruppo|groep|grupa|группа)"
                                         R"([ -]([a-z]|[^ -~]{2}|[ivx]+|[a-z]?\d+[a-z]?))"
                                         "|sum|summa|somme|total|subtotal|count|razem|celkem|"
                                         "toplam|итого|всего|сумма|合计|总计|合計|합계");
    return FilledCells(student.row).size() == 1 &&
           LABEL.Match(NameKey(student.name).substr(0, 200));
}

bool
HasHeadingWord(const TableRow& row)
{
    return std::ranges::any_of(WordsOfName(output::Join(row.cells, " ")), [](const auto& word) {
        return Contains(HEADING_WORDS, CompactName(word));
    });
}

bool
IsOneWord(const Student& student)
{
    return WordsOfName(student.name).size() == 1;
}

/// The number of rows from `first` on that no blank line separates.
std::ptrdiff_t
BlockLength(std::vector<TableRow>::const_iterator first, std::vector<TableRow>::const_iterator end)
{
    const auto last = std::adjacent_find(
        first, end, [](const auto& row, const auto& next) { return next.line > row.line + 1; });
    return last == end ? end - first : last + 1 - first;
}

/// Whether the first student is in a few lines that a blank line sets off from a longer list.
bool
BeginsWithTitleBlock(const Roster& roster, const std::vector<TableRow>& lines)
{
    constexpr std::ptrdiff_t MAX_TITLE_LINES = 3;
    const auto first = std::ranges::find(lines, roster.students.front().row.line, &TableRow::line);
    const auto length = BlockLength(first, lines.end());
    return length <= MAX_TITLE_LINES && length < BlockLength(first + length, lines.end());
}

void
RequireNoTitle(const fs::path& file, const Roster& roster, const std::vector<TableRow>& lines)
{
    const auto& students = roster.students;
    const auto onlyFirst = [&students](auto has) {
        return students.size() > 1 && has(students.front()) &&
               std::none_of(students.begin() + 1, students.end(), has);
    };
    const auto isLikeHeader = [](const Student& student) { return HasHeadingWord(student.row); };
    if (onlyFirst(isLikeHeader) || onlyFirst(IsOneWord) || BeginsWithTitleBlock(roster, lines))
    {
        RefuseRosterLine(file,
                         students.front().row,
                         "a student like the others",
                         "put \"#\" before a title, or a line \"Name\" above the first student");
    }
}

/// Without a header, a line has IDs and one name, whose two parts a separator may divide.
void
RequireOneNamePerLine(const fs::path& file, const Roster& roster)
{
    constexpr std::size_t MAX_WORDS_OF_ONLY_LINE = 3;
    static const RegularExpression NUMBERED(R"(^\d{1,3}[.)]? )");
    const auto isNumber = [](const std::string& cell) {
        return cell.find_first_not_of("0123456789.,%/- ") == std::string::npos;
    };
    // "García Márquez, Gabriel" may be two students, or a student and a note, unless a line such as
    // "Okri, Ben" shows that the family name comes first.
    const bool splitsNames = std::ranges::any_of(roster.students, [](const Student& student) {
        const auto cells = NameCells(student);
        return cells.size() > 1 && WordsOfName(cells.front()).size() == 1;
    });
    for (const auto& student : roster.students)
    {
        const auto cells = NameCells(student);
        const auto name = output::Join(cells, " ");
        const bool hasSeveralNames =
            cells.size() > (splitsNames ? 2U : 1U) ||
            (roster.students.size() == 1 && WordsOfName(name).size() > MAX_WORDS_OF_ONLY_LINE);
        const bool hasNumber =
            NUMBERED.Search(name) || (cells.size() > 1 && std::ranges::any_of(cells, isNumber));
        if (hasSeveralNames || hasNumber)
        {
            RefuseRosterLine(file, student.row, "one name", ADD_HEADER);
        }
    }
}

/// Every cell is below a heading, and every row belongs to this one table.
void
RequireOneTable(const fs::path& file, const Roster& roster)
{
    const auto& header = roster.header;
    std::set<std::string> headings;
    for (const auto column : roster.columns)
    {
        const auto heading = CompactName(header.At(column));
        if (!heading.empty() && !headings.insert(heading).second)
        {
            RefuseRosterLine(file, header, "each heading once", "write one student per line");
        }
    }
    for (const auto& student : roster.students)
    {
        const auto& row = student.row;
        for (auto i = header.cells.size(); i < row.cells.size(); ++i)
        {
            if (!row.cells[i].empty())
            {
                RefuseRosterLine(file,
                                 row,
                                 "no more cells than the header has",
                                 "add a heading, or quote a name that contains the separator");
            }
        }
        if (std::ranges::any_of(roster.columns,
                                [&](auto i) { return headings.contains(CompactName(row.At(i))); }))
        {
            RefuseRosterLine(file, row, "a student", "remove the second table or its header");
        }
    }
}

/// Notes stand anywhere: "Group 2" between the students, or "Exported on 1 May" below them.
void
RequireNoNotes(const fs::path& file, const Roster& roster)
{
    const auto mostHave = [&roster](auto has) {
        return 2 * std::ranges::count_if(roster.students, has) > std::ssize(roster.students);
    };
    const bool namesHaveNumbers = mostHave(HasNumberOrColon);
    const bool namesAreGroups = mostHave(IsGroupOrTotal);
    const bool rowsHaveIds = mostHave([](const Student& student) {
        return !student.ids.empty() && FilledCells(student.row).size() > 1;
    });
    for (const auto& student : roster.students)
    {
        if (CompactName(student.name).empty() || student.name.find('\n') != std::string::npos ||
            (HasNumberOrColon(student) && !namesHaveNumbers) ||
            (IsGroupOrTotal(student) && !namesAreGroups))
        {
            RefuseRosterLine(file, student.row, "a student's name", COMMENT_OUT);
        }
        const bool isBare = roster.platform == CoursePlatform::NONE
                                ? FilledCells(student.row).size() == 1
                                : student.platformId.empty();
        if (rowsHaveIds && student.ids.empty() && isBare)
        {
            RefuseRosterLine(file,
                             student.row,
                             "a name and an ID",
                             fmt::format("add the ID, or {}", COMMENT_OUT));
        }
    }
}

/// A heading such as "Waitlist" follows a blank line, and is unlike the names of the others.
void
RequireNoSections(const fs::path& file, const Roster& roster, const std::vector<TableRow>& lines)
{
    const auto& students = roster.students;
    const auto isLikeHeading = [](const Student& student) {
        return student.ids.empty() && (IsOneWord(student) || HasHeadingWord(student.row));
    };
    if (2 * std::ranges::count_if(students, isLikeHeading) > std::ssize(students))
    {
        return;
    }
    for (auto student = students.begin() + 1; student != students.end(); ++student)
    {
        const auto above = std::ranges::find(lines, student->row.line - 1, &TableRow::line);
        if (above == lines.end() && isLikeHeading(*student))
        {
            RefuseRosterLine(
                file,
                student->row,
                "a student like the others",
                "put \"#\" before a heading, or remove the blank line above a student");
        }
    }
}

} // namespace

void
RefuseRosterLine(const fs::path& file,
                 const TableRow& row,
                 const std::string& expected,
                 const std::string& fix)
{
    throw InputError(
        fmt::format("{}:{}", file.string(), row.line),
        fmt::format(
            "expected {}, found {}: {}", expected, Quoted(output::Join(row.cells, ", ")), fix));
}

void
RequireHeadingWord(const fs::path& file, const TableRow& header)
{
    if (!HasHeadingWord(header))
    {
        RefuseRosterLine(file, header, "a known heading, or a student like the others", ADD_HEADER);
    }
}

void
RequireTitles(const fs::path& file, const std::vector<TableRow>& above, const TableRow& header)
{
    for (const auto& row : above)
    {
        if (const auto width = FilledCells(row).size();
            width > 1 && width == FilledCells(header).size())
        {
            RefuseRosterLine(file,
                             row,
                             fmt::format("a title above the header in line {}", header.line),
                             fmt::format("move a student below it, or {}", COMMENT_OUT));
        }
    }
}

void
RequireOnlyStudents(const fs::path& file, const Roster& roster, const std::vector<TableRow>& lines)
{
    if (roster.header.cells.empty())
    {
        RequireNoTitle(file, roster, lines);
        RequireOneNamePerLine(file, roster);
    }
    else
    {
        RequireOneTable(file, roster);
    }
    RequireNoNotes(file, roster);
    RequireNoSections(file, roster, lines);
}

void
RequireDistinctStudents(const fs::path& file, const Roster& roster, bool byName)
{
    const RosterIndex index(roster);
    std::map<std::string, std::size_t> firstByName;
    std::map<std::string, std::size_t> firstByVariant;
    for (std::size_t i = 0; i < roster.students.size(); ++i)
    {
        const auto& student = roster.students[i];
        const auto refuse = [&](const char* expected, const std::string& text, std::size_t other) {
            throw InputError(fmt::format("{}:{}", file.string(), student.row.line),
                             fmt::format("expected {}, but {} is also in line {}",
                                         expected,
                                         Quoted(text),
                                         roster.students[other].row.line));
        };
        const auto twin = firstByName.emplace(NameKey(student.name), i).first->second;
        if (twin != i && byName)
        {
            refuse(student.ids.empty() ? "each name once" : "each name once, or --class-page",
                   student.name,
                   twin);
        }
        if (twin != i && !(index.CanFind(i) && index.CanFind(twin)))
        {
            refuse("each name once, or a column with IDs", student.name, twin);
        }
        const auto sharer = firstByVariant.emplace(index.VariantOf(i), i).first->second;
        if (sharer != i && !byName && !student.ids.empty())
        {
            refuse("each student's first ID once, because their numbers depend on it",
                   student.ids.front(),
                   sharer);
        }
    }
}

} // namespace etcdlab
