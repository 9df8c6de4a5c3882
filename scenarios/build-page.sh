#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Build the web app in build/page: etcdlab.html is one file to open or to hand out, and index.html is the same for a web server.
# Installs what is missing (as root, or with sudo).
#
# The program and the tests use this etcdlab.html while it is newer than the committed one in scenarios/. Each commit of that adds
# 3 MB to the repository, so copy it there only when a piece of work is finished.
#
# Debian 13 has the compiler, emscripten. Elsewhere a root directory of Debian 13 is made for it below build/.
set -euo pipefail
cd "$(dirname "$0")/.."
if ! grep -qs '^VERSION_CODENAME=trixie' /etc/os-release; then
    exec helper/packaging/in-debian.sh trixie scenarios/build-page.sh
fi

scenarios/setup.sh --page
for package in ns3 utf8proc libyaml; do
    helper/packaging/debian-source.sh "$package" bookworm
done
sources=$(scenarios/page-sources.sh)
cmake --preset web >/dev/null
cmake --build --preset web

# paragraph PATTERN FILE: the first paragraph of a Debian copyright file that matches. Some whole files would not fit into the page.
paragraph() { awk -v RS= -v pattern="$1" '$0 ~ pattern { print; found = 1; exit } END { exit !found }' "$2"; }
notices() {
    local emscripten=/usr/share/doc/emscripten/copyright ns3 file
    ns3=$(echo build/debian-source/ns3-bookworm/ns-3.*)
    notice() { printf '\n==== %s\n' "$1"; "${@:2}"; }
    notice etcdlab cat LICENSE
    notice ns-3 echo "Version $(<"$ns3/VERSION"), copyright the ns-3 authors, under the same licence. Source: https://www.nsnam.org/releases/"
    for file in network/utils/{error-model,ipv6-address}.cc internet/model/windowed-filter.h; do # these have other licences, too
        notice "ns-3, $file" sed -n '/Copyright (c) \(1997 Regents\|1996 by\|2016 The\)/,/\*\//p' "$ns3/src/$file"
    done
    notice etcd echo "The names and help texts of its metrics are copyright The etcd Authors, under the Apache License 2.0."
    notice utf8proc cat build/debian-source/utf8proc-bookworm/LICENSE.md
    notice LibYAML cat build/debian-source/libyaml-bookworm/License
    notice nlohmann/json cat /usr/share/doc/nlohmann-json3-dev/copyright
    notice fmt paragraph '^Files: [*]\n' /usr/share/doc/libfmt-dev/copyright
    paragraph '^License: Expat with' /usr/share/doc/libfmt-dev/copyright
    notice fast_float cat /usr/share/doc/libfast-float-dev/copyright
    notice Boost paragraph '^License: BSL-1.0\n' /usr/share/doc/libboost1*-dev/copyright
    notice Emscripten paragraph '^Files:\n [*]\n' $emscripten
    paragraph '^License: Expat\n' $emscripten
    notice musl cat /usr/share/emscripten/system/lib/libc/musl/COPYRIGHT
    notice "musl's mathematical functions" echo "Copyright 1993, 2004 Sun Microsystems, Inc."
    paragraph '^License: FSFULLR~Sun\n' $emscripten
    notice "libc++, libc++abi and compiler-rt" paragraph '^Files:\n system/lib/libcxx/' $emscripten
    notice libunwind paragraph '^Files:\n system/lib/libunwind/' $emscripten
    notice dlmalloc echo "Written by Doug Lea, and released to the public domain."
}

# The engine tells the page. Its readers have a right to the source, and to the licences.
page=build/page
mkdir -p "$page"
cp build/web/engine.js build/web/engine.wasm "$page"
source=$(git -c safe.directory='*' remote get-url origin 2>/dev/null | sed -nE 's|^(https?://)([^/]*@)?|\1|p' || true)
node -e 'require("./build/web/engine.js")({ tell: (page) => process.stdout.write(page) }).then((engine) => {
        const call = (name, ...texts) => engine.ccall(name, null, ["string", "string"], texts);
        for (const file of process.argv.slice(1)) call("InstallLab", file.split("/")[2], fs.readFileSync(file, "utf8"));
        call("Answer", "", "");
    })' scenarios/labs/*/lab.json |
    sed "s|</body></html>\$||${source:+; s|\(<span id=\"source\">\)[^<]*|\1$source|}" >"$page/begin"
end='</body></html>'
inert() { printf '<script type="text/plain" id="%s">' "$1"; cat; echo "</script>"; } # text that nobody runs
{
    cat "$page/begin"
    inert sources <<<"$sources"
    notices | inert licences
} >"$page/page"
{ cat "$page/page"; echo "$end"; } >"$page/index.html"

# The one file has the engine in it, which the page unpacks.
{
    cat "$page/page"
    inert engine-code <"$page/engine.js"
    zopfli --i3 -c "$page/engine.wasm" | base64 --wrap=0 | inert engine-wasm
    echo "$end"
} >"$page/whole"
mv "$page/whole" "$page/etcdlab.html" # nobody sees half of it
rm "$page/begin" "$page/page"
chown --recursive --no-dereference --reference=. build/{page,web,debian-source}
ls -l --human-readable "$page/etcdlab.html"
