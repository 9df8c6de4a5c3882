// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/database-place.h"

#include <sys/vfs.h>
#include <unistd.h>

namespace etcdlab
{

bool
IsOnlyReadable(const std::filesystem::path& file)
{
    std::error_code missing;
    const auto real = std::filesystem::canonical(file, missing);
    return !missing &&
           (::access(real.c_str(), W_OK) != 0 || ::access(real.parent_path().c_str(), W_OK) != 0);
}

bool
IsNetworkFileSystem(std::uint32_t type)
{
    switch (type) // the numbers by which coreutils' `stat --file-system` knows them
    {
    case 0x6969:     // NFS
    case 0xFF534D42: // CIFS
    case 0xFE534D42: // SMB 2
    case 0x00C36400: // CephFS
    case 0x0BD00BD0: // Lustre
    case 0x47504653: // GPFS
    case 0x19830326: // BeeGFS
    case 0xAAD7AAEA: // PanFS
    case 0x5346414F: // AFS
    case 0x01161970: // GFS2
    case 0x7461636F: // OCFS2
    case 0x65735546: // FUSE: GlusterFS, sshfs
        return true;
    default:
        return false;
    }
}

bool
IsOnNetwork(const std::filesystem::path& file)
{
    struct statfs facts = {};
    return ::statfs(file.c_str(), &facts) != 0 ||
           IsNetworkFileSystem(static_cast<std::uint32_t>(facts.f_type));
}

} // namespace etcdlab
