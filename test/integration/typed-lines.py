# SPDX-License-Identifier: GPL-2.0-only
"""Types what `etcdlab advise --json` says to type, with real kubeadm and etcd. typed-lines.sh starts it.

Each machine is a folder. There is no kubelet: of `kubeadm init` only the phases for etcd run, and of `kubeadm join`
only the flags are checked.
"""
import json
import os
import re
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

STAND_INS = r"""
set -eo pipefail
kubeadm() {
    case "$*" in
    "init --config"*) "$KUBEADM" config validate --config "$3" && "$KUBEADM" "$@" --help >/dev/null ;;
    join*) "$KUBEADM" "$@" --help >/dev/null ;;
    *--config*) echo "kubernetesVersion: v1.34.0" | cat "$6" - > pinned.yaml && "$KUBEADM" "${@:1:5}" pinned.yaml ;;
    *) "$KUBEADM" "$@" --kubernetes-version v1.34.0 --cert-dir "$PWD/etc/kubernetes/pki" ;;
    esac
}
scp() { host=${3%%:*}; mkdir -p "../e${host##*.}/etc"; cp -r "$2" "../e${host##*.}/etc/"; }
etcd() { exec etcd "$@"; }
"""
MASTER = """kubernetesVersion: v1.34.0
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: e1}
localAPIEndpoint: {advertiseAddress: 192.0.2.1}
"""
# The name would end the shell if it became a command.
TABLE = ",near,far $(kill $$); exit 1\nnear,,120\n"


class TypedLines(unittest.TestCase):
    def advise(self, *options):
        """The blocks of the choice with one member at the first site, by topic."""
        self.root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.addresses = ""
        self.running = []
        self.addCleanup(self.stop_all)
        (self.root / "table.csv").write_text(TABLE)
        advice = json.loads(subprocess.check_output(
            [os.environ["ETCDLAB"], "advise", self.root / "table.csv", "--json", "-n1", *options]))
        choice = next(each for each in advice["choices"] if each["name"].startswith("near, "))
        return {each["topic"]: each["lines"] for each in choice["to_type"]}

    def shell(self, machine, block, **streams):
        folder = self.root / machine
        folder.mkdir(exist_ok=True)
        lines = re.sub(r"(?<=[ =])/(etc|var)/", rf"{folder}/\1/", block)
        script = f"{STAND_INS}{self.addresses}\n{lines}"
        return subprocess.Popen(["bash", "-c", script], cwd=folder, text=True, **streams)

    def type(self, machine, block, tries=1):
        for _ in range(tries):
            shell = self.shell(machine, block, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
            out, err = shell.communicate(timeout=60)
            if shell.returncode == 0:
                return out
            time.sleep(0.5)
        self.fail("\n".join([block, err, *(log.read_text()[-1000:] for log in self.root.glob("*.log"))]))

    def start(self, machine, block):
        with open(self.root / f"{machine}.log", "w") as log:
            self.running.append(self.shell(machine, block, stderr=log))

    def stop_all(self):
        for process in self.running:
            process.kill()
            process.wait()

    def start_master(self):
        """As the kubelet does, without the flags that Debian's older etcd lacks."""
        manifest = (self.root / "e1/etc/kubernetes/manifests/etcd.yaml").read_text()
        flags = re.findall(r"^    - (--(?!feature-gates|watch-progress).*)", manifest, re.MULTILINE)
        self.start("e1", " ".join(["etcd", *flags]))
        return flags

    def etcdctl(self, blocks, words):
        exports = blocks["leader"][0].rsplit("\n", 1)[0]
        return self.type("e1", f"{exports}\netcdctl {words}", tries=20)

    def check_three_members(self, blocks):
        """They take a write, and the leader moves."""
        self.etcdctl(blocks, "member list | grep -c :2379 | grep 3")  # all have started
        self.etcdctl(blocks, "put key kept")
        table = self.type("e1", blocks["leader"][0], tries=20)
        rows = [line.replace(" ", "").split("|") for line in table.splitlines() if "https" in line]
        self.assertEqual(len(rows), 3)
        leader = next(row for row in rows if "true" in row)
        other = next(row for row in rows if row != leader)
        moved = self.type("e1", "\n".join([f"ENDPOINT={leader[1]} ID={other[2]}", *blocks["leader"]]))
        self.assertIn(f"to {other[2]}", moved)

    def check_one_member(self, blocks):
        self.etcdctl(blocks, "put other new")
        self.assertEqual(self.etcdctl(blocks, "get key"), "key\nkept\n")
        self.assertEqual(len(self.etcdctl(blocks, "member list").splitlines()), 1)

    def test_witnesses_join_a_master_that_then_goes_on_alone(self):
        blocks = self.advise("--api-server", "near", "--topology", "stacked")
        self.type("e1", blocks["build"][0])
        with open(self.root / "e1/cluster.yaml", "a") as file:
            file.write(MASTER)
        for phase in "certs all", "etcd local":
            self.type("e1", f'"$KUBEADM" init phase {phase} --rootfs "$PWD" --config /cluster.yaml')
        self.assertIn("--election-timeout=1200", self.start_master())
        self.addresses, certificates, *steps = blocks["witness"]
        self.type("e1", certificates)
        for machine, add, start in zip(["e2", "e3"], steps[::2], steps[1::2]):
            self.type("e1", add, tries=40)  # etcd wants five seconds of health
            self.assertFalse((self.root / machine / "etc/etcd/ca.key").exists())
            self.start(machine, start)
        self.check_three_members(blocks)
        for block, forced in zip(blocks["way-out"], [True, False]):
            self.stop_all()
            self.type("e1", block)
            self.assertEqual("--force-new-cluster" in self.start_master(), forced)
            self.check_one_member(blocks)

    def test_external_members_start_and_one_goes_on_alone(self):
        blocks = self.advise("--topology", "external")
        self.addresses, certificates, *starts, init, join = blocks["build"]
        self.type("e1", certificates)
        for machine, start in zip(["e1", "e2", "e3"], starts):
            self.start(machine, start)
        self.type("e1", init)
        self.type("e2", join)
        self.check_three_members(blocks)
        self.stop_all()
        self.start("e1", blocks["way-out"][0])
        self.check_one_member(blocks)


if __name__ == "__main__":
    unittest.main()
