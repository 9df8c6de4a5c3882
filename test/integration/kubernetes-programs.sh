#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Prints the directory that has kube-apiserver, kubeadm and the others. Installs them from conda-forge the first time, or fails and
# says why. Exit code 77 means that they cannot be installed here, and that tests are to be skipped.
set -euo pipefail
prefix=$(realpath -m "$(dirname "$0")/../../build/kubernetes")
if [[ ! -x $prefix/bin/kube-apiserver ]]; then
    command -v micromamba >/dev/null || { echo "micromamba, which installs Kubernetes' programs, is missing" >&2; exit 77; }
    micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge kubernetes-server=1.34 >&2
fi
echo "$prefix/bin"
