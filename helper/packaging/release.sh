#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Build everything that a release publishes in build/dist, with checksums. Run it on Debian 12, in a clone without changes.
#
#   helper/packaging/release.sh [TAG]    TAG must be the version, with or without a leading "v"
#
#   ETCDLAB_PRESET=NAME        build with this CMake preset [release]
set -euo pipefail
cd "$(dirname "$0")/../.."
[[ $* != --help ]] || exec sed -n '3,/^set /s/^# \{0,1\}//p' helper/packaging/release.sh
refuse() { echo "helper/packaging/release.sh: $1" >&2; exit 2; }
version=$(sed -n 's/^version = "\(.*\)"$/\1/p' pyproject.toml)
tag=${1:-$version}
[[ ${tag#v} == "$version" ]] || refuse "expected the tag v$version, found \"$tag\""
changes=$(git status --porcelain -- . ':!scenarios/etcdlab.html')
[[ -z $changes ]] || refuse "commit these changes first, because the sources are published from the commit:"$'\n'"$changes"

preset=${ETCDLAB_PRESET:-release}
name=etcdlab-$version
work=$PWD/build/dist-work
dist=$work/dist
rm -rf "$work" build/dist
mkdir -p "$dist"

scenarios/setup.sh --wheel --image
if ! scenarios/page-sources.sh --check; then
    scenarios/build-page.sh
    cp build/page/etcdlab.html scenarios/
fi
cp scenarios/etcdlab.html "$dist/$name.html"
cmake --preset "$preset"
cmake --build --preset "$preset" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}" --target etcdlab

package() { ETCDLAB_PUBLISH=yes cpack --config "build/$preset/CPackConfig.cmake" -B "$work" "$@"; }
package -G DEB
contents=$(dpkg-deb --contents "$work"/*.deb)
[[ $contents != *etcdlab-client* ]] || refuse "the Debian package contains etcdlab-client, which must not be distributed"
package -G TGZ
for kind in wheel image; do
    package -G External -D "CPACK_EXTERNAL_PACKAGE_SCRIPT=$PWD/helper/packaging/package-$kind.cmake"
done
mv "$work"/*.{deb,tar.gz,whl,oci.tar} "$dist"

# The image contains all that the archive and the wheel do.
documents=$work/_CPack_Packages/Linux/External/layer/opt/etcdlab/share/doc/etcdlab
cp -r "$documents/manual" "$work/$name-manual"
helper/packaging/release-sources.sh "$documents/copyright" "$work/$name-sources"
for archive in manual.tar.gz sources.tar; do
    tar --create --auto-compress --owner=0 --group=0 --file "$dist/$name-$archive" --directory "$work" "$name-${archive%%.*}"
done

(cd "$dist" && sha256sum etcdlab* >SHA256SUMS)
mv "$dist" build/dist
rm -rf "$work"
ls -lh build/dist
