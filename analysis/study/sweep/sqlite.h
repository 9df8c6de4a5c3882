// SPDX-License-Identifier: GPL-2.0-only
// A small C++ interface to SQLite. Databases and statements close themselves; errors are thrown.
#pragma once

#include <nlohmann/json.hpp>

#include <filesystem>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

struct sqlite3;
struct sqlite3_stmt;

namespace etcdlab::study
{

/// SQLite's error message with the file's name.
class DatabaseError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/// A statement. It can run several times.
class Statement
{
  public:
    Statement(sqlite3* database, const std::string& sql);

    /// Set the parameters' values: null, numbers, true and false (as 1 and 0), and texts.
    Statement& Bind(const std::vector<nlohmann::json>& values);

    /// Go to the next row. Returns false at the end; then the statement can be bound and run again.
    bool Step();

    int Columns() const;
    std::string Name(int column) const;
    nlohmann::json Value(int column) const;

  private:
    struct Finalize
    {
        void operator()(sqlite3_stmt* statement) const;
    };

    std::unique_ptr<sqlite3_stmt, Finalize> m_statement;
    std::vector<std::string> m_texts; //!< bound texts: SQLite does not copy them
};

class Database
{
  public:
    enum class Mode
    {
        READ,  //!< the file must exist
        WRITE, //!< the file is created if necessary
    };

    Database(const std::filesystem::path& path, Mode mode);

    /// A copy that may be changed. It is gone when it is closed.
    Database TemporaryCopy() const;

    Statement Prepare(const std::string& sql) const;
    void Execute(const std::string& sql) const;

    bool HasTable(const std::string& name) const;

  private:
    struct Close
    {
        void operator()(sqlite3* database) const;
    };

    std::unique_ptr<sqlite3, Close> m_database;
};

/// Changes that are made together. What is not committed is undone.
class Transaction
{
  public:
    explicit Transaction(const Database& database);
    ~Transaction();
    Transaction(const Transaction&) = delete;
    Transaction& operator=(const Transaction&) = delete;

    void Commit();

  private:
    const Database& m_database;
    bool m_open = true;
};

/// Quote a name for SQL.
std::string SqlName(const std::string& name);

} // namespace etcdlab::study
