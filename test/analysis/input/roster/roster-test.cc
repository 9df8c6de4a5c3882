// SPDX-License-Identifier: GPL-2.0-only
// Which lines of a roster are students, and what their numbers are drawn from.
#include "analysis/input/roster/roster.h"
#include "model/base/errors.h"
#include "test/system/files.h"

#include <gtest/gtest.h>

#include <fstream>

namespace etcdlab
{
namespace
{

class RosterFile : public testing::Test
{
  protected:
    Roster Read(const std::string& text) const
    {
        std::ofstream(m_file) << text;
        auto roster = ReadRoster(m_file);
        RequireDistinctStudents(m_file, roster, false);
        return roster;
    }

    /// The names, each followed by a bar, or the line that is refused.
    std::string Students(const std::string& text) const
    {
        try
        {
            std::string names;
            for (const auto& student : Read(text).students)
            {
                names += student.name + "|";
            }
            return names;
        }
        catch (const InputError& error)
        {
            return "line " + error.Where().substr(error.Where().rfind(':') + 1);
        }
    }

    TemporaryDirectory m_directory;
    const std::filesystem::path m_file = m_directory.Path() / "roster.csv";
};

TEST_F(RosterFile, RefusesALineThatMayBeATitleOrAHeading)
{
    EXPECT_EQ(Students("CS 451 Fall 2026\n\nStudent One\nStudent Two\n"), "line 1");
    EXPECT_EQ(Students("CS 451 Fall 2026\nStudent One\nStudent Two\n"), "line 1");
    EXPECT_EQ(Students("Distributed Systems\n\nAda Lovelace\nBen Okri\n"), "line 1");
    EXPECT_EQ(Students("Uczestnicy\nAda Lovelace\nBen Okri\n"), "line 1");
    EXPECT_EQ(Students("Imię i nazwisko\nAda Lovelace\nBen Okri\n"), "line 1");
    EXPECT_EQ(Students("Imię,Nazwisko\nAda,Lovelace\nBen,Okri\n"), "line 1");
    EXPECT_EQ(Students("Li Wei,pending\nAda,ada@example.org\nBen,ben@example.org\n"), "line 1");
    EXPECT_EQ(Students("Verteilte Systeme\nProf. Weber\n\nJan Roth\nEva Kern\nTim Haas\n"),
              "line 1");
    EXPECT_EQ(Students("Nama Mahasiswa\nBudi Santoso\nSiti Rahayu\n"), "line 1");
}

TEST_F(RosterFile, RefusesALineThatIsNotOneName)
{
    EXPECT_EQ(Students("Ada Lovelace, Ben Okri, Li Wei\n"), "line 1");
    EXPECT_EQ(Students("Ada Lovelace Ben Okri Li Wei\n"), "line 1");
    EXPECT_EQ(Students("Ada Lovelace\nBen Okri; Li Wei\n"), "line 2");
    EXPECT_EQ(Students("1. Ada Lovelace\n2. Ben Okri\n"), "line 1");
    EXPECT_EQ(Students("Ada Lovelace,present\nBen Okri,absent\n"), "line 1");
    EXPECT_EQ(Students("Jan Roth\nEva Kern\tTim Haas\tUte Lang\n"), "line 2");
    EXPECT_EQ(Students("Ada,17\nBen,12\n"), "line 1");
    EXPECT_EQ(Students("Name\nLovelace, Ada\nOkri, Ben\n"), "line 2");
    EXPECT_EQ(Students("Name,Name\nAda,Ben\n"), "line 1");
}

TEST_F(RosterFile, RefusesNotesAndOtherTables)
{
    const std::string table = "Name,Email\nAda,ada@example.org\nBen,ben@example.org\n";
    EXPECT_EQ(Students(table + "Waiting list,\n"), "line 4");
    EXPECT_EQ(Students(table + "Tutor,Email\nCem,cem@example.org\n"), "line 4");
    EXPECT_EQ(Students("Cem,cem@example.org\n" + table), "line 1");
    EXPECT_EQ(Students("Name\nAda\nBen\nExported on 1 May\n"), "line 4");
    EXPECT_EQ(Students("Nazwisko;Indeks\nLovelace;1\nOkri;brak\nWei;3\n"), "line 3");
    EXPECT_EQ(Students("Student,ID,SIS Login ID,Section,Quiz\nPunkte,,,,10\nAda,1,ada,A,3\n"
                       "Ben,2,ben,A,4\n"),
              "line 2");
    EXPECT_EQ(Students("Name,Term\nAda,202610\nBen,202610\n"), "line 3");
}

TEST_F(RosterFile, RefusesTheHeadingOfASection)
{
    EXPECT_EQ(Students("Name\nAda Lovelace\nAlan Turing\n\nWaitlist\nGrace Hopper\n"), "line 5");
    EXPECT_EQ(Students("Jan Roth\nEva Kern\n\nWaiting list\n\nTim Haas\n"), "line 4");
    EXPECT_EQ(Students("Name\nJan Roth\n\n# Waitlist\nSukarno\nEva Kern\n"),
              "Jan Roth|Sukarno|Eva Kern|");
    EXPECT_EQ(Students("Ada\nBen\n\nCem\n"), "Ada|Ben|Cem|");
}

TEST_F(RosterFile, RefusesTheLabelOfAGroupOrASum)
{
    for (const std::string label : {"Sum", "Итого", "Group B", "Section II", "Группа Б"})
    {
        EXPECT_EQ(Students("Name\nAnn Lee\nBo Li\n" + label + "\n"), "line 4") << label;
        EXPECT_EQ(Students("Name\nAnn Lee\n" + label + "\nBo Li\n"), "line 3") << label;
    }
    EXPECT_EQ(Students("Name\nMalcolm X\nSum Li\nBo Li\n"), "Malcolm X|Sum Li|Bo Li|");
    EXPECT_EQ(Students("Team A\nTeam B\n"), "Team A|Team B|");
}

TEST_F(RosterFile, SkipsAFinalTotal)
{
    EXPECT_EQ(Students("Last name,First name,ID\nOkri,Ben,100234\nTotal: 1,,\n"), "Okri Ben|");
    EXPECT_EQ(Students("Jan Roth\nEva Kern\n\nGesamt 2\n"), "Jan Roth|Eva Kern|");
}

TEST_F(RosterFile, AcceptsWhatTheMessagesAskFor)
{
    EXPECT_EQ(Students("# CS 451 Fall 2026\n\nStudent One\nStudent Two\n"),
              "Student One|Student Two|");
    EXPECT_EQ(Students("CS 451 Fall 2026\n\nName\nSukarno\n\nAda Lovelace\nBen Okri\n"),
              "Sukarno|Ada Lovelace|Ben Okri|");
    EXPECT_EQ(Students("Name\n\"Lovelace, Ada\"\n"), "Lovelace, Ada|");
}

TEST_F(RosterFile, AcceptsPlainLists)
{
    EXPECT_EQ(Students("Ada Lovelace\n\nBen Okri\n\nLi Wei (2)\n"),
              "Ada Lovelace|Ben Okri|Li Wei (2)|");
    EXPECT_EQ(Students("Ada\n# Cem has left\nBen\nDua\n"), "Ada|Ben|Dua|");
    EXPECT_EQ(Students("García Márquez, Gabriel José\nOkri, Ben\n"),
              "García Márquez Gabriel José|Okri Ben|");
    EXPECT_EQ(Students("Student 1\nStudent 2\n"), "Student 1|Student 2|");
    EXPECT_EQ(Students("Username\nada1\nben\ncem2\n"), "ada1|ben|cem2|");
    EXPECT_EQ(Students("#,Name,ID\n1,Ada,-\n2,Ben,-\n"), "Ada|Ben|");
}

/// A directory's numbers come from the student's name, and those of a class page from the variant.
TEST_F(RosterFile, AddingAStudentChangesNoOtherStudent)
{
    struct Addition
    {
        std::string header;
        std::string students;
        std::string added;
    };
    const std::vector<Addition> additions = {
        {"", "Wei Li\nBen Okri\n", "Li Wei\n"},
        {"", "Jose Ruiz\nBen Okri\n", "José Ruiz\n"},
        {"", "Mary Ann Lee\nBen Okri\n", "Lee Mary-Ann\n"},
        {"Name,Matr.-Nr.\n", "Ada,12345\nBen,23456\n", "Cem,pending\n"},
        {"Name,Username\n", "Ada,weili\nBen,ben\n", "Wei Li,wl\n"},
        {"Nazwisko;Imię;Indeks\n", "Lovelace;Ada;1\nOkri;Ben;2\n", "Wei;Li;\n"},
        {"Email,Nazwisko\n", "a@example.org,Wei\nb@example.org,Okri\n", "c@example.org,Wei\n"}};
    for (const auto& [header, students, added] : additions)
    {
        const auto before = Read(header + students);
        for (const bool isFirst : {false, true})
        {
            const auto after = Read(header + (isFirst ? added + students : students + added));
            ASSERT_EQ(after.students.size(), 3U) << added;
            for (std::size_t i = 0; i < 2; ++i)
            {
                const auto now = isFirst ? i + 1 : i;
                EXPECT_EQ(after.students[now].name, before.students[i].name) << added;
                EXPECT_EQ(RosterIndex(after).VariantOf(now), RosterIndex(before).VariantOf(i))
                    << added;
            }
        }
    }
}

/// 0.7.0 drew the numbers of these two from their exact names.
TEST_F(RosterFile, FindsTheVariantsOfEarlierPages)
{
    const RosterIndex index(Read("Wei Li\nLi Wei\n"));
    EXPECT_EQ(index.FindByVariant(StudentKeys("Wei Li").front()), 0U);
    EXPECT_EQ(index.FindByVariant(StudentKeys("Li Wei").front()), 1U);
}

} // namespace
} // namespace etcdlab
