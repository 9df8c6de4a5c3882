#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# pip installs etcdlab without a registry: the Python package alone from a checkout and a Git URL, and the wheel with the program.
# Then a notebook uses it. test/clean-root.sh tests the wheel on another system, and the installation that builds the program.
#
#   test/python/install.sh PROGRAM
set -euo pipefail
program=$(realpath "$1")
root=$(cd "$(dirname "$0")/../.." && pwd)
"$root/scenarios/setup.sh" --notebook --wheel
fail() { echo "$*" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$root" && cpack --preset wheel --config "${program%/*}/CPackConfig.cmake" -B "$work" >/dev/null)
cd "$work"
git clone --quiet "$root" checkout
/usr/bin/python3 -m venv --system-site-packages venv
unset ETCDLAB
# No etcdlab is on this PATH, and no compiler. Any attempt to build therefore stops.
mkdir bin
ln -s /usr/bin/{bash,sh,git,apt-get,getconf,sort,head,tail,grep,mktemp,rm,readlink,uname} bin/
bare() { env PATH="$work/bin" "$@"; }
install=(venv/bin/pip --quiet --no-cache-dir install --no-index --no-build-isolation --no-deps --force-reinstall)
simulate=(venv/bin/python -c 'import etcdlab; assert etcdlab.run("baseline")["requests"]["ok"] == 300')

# With a program, nothing is built, and no command hides that program.
bare ETCDLAB="$program" "${install[@]}" ./checkout
bare ETCDLAB="$program" "${simulate[@]}"
bare PATH="${program%/*}:$work/bin" "${install[@]}" "git+file://$work/checkout"
bare PATH="${program%/*}:$work/bin" "${simulate[@]}"
ls venv/lib/python3*/site-packages/etcdlab/py.typed
[[ ! -e venv/bin/etcdlab ]] || fail "the Python package alone installs a command"

# The wheel uses its own program, unless ETCDLAB or the PATH has another one.
bare "${install[@]}" ./etcdlab-*-py3-none-manylinux_*.musllinux_*.whl
bare "${simulate[@]}"
mkdir other
printf '#!/bin/sh\necho the other program >&2; exit 1\n' >other/etcdlab
chmod +x other/etcdlab
for variable in ETCDLAB="$work/other/etcdlab" PATH="$work/other"; do
    [[ $(bare "$variable" "${simulate[@]}" 2>&1) == *'the other program'* ]] || fail "the wheel ignores $variable"
done

# An upgrade needs a build, although the wheel's program can be found.
for variable in PATH="$work/venv/bin:$work/bin" ETCDLAB="$(echo "$work"/venv/lib/python3*/site-packages/etcdlab_program/bin/etcdlab)"; do
    if bare "$variable" "${install[@]}" ./checkout 2>log || ! grep -q 'etcdlab needs g++ 16' log; then
        fail "with $variable, pip should stop and name the compiler: $(<log)"
    fi
done

venv/bin/python -m ipykernel install --sys-prefix
JUPYTER_PATH=$work/venv/share/jupyter venv/bin/python -B "$root/test/python/notebook.py"
