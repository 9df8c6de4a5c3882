# SPDX-License-Identifier: GPL-2.0-only
"""One page for a class, from the roster to the grades for Moodle and Canvas; and the lab that ends in a decision."""
import base64
import csv
import gzip
import json
import pathlib
import re
import subprocess
import tempfile

from compare import Comparing
from course import Student
from links import packed
from places import FILE, PROGRAM, ROOT, OnFile, OnProgram
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.expected_conditions import alert_is_present

MOODLE = """Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)
Participant 1,Zoë Lee,zoe@example.org,,10.00,-
Participant 2,小明 王,wang@example.org,,10.00,-
Participant 3,Ben Okri,ben@example.org,,10.00,-
Participant 4,Eve Doe,eve@example.org,,10.00,-
"""
CANVAS = """Student,ID,SIS Login ID,Section
    Points Possible,,,
"Lee, Zoë",1,zoe@example.org,A
"王, 小明",2,wang@example.org,A
"Okri, Ben",3,ben@example.org,A
"Doe, Eve",4,eve@example.org,A
"""


class ClassPageOnFile(OnFile, Comparing, Student):
    def assign(self, lab, *options):
        self.room = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.lab(MOODLE, "start", lab, "--class-page", "lab.html", *options)

    def lab(self, roster, *words):
        (self.room / "roster.csv").write_text(roster, encoding="utf-8-sig")
        subprocess.check_output([PROGRAM, "lab", *words, "--names", "roster.csv"], cwd=self.room)

    def sign_in(self, typed, link=""):
        self.browser.get("about:blank")
        self.browser.get((self.room / "lab.html").as_uri() + link)
        self.student = typed
        self.find("#sign-in input").send_keys(typed, Keys.ENTER)

    def reload(self):
        self.browser.refresh()
        self.find("#sign-in input").send_keys(self.student, Keys.ENTER)
        self.wait_until_simulated()

    def decline(self):
        """@returns the question of the browser's dialog"""
        alert = self.wait(lambda: alert_is_present()(self.browser))
        question = alert.text
        alert.dismiss()
        return question

    def graded(self, roster, paths, files):
        download = pathlib.Path(tempfile.mkdtemp(dir=self.room))
        for path, file in zip(paths, files):
            (download / path).parent.mkdir(exist_ok=True)
            (download / path).write_bytes(file)
        self.lab(roster, "check", "1", "--all", download, "--csv", "grades.csv", "--force")
        with open(self.room / "grades.csv", encoding="utf-8-sig", newline="") as file:
            return list(csv.DictReader(file))

    def test_three_students_and_one_who_submits_the_file_of_another(self):
        self.assign("1")
        self.sign_in("Zoë")
        self.wait(lambda: "No student of this class" in self.text("#sign-in"))
        self.assert_it_is_accessible()
        files = []
        for typed, step in (("lee, zoë", "quorum"), ("王小明", "quorum"), ("ben@example.org", "commit-notice")):
            self.sign_in(typed)
            self.wait_until_simulated()
            self.assertEqual(self.find("[name=left_out]").get_property("value"), "")
            self.do_lab_1()
            self.assert_all_points()
            self.fill(left_out=step)
            files.append(self.saved(self.press, "#hand-in"))
        files.append(files[0])
        self.sign_in("Eve Doe")  # her own page shows what those answers are worth in her variant
        self.wait_until_simulated()
        self.fill(**json.loads(files[0])["answers"])
        self.check()
        copied = int(self.text("#total").split()[0])
        self.assertLess(copied, 5)

        names = ["Zoë Lee_1", "小明 王_2", "Ben Okri_3", "Eve Doe_4"]
        rows = self.graded(MOODLE, [f"{name}_assignsubmission_file/a.hand-in.json" for name in names], files)
        self.assertEqual([(row["Grade"], row["note"]) for row in rows],
                         [("10", ""), ("10", ""), ("6", ""), (str(2 * copied), "was assigned to Zoë Lee")])
        names = ["leezoë_1", "王小明_LATE_2", "okriben_3", "doeeve_4"]
        rows = self.graded(CANVAS, [f"{name}_77_a.hand-in-1.json" for name in names], files)
        self.assertEqual([(row["What did the thesis leave out?"], row["note (not in Final Grade)"]) for row in rows],
                         [("5", ""), ("5", ""), ("3", ""), (str(copied), "was assigned to Lee, Zoë")])

    def test_it_keeps_the_cluster_and_warns_if_that_breaks_the_rules(self):
        self.assign("5")
        self.sign_in("Ben Okri")
        self.wait_until_simulated()
        self.choose_setting("leader", "e3")
        self.compared(self.press, "#pin")
        self.press("#tabs [data-key=cluster]")
        self.wait(self.find("#pin").is_displayed)
        self.sign_in("Ben Okri")  # on another day
        self.wait_until_simulated()
        self.fill(round_robin="e3", proxy="e2", best_ms=1, crossover_ms=1, beyond_crossover="e3")
        self.assertEqual(json.loads(json.loads(self.saved(self.press, "#hand-in"))["scenario"])["leader"], "e3")
        self.change(self.apply, self.scenario() | {"client": {"balancer": "leader-aware"}})
        self.find("#hand-in").click()
        self.assertIn("client.balancer is leader-aware", self.decline())

    def test_a_student_never_gets_the_cluster_of_another(self):
        self.assign("5")
        self.sign_in("Zoë Lee")
        self.wait_until_simulated()
        own = self.scenario()
        self.sign_in("Ben Okri")
        self.wait_until_simulated()
        self.choose_setting("leader", "e3")
        self.go(1000)
        self.tab("compare")
        bens = self.scenario()
        self.assertNotEqual(bens["links"], own["links"])
        address = "#" + self.browser.current_url.split("#")[1]

        self.press("#sign-out")
        self.find("#sign-in input").send_keys("Zoë Lee", Keys.ENTER)
        self.wait_until_simulated()
        self.assertEqual(self.scenario(), own)
        self.browser.back()
        self.wait(lambda: self.state("route.view") == "cluster")
        self.wait_until_simulated()
        self.assertEqual(self.scenario(), own)
        old_address = "#" + packed({"lab": "05-leader-placement", "scenario": json.dumps(bens)})
        for link in (address, old_address):
            self.sign_in("Zoë Lee", link)
            self.wait_until_simulated()
            self.assertEqual(self.scenario(), own)

    def test_an_exam_has_no_hints_cannot_be_graded_and_asks_before_an_empty_sheet_is_saved(self):
        self.assign("16", "--exam", "--word", "marzipan")
        lab = json.loads((ROOT / "scenarios/labs/16-decision/lab.json").read_text(encoding="utf-8"))
        secrets = [hint for hint in lab["hints"] if isinstance(hint, str)] + [
            mark["because"] for mark in lab["marks"] if "because" in mark]
        page = (self.room / "lab.html").read_bytes()
        engine = gzip.decompress(base64.b64decode(re.search(rb'id="engine-wasm">([^<]*)', page)[1]))
        for secret in secrets:
            words = max(re.findall(r"[\w ]+", secret), key=len).encode()  # the part that no format escapes
            self.assertIn(words, FILE.read_bytes())
            self.assertFalse(words in page or words in engine, secret)

        self.sign_in("Ben Okri", "#lab=16")
        self.wait_until_simulated()
        self.assertEqual(self.texts("#check, #task details"), [])
        for request in ("lab", "check"):
            refusal = self.browser.execute_async_script(
                "etcdlab.ask(arguments[0], { lab: '16' }).catch(String).then(arguments[1])", request)
            self.assertRegex(refusal, "^Error")
        self.find("#hand-in").click()
        self.assertIn("You have not answered 4 of 4 questions", self.decline())


class DecisionOnProgram(OnProgram, Comparing, Student):
    def test_lab_16(self):
        self.open("lab=16-decision")
        for site, city in (("lon", "london"), ("par", "paris")):
            scenario = self.scenario()
            scenario["topology"]["sites"] |= {"ams": ["e1"], "lon": [], site: ["e3"]}
            self.change(self.apply, scenario)
            self.compared(self.press, "#pin")
            self.press("#to-failures")
            self.headline()
            self.fill(**{f"{city}_ms": self.texts(".scores tr:nth-child(5) .value b")[-1]})
            self.press("#to-cluster")
            self.wait_until_simulated()
        self.fill(site="paris", justification="London is too far from Frankfurt.")
        self.reload()
        self.check()
        self.assertEqual(self.text("#total"), "5 of 5 points")
        self.assert_it_is_accessible()
