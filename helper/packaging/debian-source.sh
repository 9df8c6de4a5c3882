#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Fetch the source of a Debian package into build/debian-source/PACKAGE-RELEASE, if it is not there.
#
#   helper/packaging/debian-source.sh PACKAGE RELEASE
set -euo pipefail
cd "$(dirname "$0")/../.."
folder=$PWD/build/debian-source/$1-$2
[[ ! -d $folder ]] || exit 0

# Source packages need an index that machines do not have: it gets a place of its own.
index=$PWD/build/debian-source/index-$2
rm -rf "$folder.new" # an earlier one that broke off
mkdir -p "$index/partial" "$folder.new"
apt-get indextargets --format "deb-src \$(REPO_URI) $2 main" 'Created-By: Packages' 'Label: Debian' | sed -n 1p >"$index.list"
apt=(apt-get -qq -o "Dir::State::lists=$index" -o "Dir::Etc::sourcelist=$index.list" -o Dir::Etc::sourceparts=-
     -o APT::Sandbox::User=root)
cd "$folder.new"
"${apt[@]}" update
"${apt[@]}" source --download-only "$1"
tar --extract --strip-components=1 --file "$1"_*.orig.tar.?z*
mv "$folder.new" "$folder"
