#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# A package carries the notices of what it contains.
#
#   test/notices.sh FILE.html    the web app
#   test/notices.sh DIRECTORY    an unpacked Debian package, archive, wheel or container image
set -euo pipefail
fail() { echo "$file $*" >&2; exit 1; }
expect() { for text; do grep -qF -- "$text" <<<"$notices" || fail "lacks the notice \"$text\""; done; }

if [[ -f $1 ]]; then
    file=$1
    notices=$(sed -n '/id="licences">/,/<\/script>/p' "$file")
    expect 'GNU GENERAL PUBLIC LICENSE' 'the ns-3 authors' 'The Chromium Authors' 'The Emscripten Authors' 'Rich Felker' \
        'LLVM Exceptions' 'Steven G. Johnson' 'Kirill Simonov' 'Daniel Lemire'
else
    file=$(find "$1" -path '*/share/doc/etcdlab/copyright')
    notices=$(<"$file")
    expect '==== libns3-dev' '==== libcli11-dev'
    if [[ -d ${file%/*}/common-licenses ]]; then
        for license in GPL-2 $(grep -oP '/usr/share/common-licenses/\K[A-Za-z0-9]+(-[0-9.]*[0-9])?' "$file" | sort -u); do
            [[ -s ${file%/*}/common-licenses/$license ]] || fail "refers to $license, which is missing"
        done
    fi
    # Every library, font and program of Debian is listed. The stubs for GSL and libgd are etcdlab's own.
    included=$(sed -n 's/^Included files://p' "$file" | tr ' ' '\n')
    while IFS= read -r other; do
        case ${other##*/} in
            libgsl* | libgd.*) (($(stat -c %s "$other") < 100000)) || fail "does not allow $other, which should be a stub" ;;
            *) grep -qxF "${other##*/}" <<<"$included" || fail "does not list $other" ;;
        esac
    done < <(find "$1" -type f \( -name '*.so*' -o -name '*.ttf' -o -perm -u=x \) ! -name 'etcdlab*' ! -name '*.sh' ! -path '*/manual/*')
fi
expect 'Boost Software License' 'Niels Lohmann' 'Victor Zverovich' 'The etcd Authors'
