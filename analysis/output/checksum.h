// SPDX-License-Identifier: GPL-2.0-only
// Checksums in the files that etcdlab writes.
#pragma once

// With -O0, a pragma of fmt 11 leaves __OPTIMIZE__ defined, and GCC then rejects the SSE code of Boost 1.92.
#define BOOST_UUID_NO_SIMD
#include <boost/uuid/name_generator_sha1.hpp>
#include <boost/uuid/uuid_io.hpp>

#include <string>

namespace etcdlab::output
{

/// A hash of a text, as a version 5 UUID. Sweep files and labs store it, so it must never change.
inline std::string
HashOf(const std::string& text)
{
    static const boost::uuids::name_generator_sha1 generator(boost::uuids::ns::oid());
    return to_string(generator(text));
}

} // namespace etcdlab::output
