// SPDX-License-Identifier: GPL-2.0-only
// What sweeps add to SQLiteCpp: values as JSON, errors that name the file, and the ways to open one.
#pragma once

#include <nlohmann/json.hpp>

#include <SQLiteCpp/Database.h>
#include <SQLiteCpp/Statement.h>
#include <SQLiteCpp/Transaction.h>
#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab::study
{

using DatabaseError = SQLite::Exception;

/// A statement. It can run several times.
class Statement : public SQLite::Statement
{
  public:
    Statement(const SQLite::Database& database, const std::string& sql);

    /// Set the parameters' values: null, numbers, true and false (as 1 and 0), and texts.
    Statement& Bind(const std::vector<nlohmann::json>& values);

    /// Go to the next row. Returns false at the end; then the statement can be bound and run again.
    bool Step();

    nlohmann::json Value(int column) const;

  private:
    sqlite3* m_database;
};

class Database : public SQLite::Database
{
  public:
    enum class Mode
    {
        READ,  //!< the file must exist
        WRITE, //!< the file is created if necessary
    };

    Database(const std::filesystem::path& path, Mode mode);

    /// A copy that may be changed. It is gone when it is closed.
    Database TemporaryCopy();

    Statement Prepare(const std::string& sql) const;
    void Execute(const std::string& sql) const;
};

/// Begin a transaction that locks the file at once. What is not committed is undone.
SQLite::Transaction BeginTransaction(Database& database);

/// Quote a name for SQL.
std::string SqlName(const std::string& name);

} // namespace etcdlab::study
