#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# pip installs the Python package without a registry: from a checkout, a built wheel and a git address. Then a notebook uses it.
#
#   test/python/install.sh PROGRAM
set -euo pipefail
ETCDLAB=$(realpath "$1")
export ETCDLAB
root=$(cd "$(dirname "$0")/../.." && pwd)
"$root/scenarios/setup.sh" --notebook
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
git clone --quiet "$root" checkout
/usr/bin/python3 -m venv --system-site-packages venv
pip() { venv/bin/pip --quiet --no-cache-dir "$1" --no-index --no-build-isolation "${@:2}"; }
pip wheel --no-deps ./checkout
for source in ./checkout ./etcdlab-*.whl "git+file://$work/checkout"; do
    venv/bin/pip --quiet uninstall --yes etcdlab 2>/dev/null
    pip install "$source"
    venv/bin/python -c 'import etcdlab; assert etcdlab.run("baseline")["requests"]["ok"] == 300'
    ls venv/lib/python3*/site-packages/etcdlab/py.typed
done
venv/bin/python -m ipykernel install --sys-prefix
JUPYTER_PATH=$work/venv/share/jupyter venv/bin/python -B "$root/test/python/notebook.py"
