// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sqlite.h"

#include "analysis/study/sweep/database-file.h"
#include "model/base/json-text.h"

#include <boost/algorithm/string/replace.hpp>

#include <SQLiteCpp/Backup.h>
#include <fstream>
#include <sqlite3.h>

namespace etcdlab::study
{

namespace
{

[[noreturn]] void
Fail(sqlite3* database)
{
    throw DatabaseError(std::string(sqlite3_db_filename(database, "main")) + ": " +
                        sqlite3_errmsg(database));
}

/// Whether the file expects a write-ahead log that is not there, and cannot be made. Releases up to
/// 0.4.0 left their files so. All rows are in the file then, and nobody has it open.
bool
LacksItsLog(const std::filesystem::path& path)
{
    constexpr int JOURNAL_BYTE = 18; // SQLite's file format, 1.3.3: 2 means a write-ahead log
    return IsOnlyReadable(path) &&
           !std::filesystem::exists(std::filesystem::canonical(path).string() + "-wal") &&
           std::ifstream(path, std::ios::binary).seekg(JOURNAL_BYTE).get() == 2;
}

/// The name by which SQLite reads a file without a log and without locks.
std::string
ImmutableUri(const std::filesystem::path& path)
{
    auto escaped = std::filesystem::canonical(path).string();
    boost::replace_all(escaped, "%", "%25");
    boost::replace_all(escaped, "?", "%3F");
    boost::replace_all(escaped, "#", "%23");
    return "file://" + escaped + "?immutable=1";
}

SQLite::Database
Open(const std::filesystem::path& path, Database::Mode mode)
{
    constexpr int BUSY_TIMEOUT_MS = 10'000; // far longer than another process takes to store a run
    const int flags = SQLite::OPEN_READWRITE | SQLite::OPEN_NOMUTEX; // there is one thread
    if (mode == Database::Mode::WRITE)
    {
        return {path.string(), flags | SQLite::OPEN_CREATE, BUSY_TIMEOUT_MS};
    }
    if (LacksItsLog(path))
    {
        return {ImmutableUri(path), flags | SQLite::OPEN_URI};
    }
    return {path.string(), flags, BUSY_TIMEOUT_MS};
}

} // namespace

Statement::Statement(const SQLite::Database& database, const std::string& sql)
    : SQLite::Statement(database, sql),
      m_database(database.getHandle())
{
}

Statement&
Statement::Bind(const std::vector<nlohmann::json>& values)
{
    tryReset();
    int number = 0;
    for (const auto& value : values)
    {
        ++number;
        if (value.is_null())
        {
            bind(number);
        }
        else if (value.is_boolean())
        {
            bind(number, value.get<bool>() ? 1 : 0);
        }
        else if (value.is_number_integer())
        {
            bind(number, value.get<std::int64_t>());
        }
        else if (value.is_number())
        {
            bind(number, value.get<double>());
        }
        else
        {
            bind(number, value.is_string() ? value.get<std::string>() : EncodeJson(value));
        }
    }
    return *this;
}

bool
Statement::Step()
{
    switch (tryExecuteStep())
    {
    case SQLITE_ROW:
        return true;
    case SQLITE_DONE:
        reset();
        return false;
    default:
        Fail(m_database);
    }
}

nlohmann::json
Statement::Value(int column) const
{
    const auto cell = getColumn(column);
    if (cell.isNull())
    {
        return nullptr;
    }
    if (cell.isInteger())
    {
        return cell.getInt64();
    }
    return cell.isFloat() ? nlohmann::json(cell.getDouble()) : nlohmann::json(cell.getString());
}

Database::Database(const std::filesystem::path& path, Mode mode)
try : SQLite
    ::Database(Open(path, mode))
    {
        if (mode == Mode::READ)
        {
            exec("PRAGMA query_only = 1");
        }
    }
catch (const DatabaseError& error)
{
    throw DatabaseError(path.string() + ": " + error.what());
}

Database
Database::TemporaryCopy()
{
    Database copy("", Mode::WRITE);
    if (SQLite::Backup(copy, *this).executeStep() != SQLITE_DONE)
    {
        throw DatabaseError(getFilename() + ": cannot be copied, because it is locked");
    }
    return copy;
}

Statement
Database::Prepare(const std::string& sql) const
try
{
    return {*this, sql};
}
catch (const DatabaseError&)
{
    Fail(getHandle());
}

void
Database::Execute(const std::string& sql) const
{
    if (sqlite3_exec(getHandle(), sql.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK)
    {
        Fail(getHandle());
    }
}

SQLite::Transaction
BeginTransaction(Database& database)
{
    return SQLite::Transaction(database, SQLite::TransactionBehavior::IMMEDIATE);
}

std::string
SqlName(const std::string& name)
{
    return '"' + boost::replace_all_copy(name, "\"", "\"\"") + '"';
}

} // namespace etcdlab::study
