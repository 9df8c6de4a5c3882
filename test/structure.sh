#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Checks of the source tree and of what it links.
#
#   test/structure.sh licences         every source file names its licence
#   test/structure.sh cycles           folders include each other in one direction only, and so do the modules of TypeScript
#   test/structure.sh layers           the includes of analysis/ follow the diagram in docs/developers/architecture.md
#   test/structure.sh templates        the product compiles std::regex, and nlohmann's parser and serializer, in one place
#   test/structure.sh faults           only code that builds scenarios names a type of fault; the rest asks for its traits
#   test/structure.sh writes           users' files are written and removed only through model/base/output-file.h
#   test/structure.sh no-ns3 PROGRAM   this test program has tests, and links no ns-3
set -euo pipefail
cd "$(dirname "$0")/.."
fail() { echo "$*" >&2; exit 1; }

case ${1:-} in
    licences)
        files=$(find model helper analysis scenarios test docs -type f | grep -E '\.(cc|h|cmake|sh|js|ts|css|py)$|/CMakeLists\.txt$')
        missing=$(xargs -d '\n' grep -L SPDX-License-Identifier <<<"$files" || true)
        [[ -z $missing ]] || fail "These files have no SPDX-License-Identifier:"$'\n'"$missing"
        ;;
    cycles)
        # tsort fails on a cycle.
        grep -rH '^#include "' --include='*.cc' --include='*.h' model helper analysis |
            sed -E 's|^(.*)/[^/]*:#include "(.*)/[^/]*"|\1 \2|' | sort -u | tsort | grep -x model/raft
        grep -rHoE '(from|@import) "[^"]+"' analysis/app/web --include='*.ts' --include='*.css' | while IFS=: read -r file import; do
            import=${import#*\"}
            echo "${file%/*} $(realpath -m --relative-to=. "${file%/*}/${import%\"}/..")"
        done | sort -u | tsort | grep -x analysis/app/web/shared
        grep -rHoE 'from "[^"]+"' analysis/app/web --include='*.ts' | while IFS=: read -r file import; do
            import=${import#*\"}
            echo "${file%.ts} $(realpath -m --relative-to=. "${file%/*}/${import%\"}")"
        done | tsort | grep -x analysis/app/web/shared/dom
        ;;
    layers)
        # The diagram has a line for each layer. A folder may include only those of lower lines.
        layers=$(sed -n '/^+--/,/^$/p' docs/developers/architecture.md | sed -n 's/^| \([a-z /-]*\)|.*/\1/p' | grep -n .)
        grep -rH '^#include "analysis/' analysis | sed -E 's|^analysis/(.*)/[^/]*:#include "analysis/(.*)/[^/]*".*|\1 \2|' | sort -u |
            awk -v layers="$layers" '
                BEGIN { for (i = split(layers, lines, "\n"); i > 0; --i)
                            for (j = split(lines[i], words, "[: ]+"); j > 1; --j) level[words[j]] = words[1] + 0 }
                $1 != $2 && !($1 in level && $2 in level && level[$1] < level[$2]) { print $1, "includes", $2; wrong = 1 }
                END { exit wrong || NR == 0 }' >&2
        ;;
    templates)
        found=$(grep -rnE '<regex>|[jJ]son::parse\(|\.dump\(' --include='*.cc' --include='*.h' model helper analysis |
            grep -vE '^model/base/(json-text|regular-expression)\.cc:' || true)
        [[ -z $found ]] || fail "These slow down the build. Use model/base/json-text.h or regular-expression.h:"$'\n'"$found"
        ;;
    faults)
        names=$(cat model/fault/*.cc | tr -d '\n' | grep -oP 'Add(Process)?Fault\(\s*"\K[a-z-]+' | paste -sd '|')
        builders='analysis/study/(change|swarm|advise)/|helper/program/|analysis/study/compare/clients\.cc|helper/scenario/migrate/older-defaults\.cc'
        builders+='|analysis/report/run/next-questions\.cc|analysis/study/review/failures\.cc'
        # etcdctl has commands of the same names, and an outage has the reason "partition".
        namesakes='analysis/real/emulate/(process-faults|real-cluster)\.cc|analysis/results/outcomes\.h'
        found=$(grep -rnE "^[^/*]*\"($names)\"" --include='*.cc' --include='*.h' model helper analysis |
            grep -vE "^(model/fault/|$builders|$namesakes)" || true)
        [[ -z $found ]] || fail "These name a fault. Use model/fault/fault-traits.h:"$'\n'"$found"
        # The web app names a fault in a Change. Stories, built-in scenarios and a button have namesakes.
        allowed='\bdo: "|\bstrike\(|type Strike =|\b(name|story): "|navigation/examples\.ts|press\("restart"'
        found=$(grep -rnE "\"($names)\"|^ *($names):" --include='*.ts' analysis/app/web | grep -vE "$allowed" || true)
        [[ -z $found ]] || fail "These name a fault. Use its effects (shared/run/history.ts):"$'\n'"$found"
        ;;
    writes)
        allowed='model/base/(file|output-file)\.|analysis/real/emulate/|analysis/process/subprocess\.cc|analysis/app/server/(page-server|web-engine)\.cc' # own files
        allowed+='|analysis/study/lab/lab-directories\.cc:.*ios::app|analysis/output/figure\.cc:.*rename\(file, old\)' # these lose nothing
        allowed+='|model/transport/tcp/wan-builder\.cc|analysis/study/sweep/(database-file|merge)\.cc' # these follow CheckOutputs
        found=$(grep -rnE 'WriteFileAtomically|PendingFile|ofstream|fopen|O_CREAT|::(unlink|rename|copy|copy_file|remove_all)\(|(fs|filesystem)::remove\(' \
            --include='*.cc' --include='*.h' model helper analysis | grep -v 'ranges::copy\|std::copy' | grep -vE "^($allowed)" || true)
        [[ -z $found ]] || fail "These write or remove a file. Use model/base/output-file.h:"$'\n'"$found"
        ;;
    no-ns3)
        tests=$("$2" --gtest_list_tests)
        [[ -n $tests ]] || fail "$2 has no tests"
        libraries=$(ldd "$2")
        [[ $libraries != *libns3* ]] || fail "$2 links ns-3:"$'\n'"$libraries"
        ;;
    *)
        echo "expected licences, cycles, layers, templates, faults, writes or no-ns3, found \"${1:-}\"" >&2
        exit 2
        ;;
esac
