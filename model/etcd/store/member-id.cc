// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/store/member-id.h"

#include <boost/uuid/detail/sha1.hpp>

#include <algorithm>
#include <fmt/core.h>

namespace etcdlab
{

namespace
{

std::uint64_t
FirstEightBytes(boost::uuids::detail::sha1& sha1)
{
    // Five words until Boost 1.85, twenty bytes from 1.86 on; the most significant one is first.
    boost::uuids::detail::sha1::digest_type digest;
    sha1.get_digest(digest);
    constexpr int BITS = 8 * sizeof(digest[0]);
    std::uint64_t bytes = 0;
    for (int i = 0; i < 64 / BITS; ++i)
    {
        bytes = bytes << BITS | digest[i];
    }
    return bytes;
}

} // namespace

std::uint64_t
MemberId(const std::string& name)
{
    const std::string text = "http://" + name + ":2380" + "etcd-cluster";
    boost::uuids::detail::sha1 sha1;
    sha1.process_bytes(text.data(), text.size());
    return FirstEightBytes(sha1);
}

std::string
HexId(std::uint64_t id)
{
    return fmt::format("{:x}", id);
}

std::uint64_t
ClusterId(std::vector<std::uint64_t> memberIds)
{
    std::sort(memberIds.begin(), memberIds.end());
    boost::uuids::detail::sha1 sha1;
    for (const auto id : memberIds)
    {
        for (int shift = 56; shift >= 0; shift -= 8)
        {
            sha1.process_byte(static_cast<unsigned char>(id >> shift));
        }
    }
    return FirstEightBytes(sha1);
}

} // namespace etcdlab
