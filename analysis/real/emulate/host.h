// SPDX-License-Identifier: GPL-2.0-only
// A network stack of its own, in which real programs run.
#pragma once

#include "analysis/process/subprocess.h"

#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * A network namespace with its loopback and one device, on which all of 10.0.0.0/8 is reached. What is
 * sent there can be read from a file, and what is written to the file arrives.
 *
 * TCP has Linux's defaults, whatever the machine has, and the given congestion control.
 */
class Host
{
  public:
    /// @param address IPv4, as "10.0.0.1"  @param congestion "cubic", "bbr"
    /// @throws RunError if the system does not allow it, or does not have that congestion control
    Host(std::string name, const std::string& address, const std::string& congestion);

    const std::string& Name() const
    {
        return m_name;
    }

    const std::string& Address() const
    {
        return m_address;
    }

    int Packets() const
    {
        return m_device.Number();
    }

    /// Start a program. It sees the address as its host name, and so does the calling thread.
    /// @param log the file to which its standard error is appended; empty: it is part of the output
    /// @throws RunError if there is no such program
    Subprocess Start(const std::vector<std::string>& command,
                     const std::filesystem::path& log) const;

    /// Lets the calling thread open its sockets on this host.
    class Visit
    {
      public:
        explicit Visit(const Host& host);
        ~Visit();
        Visit(const Visit&) = delete;
        Visit& operator=(const Visit&) = delete;

      private:
        OwnedDescriptor m_home;
    };

  private:
    std::string m_name;
    std::string m_address;
    OwnedDescriptor m_namespace;
    OwnedDescriptor m_device;
};

} // namespace etcdlab::real
