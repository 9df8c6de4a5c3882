// SPDX-License-Identifier: GPL-2.0-only
// Checksums in the files that etcdlab writes.
#pragma once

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
