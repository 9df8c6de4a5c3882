// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/host.h"

#include "model/base/errors.h"

#include <arpa/inet.h>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <utility>

namespace etcdlab::real
{

namespace
{

constexpr int QUEUE = 10'240; //!< packets, as a link's `queue`

int
Check(int result, const std::string& what)
{
    if (result < 0)
    {
        throw RunError(what + ": " + std::strerror(errno));
    }
    return result;
}

OwnedDescriptor
CurrentNamespace()
{
    return OwnedDescriptor(
        Check(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC), "/proc/thread-self/ns/net"));
}

ifreq
RequestFor(const char* device)
{
    ifreq request{};
    std::strncpy(request.ifr_name, device, IFNAMSIZ - 1);
    return request;
}

void
SetAddress(int socket, unsigned long what, ifreq request, const char* address)
{
    auto* to = reinterpret_cast<sockaddr_in*>(&request.ifr_addr);
    to->sin_family = AF_INET;
    inet_pton(AF_INET, address, &to->sin_addr);
    Check(ioctl(socket, what, &request), std::string("cannot set the address ") + address);
}

void
SwitchOn(int socket, const char* device)
{
    auto request = RequestFor(device);
    request.ifr_flags = IFF_UP | IFF_RUNNING;
    Check(ioctl(socket, SIOCSIFFLAGS, &request), device);
}

/// Make the device through which the namespace reaches the others.
OwnedDescriptor
MakeDevice(const std::string& address)
{
    OwnedDescriptor device(Check(open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC),
                                 "emulation needs /dev/net/tun"));
    auto request = RequestFor("wan0");
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    Check(ioctl(device.Number(), TUNSETIFF, &request), "cannot create a TUN device");
    const OwnedDescriptor socket(
        Check(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), "cannot create a socket"));
    request = RequestFor("wan0");
    SetAddress(socket.Number(), SIOCSIFADDR, request, address.c_str());
    SetAddress(socket.Number(), SIOCSIFNETMASK, request, "255.0.0.0");
    request.ifr_qlen = QUEUE;
    Check(ioctl(socket.Number(), SIOCSIFTXQLEN, &request), "cannot set the queue length of wan0");
    SwitchOn(socket.Number(), "lo");
    SwitchOn(socket.Number(), "wan0");
    return device;
}

bool
Write(const std::string& setting, const std::string& value)
{
    std::ofstream file("/proc/sys/net/ipv4/" + setting);
    return file << value << std::flush ? true : false;
}

/// Only what the whole machine allows can be chosen in a namespace. It is allowed for this moment.
void
SetCongestionControl(const std::string& name,
                     const OwnedDescriptor& home,
                     const OwnedDescriptor& here)
{
    if (Write("tcp_congestion_control", name))
    {
        return;
    }
    const std::string allowed = "tcp_allowed_congestion_control";
    Check(setns(home.Number(), CLONE_NEWNET), "cannot enter this machine's network namespace");
    std::string before;
    std::getline(std::ifstream("/proc/sys/net/ipv4/" + allowed), before);
    Write(allowed, before + " " + name);
    Check(setns(here.Number(), CLONE_NEWNET), "cannot enter a node's network namespace");
    const bool done = Write("tcp_congestion_control", name);
    Check(setns(home.Number(), CLONE_NEWNET), "cannot enter this machine's network namespace");
    Write(allowed, before);
    Check(setns(here.Number(), CLONE_NEWNET), "cannot enter a node's network namespace");
    if (!done)
    {
        throw RunError("emulation needs the TCP congestion control \"" + name +
                       "\": as root, run `modprobe tcp_" + name +
                       "; sysctl net.ipv4.tcp_allowed_congestion_control='" + before + " " + name +
                       "'`");
    }
}

} // namespace

Host::Host(std::string name, const std::string& address, const std::string& congestion)
    : m_name(std::move(name)),
      m_address(address)
{
    const auto home = CurrentNamespace();
    Check(unshare(CLONE_NEWNET), "cannot create a network namespace");
    m_namespace = CurrentNamespace();
    m_device = MakeDevice(address);
    SetCongestionControl(congestion, home, m_namespace);
    Write("tcp_rmem", "4096 131072 6291456");
    Write("tcp_wmem", "4096 16384 4194304");
    Check(setns(home.Number(), CLONE_NEWNET), "cannot enter this machine's network namespace");
}

Host::Visit::Visit(const Host& host)
    : m_home(CurrentNamespace())
{
    Check(setns(host.m_namespace.Number(), CLONE_NEWNET),
          "cannot enter a node's network namespace");
}

Host::Visit::~Visit()
{
    setns(m_home.Number(), CLONE_NEWNET);
}

Subprocess
Host::Start(const std::vector<std::string>& command, const std::filesystem::path& log) const
{
    const Visit there(*this);
    // An API server derives the name of its identity lease from the host name.
    Check(unshare(CLONE_NEWUTS), "cannot create a UTS namespace");
    Check(sethostname(m_address.data(), m_address.size()), "cannot set a node's host name");
    try
    {
        return Subprocess(command, {.log = log});
    }
    catch (const ProgramNotStarted& error)
    {
        throw RunError(error.what() +
                       std::string("; install it with `scenarios/setup.sh --emulation`"));
    }
}

} // namespace etcdlab::real
