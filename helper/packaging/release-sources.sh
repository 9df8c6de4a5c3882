#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Collect the sources that the GPL requires next to a package: etcdlab's, and those of the Debian packages in its copyright file.
#
#   helper/packaging/release-sources.sh COPYRIGHT DIRECTORY
set -euo pipefail
# Boost has only its licence in that file.
mapfile -t packages < <(sed -nE 's/^==== ([a-z0-9][a-z0-9+.-]+)(, source: .*)?$/\1/p' "$1"; dpkg-query --search /usr/include/boost/version.hpp | cut -d : -f 1)
sources=$(dpkg-query --show --showformat="\${source:Package}=\${source:Version}\n" "${packages[@]}" | sort -u)
mkdir -p "$2"
git -C "$(dirname "$0")/../.." archive --format=tar.gz --prefix=etcdlab/ HEAD >"$2/etcdlab.tar.gz"

# The index of source packages is kept apart from the machine's own.
index=$(mktemp -d)
trap 'rm -rf "$index"' EXIT
mkdir -p "$index/lists/partial"
apt-get indextargets --format "deb-src \$(REPO_URI) \$(RELEASE) main" 'Created-By: Packages' 'Origin: Debian' | sort -u >"$index/sources.list"
apt=(apt-get -qq -o "Dir::State::lists=$index/lists" -o "Dir::Cache=$index" -o "Dir::Etc::sourcelist=$index/sources.list"
     -o Dir::Etc::sourceparts=- -o APT::Sandbox::User=root)
"${apt[@]}" update
cd "$2"
missing=()
for source in $sources; do
    "${apt[@]}" source --download-only --only-source "$source" >/dev/null || missing+=("$source")
done
if ((${#missing[@]} > 0)); then
    echo "Cannot download the sources of ${missing[*]}. Debian keeps only current versions, so run apt-get upgrade and build again." \
        "If they are current, your mirror is incomplete." >&2
    exit 1
fi
