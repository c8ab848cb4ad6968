"""Tables of periods in the commands: `signet-agent label` and `doctor`, `simulate`, `evaluate` and `predict --alarms`.

Arguments: the folder of signet, and the program signet-agent."""

import csv
import datetime
import json
import os
import random
import socket
import subprocess
import sys
from collections.abc import Callable, Container

from workbench import Workbench, main

AGENT = os.path.abspath(sys.argv.pop(2))
START = datetime.datetime(2026, 3, 1)
CLOG = range(5165, 5200)
FROM, TO = "2026-03-04 14:05", "2026-03-04 14:40"
TABLE = f"from,to,label\n{FROM},{TO},clog\n"
FAULTS = """name = "j"
data = {format = "csv", classes = "gather", normal_class = "normal", features = ["flow", "bar"], LABEL}
model.layers = [{type = "dense", units = 8}, {type = "relu"}, {type = "dense"}]
round.agents = 2
stop.rounds = 200
"""
Done = subprocess.CompletedProcess[str]


def plain(time: datetime.datetime) -> str:
    return str(time)


def rows(seed: int, faults: Container[int] = CLOG, count: int = 7200,
         stamp: Callable[[datetime.datetime], str] = plain, step_s: float = 60) -> list[list[str]]:
    draw = random.Random(seed)
    return [[stamp(START + datetime.timedelta(seconds=step_s * i)), f"{draw.gauss(40, 1):.2f}",
             f"{draw.gauss(5 if i in faults else 3, 0.1):.2f}"] for i in range(count)]


def message(time: str, flow: str, bar: str) -> str:
    """A line of the recorder."""
    return json.dumps({"time": time.replace(" ", "T") + ".250+01:00", "topic": "pump",
                       "payload": {"flow": float(flow), "bar": float(bar)}}) + "\n"


def states(lines: list[list[str]]) -> list[list[str]]:
    """As Home Assistant exports them."""
    return [["sensor." + name, row[column], row[0].replace(" ", "T") + ".000Z"]
            for column, name in ((1, "flow"), (2, "bar")) for row in lines]


class Board(Workbench):
    def setUp(self) -> None:
        super().setUp()
        self.write_log("log.csv", rows(1))
        self.configure('data.path = "log.csv"')

    def write_log(self, name: str, lines: list[list[str]]) -> None:
        self.write_table(name, ["time", "flow", "bar"], lines)

    def configure(self, text: str) -> None:
        self.write("agent.toml", f'name = "pump"\nmodel.file = "model.safetensors"\n{text}\n')

    def label(self, *arguments: str, code: int = 0) -> Done:
        return self.run_command([AGENT, "label", "--config", "agent.toml", *arguments], code)

    def table(self, name: str = "log.labels") -> str:
        return (self.folder / name).read_bytes().decode()

    def doctor(self) -> list[dict[str, str]]:
        """The address of its coordinator is a port that this test holds, without listening."""
        config = (self.folder / "agent.toml").read_text()
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.write("doctor.toml", f'coordinator = "tcp://127.0.0.1:{closed.getsockname()[1]}"\n{config}')
            done = subprocess.run([AGENT, "doctor", "--config", "doctor.toml", "--json", "--timeout-s", "0.1"],
                                  cwd=self.folder, capture_output=True, text=True, check=False)
        return [check for check in json.loads(done.stdout)["checks"] if check["check"] == "periods"]

    def install_model(self, job: str) -> None:
        """Trains the job on log.csv, and puts its model into use."""
        self.write("job.toml", job)
        self.simulate("--data", "log.csv", "--agents", "2", "--export", "model.j.safetensors")


class Label(Board):
    def test_adds_a_line_and_says_what_differs(self) -> None:
        before = (self.folder / "log.csv").read_bytes()
        done = self.run_command(["sh", "-c", 'umask 077; exec "$@"', "-", AGENT, "label", "--config", "agent.toml",
                                 FROM, TO, "clog"])
        self.assertRegex(done.stdout, r"log.labels:2: marked 35 rows as 'clog'\n.*\n  bar: about [45]")
        self.assertNotIn("flow", done.stdout)
        self.assertEqual((done.stderr, self.table()), ("", TABLE))
        self.assertEqual((self.folder / "log.labels").stat().st_mode & 0o777, 0o644)
        self.assertEqual((self.folder / "log.csv").read_bytes(), before)
        self.assertIn("has this period already", self.label(FROM + ":00", TO, "clog").stdout)
        self.assertIn("left out 60 rows", self.label(TO, "2026-03-04 15:40", "").stdout)
        self.assertIn("and all later ones", self.label("2026-03-05 23:00", "", "").stdout)
        self.assertRegex(self.label().stdout, r"(?s)3 periods.*clog +35\n.*\(left out\) +60\n.*still going on")

    def test_warns_of_a_wrong_hour_and_of_a_new_class(self) -> None:
        self.assertIn("no column clearly differs", self.label("2026-03-04 13:05", "2026-03-04 13:40", "clog").stderr)
        said = self.label(FROM, TO, "clgo").stderr
        self.assertIn("the class 'clgo' is new beside 'clog'", said)
        self.assertNotIn("differs", said)

    def test_refusals_change_nothing(self) -> None:
        self.assertIn("the log runs from 2026-03-01", self.label("2025-03-04", "2025-03-05", "clog", code=4).stderr)
        self.assertFalse((self.folder / "log.labels").exists())
        self.write("log.labels", TABLE)
        refusals: list[tuple[int, str, list[str]]] = [
            (2, "in quotes", [*FROM.split(), *TO.split(), "clog"]), (2, "before it begins", [TO, FROM, "clog"]),
            (2, "has no date", [FROM, "14:40", "clog"]), (2, "the month first", ["04/03/2026 14:05", "", "clog"]),
            (2, "missing value", [FROM, TO, "n/a"]),
            (2, "control characters", [FROM, TO, "a\nb"]), (2, "COLUMN=VALUE", [FROM, TO, "clog", "--group", "a"]),
            (2, "at most 1,000 bytes", [FROM, TO, "x" * 1001]),
            (4, "overlaps that of line 2", ["2026-03-04 14:06", "", "x" * 1000]),
            (4, "overlaps that of line 2", ["2026-03-04 14:04", "", "leak"]),
            (4, "last time: 2026-03-05 23:59:00", ["2026-03-02 10:00Z", "2026-03-02 11:00Z", "clog"]),
            (4, "last time: 2026-03-05 23:59:00", ["2027-03-02 10:00Z", "", "clog"])]
        for code, text, arguments in refusals:
            self.assertIn(text, self.label(*arguments, code=code).stderr)
        self.assertEqual(self.table(), TABLE)
        self.write("log.labels", TABLE + "soon,,clog\n")
        for words in "", "2026-03-02 2026-03-03 clog":
            self.assertIn("log.labels:3: 'soon' is not a time", self.label(*words.split(), code=4).stderr)
        (self.folder / "log.labels").unlink()
        (self.folder / "log.labels").symlink_to("elsewhere")
        self.label(FROM, TO, "clog", code=4)
        self.assertFalse((self.folder / "elsewhere").exists())

    def test_a_log_in_utc_needs_an_offset(self) -> None:
        self.write_log("log.csv", rows(1, stamp=lambda time: f"{time.replace(tzinfo=datetime.UTC).timestamp():.0f}"))
        said = self.label(FROM, TO, "clog", code=4).stderr
        self.assertIn("2026-03-05 23:59:00Z", said)
        self.assertNotIn("14:05", said)
        done = self.label("2026-03-04 15:05+01:00", "2026-03-04 15:40+01:00", "clog")
        self.assertEqual((done.stderr, "35 rows" in done.stdout), ("", True))

    def test_keeps_the_form_of_a_spreadsheets_table(self) -> None:
        old = "Störungen\r\nnote;Label;From;To\r\nsüd;Öl;02.03.2026 10:00;02.03.2026 11:00"
        (self.folder / "log.labels").write_bytes(old.encode("utf-16"))
        self.label("4.3.2026 14:05", TO, 'a;"b"')
        self.assertEqual(self.table(), f'\ufeff{old}\r\n;"a;""b""";{FROM}:00;{TO}\r\n')

    def test_a_name_is_no_formula_for_a_spreadsheet(self) -> None:
        for name, cell in ("=1+A1", " =1+A1"), ("@a,b", '" @a,b"'), ("+5V", " +5V"), ("-1.5", "-1.5"):
            self.assertIn(f"marked 35 rows as '{name}'", self.label(FROM, TO, name).stdout)
            self.assertEqual(self.table(), TABLE.replace("clog", cell))

    def test_adds_the_column_of_groups_to_a_table(self) -> None:
        self.write_table("log.csv", ["pump", "time", "flow", "bar"], ([pump, *row] for row in rows(1) for pump in "ab"))
        lines = ["Faults of 2026", "To;Label;From<HEAD>;note", "# a comment", ";;;",
                 '2026-03-02;"a;b";2026-03-01<CELL>;holds; the separator', "To;Label;From<HEAD>;note",
                 '2026-03-03;;"2026-03-02"<CELL>']
        table = "\r\n".join(lines)
        self.write("log.labels", table.replace("<HEAD>", "").replace("<CELL>", ""))
        self.assertIn("marked 35 rows", self.label(FROM, TO, "clog", "--group", "pump=b").stdout)
        self.assertEqual(self.table(),
                         table.replace("<HEAD>", ";pump").replace("<CELL>", ";") + f"\r\n{TO};clog;{FROM};b;\r\n")
        self.assertRegex(self.label().stdout, r"a;b +2880 +\(all\)\n.* 2880 +\(all\)\n.*clog +35 +b\n")

    def test_commands_at_the_same_time_lose_no_line(self) -> None:
        commands = [subprocess.Popen([AGENT, "label", "--data", "log.csv", f"2026-03-02 0{hour}:00",
                                      f"2026-03-02 0{hour}:30", ""], cwd=self.folder, stdout=subprocess.DEVNULL)
                    for hour in range(6)]
        self.assertEqual([command.wait() for command in commands], [0] * 6)
        self.assertEqual(len(self.table().splitlines()), 7)

    def test_reads_logs_of_all_kinds_without_a_job(self) -> None:
        self.write_log("us/log.csv", rows(1, stamp=lambda time: f"{time:%m/%d/%Y %I:%M %p}"))
        self.write_table("words/log.csv", ["mode", "time", "flow", "bar"], (["auto", *row] for row in rows(1)))
        self.write_table("words/log.csv.1", ["time", "old"], [["2026-02-01 10:00", 1], ["2026-02-01 10:01", 2]])
        for day in range(5):
            self.write(f"records/2026-03-0{day + 1}.jsonl",
                       "".join(message(*row) for row in rows(1)[1440 * day:1440 * (day + 1)]))
        self.write_table("history.csv", ["entity_id", "state", "last_changed"], states(rows(1)))
        for path, table, zone in (("us/log.csv", "us/log.labels", ""), ("words/log*", "words/periods.labels", ""),
                                  ("records", "records/periods.labels", ""), ("history.csv", "history.labels", "Z")):
            said = self.label("--data", path, FROM + zone, TO + zone, "clog").stdout
            self.assertRegex(said, table + r":2: marked 35 rows.*\n.*\n  (pump\.|sensor\.)?bar: ")
        self.write_table("plain.csv", ["flow", "bar"], (row[1:] for row in rows(1)))
        self.assertIn("no column has the date", self.label("--data", "plain.csv", FROM, TO, "clog", code=4).stderr)

    def test_limits_a_period_to_one_machine(self) -> None:
        self.write_table("log.csv", ["pump", "time", "flow", "bar"],
                         (row for a, b in zip(rows(1), rows(2, ())) for row in (["a", *a], ["b", *b])))
        self.assertIn("marked 35 rows", self.label("--group", "pump=a", FROM, TO, "clog").stdout)
        self.assertIn("left out 35 rows", self.label("--group", "b", FROM, TO, "").stdout)
        self.assertIn("no rows of the group 'c'", self.label("--group", "c", FROM, TO, "clog", code=4).stderr)
        self.assertEqual(self.table(), f"from,to,label,pump\n{FROM},{TO},clog,a\n{FROM},{TO},,b\n")

    def test_finds_the_log_of_a_job(self) -> None:
        self.write_log("other.csv", rows(2))
        self.configure('data.path = "other.csv"\ndata.paths.j = "log.csv"')
        self.assertIn("--data other.csv or --job j", self.label(FROM, TO, "clog", code=3).stderr)
        self.label("--job", "j", FROM, TO, "clog")
        self.install_model(FAULTS.replace(", LABEL", ""))
        (self.folder / "log.labels").unlink()
        done = self.label(FROM, TO, "leak")
        self.assertRegex(done.stdout, r"(?s)log.labels:2.*the job 'j' uses it")
        self.assertIn("'leak' is new beside 'clog'", done.stderr)
        said = self.label("--data", "other.csv", FROM, TO, "clog").stderr
        self.assertIn("none of this board's known jobs ('j') reads other.labels", said)

    def test_doctor_checks_the_table(self) -> None:
        self.assertEqual(self.doctor(), [])
        self.write("log.labels", TABLE)
        [check] = self.doctor()
        self.assertEqual(check["level"], "ok")
        self.assertRegex(check["details"][1], "clog +35")
        for text, level, said in (("2025-01-01,2025-01-02,leak\n", "warning", "log.labels:3: the period has no rows"),
                                  ("soon,,leak\n", "problem", "log.labels:3: 'soon'")):
            self.write("log.labels", TABLE + text)
            [check] = self.doctor()
            self.assertEqual((check["level"], said in str(check)), (level, True), check)
        self.write("log.labels", TABLE)
        self.install_model(self.signet("init", "log.csv", "--target", "bar", "--name", "j").stdout)
        self.assertIn("none of this board's known jobs ('j')", self.doctor()[0]["advice"])
        self.assertIn("none of this board's known jobs ('j')", self.label().stderr)
        (self.folder / "log.labels").rename(self.folder / "log.labels.csv")
        self.assertIn("rename it", self.doctor()[0]["text"])


class Training(Board):
    def test_periods_give_the_same_model_as_a_column(self) -> None:
        for board, faults in ("a", CLOG), ("b", range(0)):
            lines = rows(ord(board), faults)
            self.write_log(f"marked/{board}.csv", lines)
            self.write_table(f"labelled/{board}.csv", ["time", "flow", "bar", "state"],
                             ([*row, "clog" if i in faults else "normal"] for i, row in enumerate(lines)))
        self.write("job.toml", FAULTS.replace(", LABEL", ""))
        self.assertIn("signet-agent label", self.signet("simulate", "job.toml", "--boards", "marked", code=3).stderr)
        self.write("marked/a.labels", TABLE)
        for keys in "bad_lines = 0.01", 'window = {rows = 4}', 'interval = "5min", resample = "yes"':
            parameters = []
            for folder, label in ("marked", ""), ("labelled", ', label = "state"'):
                self.write("job.toml", FAULTS.replace("LABEL", keys + label))
                self.assertNotIn("ignored", self.simulate("--boards", folder, "--export", "m.safetensors")["log"])
                content = (self.folder / "m.safetensors").read_bytes()
                parameters.append(content[8 + int.from_bytes(content[:8], "little"):])
            self.assertEqual(parameters[0], parameters[1], keys)

    def test_init_and_simulate_read_long_tables_and_groups(self) -> None:
        for board, lines in ("a", rows(1)), ("b", rows(2, ())):
            self.write(f"records/{board}/2026-03.jsonl", "".join(message(*row) for row in lines))
            self.write_table(f"history/{board}.csv", ["entity_id", "state", "last_changed"], states(lines))
            self.write_table(f"halls/{board}.csv", ["device", "time", "flow", "bar"],
                             (row for x, y in zip(lines, rows(3, ())) for row in (["x", *x], ["y", *y])))
        for folder, table, text in (("records", "a/periods.labels", TABLE),
                                    ("history", "a.labels", f"from,to,label\n{FROM}Z,{TO}Z,clog\n"),
                                    ("halls", "a.labels", f"from,to,label,device\n{FROM},{TO},clog,x\n")):
            self.write(f"{folder}/{table}", text.replace("clog", "normal"))
            self.assertIn("signet label", self.signet("init", folder, "--boards", "--faults").stderr)
            self.write(f"{folder}/{table}", text)
            for options in "", "--window 4":
                self.write("job.toml", self.signet("init", folder, "--boards", "--faults", *options.split()).stdout)
                log = self.simulate("--boards", folder, "--rounds", "5")["log"]
                self.assertIn("periods: 35 rows of 'clog'", log, (folder, options))

    def test_a_table_of_periods_is_no_board(self) -> None:
        for ending, table in ("txt", "a.labels"), ("csv", "a.labels.csv"):
            for board in "ab":
                self.write_log(f"{ending}/{board}.{ending}", rows(ord(board)))
            self.write(f"{ending}/{table}", TABLE)
            self.assertIn("round.agents = 2", self.signet("init", ending, "--boards", "--faults").stdout)

    def test_evaluate_takes_the_table_beside_the_data_or_another(self) -> None:
        def recall(*options: str) -> str:
            return self.signet("evaluate", "model.j.safetensors", "later.csv", *options).stdout

        self.write("log.labels", TABLE)
        self.install_model(FAULTS.replace(", LABEL", ""))
        self.write_log("later.csv", rows(5))
        self.assertIn("there is no later.labels", self.signet("evaluate", "model.j.safetensors", "later.csv").stderr)
        self.write("faults.csv", TABLE)
        given = recall("--labels", "faults.csv")
        self.assertRegex(given, r"clog .*35")
        self.assertIn("no.labels", self.signet("evaluate", "model.j.safetensors", "later.csv", "--labels", "no.labels",
                                               code=4).stderr)
        self.write("later.labels", TABLE)
        self.assertEqual(recall(), given)
        alarm = max(self.predict("model.j.safetensors", "later.csv", "--alarms"), key=lambda row: int(row["rows"]))
        self.assertEqual((alarm["class"], alarm["rows"]), ("clog", "35"))

    def test_evaluate_leaves_out_a_class_that_the_model_has_not_learned(self) -> None:
        def evaluate(*arguments: str, code: int = 0) -> Done:
            return self.signet("evaluate", "model.j.safetensors", *arguments, code=code)

        self.write("log.labels", TABLE)
        self.install_model(FAULTS.replace(", LABEL", ""))
        self.write_log("later.csv", rows(5))
        self.write("later.labels", TABLE + "2026-03-02 10:00,2026-03-02 10:20,leak\n")
        states = dict.fromkeys(CLOG, "clog") | dict.fromkeys(range(2040, 2060), "leak")
        self.write_table("column.csv", ["time", "flow", "bar", "state"],
                         ([*row, states.get(i, "normal")] for i, row in enumerate(rows(5))))
        for arguments in ["later.csv"], ["column.csv", "--labels", "state"]:
            done = evaluate(*arguments, "--plot", "result.svg")
            self.assertIn("the model has not learned 'leak' yet, so the result leaves out 20 rows", done.stderr)
            self.assertRegex(done.stdout, r"clog +35 .*\n +normal +7145 ")
        self.write("later.labels", "from,to,label\n2026-03-01,,leak\n")
        self.assertIn("has not learned 'leak' yet, and no row has another class", evaluate("later.csv", code=4).stderr)


class Alarms(Board):
    def train(self, step_s: float = 60) -> None:
        self.write_log("log.csv", rows(2, (), step_s=step_s))
        self.write_log("normal.csv", rows(2, (), step_s=step_s))
        self.install_model(self.signet("init", "log.csv", "--anomalies", "--name", "j").stdout)
        self.write_log("log.csv", rows(3, [*CLOG, *range(7190, 7200)], step_s=step_s))

    def answer(self, *options: str) -> list[dict[str, str]]:
        return self.predict("model.j.safetensors", "log.csv", "--normal", "normal.csv", *options)

    def test_label_covers_exactly_the_rows_of_an_alarm(self) -> None:
        for step_s in 60, 0.25:
            self.train(step_s)
            spans: list[list[dict[str, str]]] = []
            for row in self.answer():
                spans += [[]] if row["alarm"] == "start" else []
                if row["anomaly"] == "1":
                    spans[-1].append(row)
            alarms = self.answer("--alarms")
            self.assertEqual([list(alarms[0]), len(alarms)], [["from", "to", "score", "causes"], len(spans)])
            for alarm, span in zip(alarms, spans):
                self.assertEqual(float(alarm["score"]), max(float(row["score"]) for row in span))
                self.assertEqual(alarm["causes"], span[-1]["causes"])
            for alarm, span in sorted(zip(alarms, spans), key=lambda pair: -float(pair[0]["score"]))[:4]:
                count = int(span[-1]["line"]) - int(span[0]["line"]) + 1
                self.assertIn(f"marked {count} row", self.label(alarm["from"], alarm["to"], "clog").stdout)
            (self.folder / "log.labels").unlink()
        first = self.signet("predict", "model.j.safetensors", "log.csv", "--normal", "normal.csv", "--alarms", "--json")
        self.assertEqual(json.loads(first.stdout.splitlines()[0])["from"], alarms[0]["from"])

    def test_evaluate_counts_the_periods_like_a_column(self) -> None:
        def counts(data: str, labels: str, code: int = 0) -> Done:
            return self.signet("evaluate", "model.j.safetensors", data, "--normal", "normal.csv", "--json", "--labels",
                               labels, code=code)

        self.train()
        lines = list(csv.reader((self.folder / "log.csv").read_text().splitlines()))[1:]
        self.write_table("column.csv", ["time", "flow", "bar", "fault"],
                         ([*row, "" if i >= 7190 else int(i in CLOG)] for i, row in enumerate(lines)))
        self.write("log.labels", TABLE + "2026-03-05 23:50,,\n2025-01-01,2025-01-02,leak\n")
        done = counts("log.csv", "log.labels")
        self.assertEqual(done.stdout, counts("column.csv", "fault").stdout)
        self.assertIn('"events_found": 1', done.stdout)
        self.assertIn("log.labels:4: the period has no rows", done.stderr)
        self.write("log.labels", f"from,to,label\n{FROM}Z,{TO}Z,clog\n")
        self.assertIn("offset from UTC", counts("log.csv", "log.labels", 4).stderr)


if __name__ == "__main__":
    main()
