# SPDX-License-Identifier: GPL-2.0-only
"""Types what `etcdlab advise --json` says to type, with real kubeadm and etcd. typed-lines.sh starts it.

Each machine is a folder. There is no kubelet: of `kubeadm init` only the phases for etcd run, and of `kubeadm join`
only the flags are checked. etcd 3.4 has no etcdutl, so there etcdctl restores the snapshot, without the revision bump.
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
command -v etcdutl >/dev/null || etcdutl() { etcdctl $(printf '%s\n' "$@" | grep -vE 'bump-revision|mark-compacted'); }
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
    def advise(self, *options, first="near, "):
        """The blocks of the choice whose name starts with `first`, by topic."""
        self.root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.addresses = ""
        self.running = []
        self.addCleanup(self.stop_all)
        (self.root / "table.csv").write_text(TABLE)
        advice = json.loads(subprocess.check_output(
            [os.environ["ETCDLAB"], "advise", self.root / "table.csv", "--json", "-n1", *options]))
        choice = next(each for each in advice["choices"] if each["name"].startswith(first))
        self.says = {each["topic"]: each["says"] for each in choice["to_type"]}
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

    def cluster_id(self, blocks):
        return json.loads(self.etcdctl(blocks, "member list -w json"))["header"]["cluster_id"]

    def check_recovery(self, blocks, start):
        """The other site is lost, and e1 becomes a new cluster with the same data."""
        restore, swap = blocks["way-out"]
        old = self.cluster_id(blocks)
        for process in self.running[1:]:
            process.kill()
        self.type("e1", f"set +e\n{swap}\ntest -d /var/lib/etcd/member")  # too early, so it must do nothing
        self.type("e1", restore)
        self.stop_all()
        self.type("e1", swap)
        start()
        revision = json.loads(self.etcdctl(blocks, "put other new -w json"))["header"]["revision"]
        self.assertEqual(revision > 1_000_000_000, shutil.which("etcdutl") is not None)
        self.assertEqual(self.etcdctl(blocks, "get key"), "key\nkept\n")
        self.assertEqual(len(self.etcdctl(blocks, "member list").splitlines()), 1)
        self.assertNotEqual(self.cluster_id(blocks), old)

    def check_requirements(self, init):
        """The advice names the etcd version that kubeadm's preflight check requires, and the certificates' lifetime."""
        self.type("e1", init)
        said = re.search(r"requires etcd ([\d.]+)", self.says["build"])[1]
        installed = re.search(r"[\d.]+", subprocess.check_output(["etcd", "--version"], text=True))[0]
        with open(self.root / "e1/cluster.yaml", "a") as file:
            file.write(MASTER.replace("name: e1", "name: localhost"))  # a name that needs no DNS
        # Other checks fail too, for example because there is no kubelet.
        preflight = self.type("e1", '"$KUBEADM" init phase preflight --config cluster.yaml 2>&1 || true')
        too_old = [int(n) for n in installed.split(".")] < [int(n) for n in said.split(".")]
        required = set(re.findall(r"external etcd version >= ([\d.]+)", preflight))
        self.assertEqual(required, {said} if too_old else set(), preflight)
        days = int(re.search(r"after (\d+) days", self.says["build"])[1])
        for certificate in "/etc/etcd/peer.crt", "/etc/kubernetes/pki/apiserver-etcd-client.crt":
            valid = f"openssl x509 -in {certificate} -checkend"
            self.type("e1", f"{valid} {(days - 1) * 86400} && ! {valid} {(days + 1) * 86400}")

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
        for machine, add, start, promote in zip(["e2", "e3"], steps[::3], steps[1::3], steps[2::3]):
            self.type("e1", add, tries=40)  # etcd wants five seconds of health
            self.assertFalse((self.root / machine / "etc/etcd/ca.key").exists())
            # A second attempt fails, and must not harm the first, even in a shell that continues after errors.
            self.type("e1", f"set +e +o pipefail\n{add}\ntest $? != 0")
            self.assertIn(f"{machine}=https", (self.root / machine / "etc/etcd/members").read_text())
            self.etcdctl(blocks, "put learner absent")  # a second voter that has not started would block this
            self.start(machine, start)
            self.type("e1", promote, tries=40)
        self.assertNotIn("true", self.etcdctl(blocks, "member list"))  # no learner is left
        self.check_three_members(blocks)
        self.check_recovery(blocks, self.start_master)

    def test_external_members_start_and_one_goes_on_alone(self):
        blocks = self.advise("--topology", "external")
        self.addresses, certificates, *starts, init, join = blocks["build"]
        self.type("e1", certificates)
        for machine, start in zip(["e1", "e2", "e3"], starts):
            self.start(machine, start)
        self.type("e2", join)
        self.check_three_members(blocks)
        self.check_requirements(init)
        self.check_recovery(blocks, lambda: self.start("e1", starts[0]))

    def test_each_of_two_survivors_shows_its_raft_index_and_can_be_restored(self):
        blocks = self.advise("--topology", "external", "--members", "5", first="near x2, ")
        first, second, *restores = blocks["way-out"]
        self.addresses, certificates, *starts, _, _ = blocks["build"]
        self.type("e1", certificates)
        for number, start in enumerate(starts, 1):
            self.start(f"e{number}", start)
        self.etcdctl(blocks, "put key kept")
        for machine, block in ("e1", first), ("e2", second):
            self.assertRegex(self.type(machine, block, tries=20), rf"(?s)RAFT INDEX.*192\.0\.2\.{machine[1]}:")
        self.assertIn("NAME=e2 ", restores[2])
        self.check_recovery({**blocks, "way-out": restores[:2]}, lambda: self.start("e1", starts[0]))


if __name__ == "__main__":
    unittest.main()
