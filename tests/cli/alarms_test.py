"""The unanswered alarms that `signet-agent label` lists, and its commands that answer them.

Arguments: the folder of signet, and the program signet-agent."""

import csv
import datetime
import os
import random
import re

from periods_test import AGENT, CLOG, FAULTS, FROM, TABLE, TO, Board, rows
from workbench import main

BURSTS = [row for length in range(1, 13) for row in range(6000 + 50 * length, 6000 + 51 * length)]


class Alarms(Board):
    def train(self, keys="bad_lines = 0.01", table=TABLE):
        self.write("log.labels", table)
        self.install_model(FAULTS.replace("LABEL", keys))

    def listed(self, *options):
        """The rows of each listed alarm."""
        text = self.label(*options).stdout.partition("unanswered")[2]
        return [int(count) for count in re.findall(r"(?m)^ *20\S+ \S+ +20\S+ \S+ .*?  (\d+)(?:  .*)?$", text)]

    def command(self, verb, *options):
        command = self.label(*options).stdout.split(verb + " it:\n")[1].splitlines()[0]
        return ["sh", "-c", f'PATH="{os.path.dirname(AGENT)}:$PATH"; {command}']

    def paste(self, verb, *options):
        return self.run_command(self.command(verb, *options)).stdout

    def test_lists_the_ten_longest_and_answers_the_first(self):
        self.assertIn("no alarms are listed, because no model", self.label().stdout)
        self.train()
        self.assertIn("the model of the job 'j' has no unanswered alarms", self.label().stdout)
        self.write_log("log.csv", rows(1, [*CLOG, *BURSTS]))
        self.assertIn("has 12 unanswered alarms\nthe list begins with the 10 of at least 3 rows in the log's last 7",
                      self.label().stdout)
        self.assertEqual(self.listed(), list(range(12, 2, -1)))
        self.assertIn("marked 12 rows as 'clog'", self.paste("confirm"))
        self.assertIn("marked 11 rows as 'normal'", self.paste("dismiss"))
        self.assertEqual(self.listed(), list(range(10, 0, -1)))
        self.label("2026-03-05 04:00", "2026-03-05 11:33", "clog")  # It ends after three rows of the ninth burst.
        self.assertEqual(self.listed(), [10, 6])
        self.assertIn("has 2 unanswered alarms in the log's last 7 days:", self.label().stdout)
        self.label("2026-03-05 12:00", "2026-03-05 13:00", "")
        self.assertIn("marked 6 rows as 'normal'", self.paste("dismiss"))
        self.assertEqual(self.listed(), [])

    def test_the_alarms_of_the_last_week_come_first(self):
        self.train()
        day, end = 1440, 20 * 1440
        old = [row for number in range(11) for row in range(5 * day + 200 * number, 5 * day + 201 * number + 50)]
        faults = {*CLOG, *old, *range(end - 7 * day - 80, end - 7 * day - 10), *range(end - 7 * day, end - 7 * day + 3),
                  *range(end - 100, end - 95), end - 11, end - 10}
        log = rows(1, faults, end)
        # A row from a wrong clock does not move the week.
        for stray in [], [["2099-01-01 00:00:00", "40", "3"]], [["2000-01-01 00:00:00", "40", "3"]]:
            self.write_log("log.csv", log + stray)
            self.assertEqual(self.listed(), [5, 3, 70, *range(60, 53, -1)])
        self.assertIn("marked 5 rows", self.paste("confirm"))
        self.assertIn("marked 3 rows", self.paste("confirm"))
        self.assertIn("none has at least 3 rows in the log's last 7 days", self.label().stdout)

    def test_each_reported_class_is_listed(self):
        def write(clogs, leaks):
            lines = rows(1, clogs)
            self.write_log("log.csv", [[row[0], "20", row[2]] if i in leaks else row for i, row in enumerate(lines)])

        write(CLOG, range(60))
        self.train(table=TABLE + "2026-03-01 00:00,2026-03-01 01:00,leak\n")
        write([*CLOG, *BURSTS], [*range(60), *range(2000, 2003), *range(3000, 3003)])
        self.assertEqual(self.listed(), [*range(12, 2, -1), 3])
        self.assertRegex(self.label().stdout, r"2026-03-03 02:00:00 .* leak +3\n")

    def test_the_readings_of_the_first_alarm_stand_above_its_commands(self):
        self.train()
        # So many unanswered rows would be usual, if they counted as normal.
        frequent = (row for row in range(5000) if row % 500 < 100)
        self.write_log("log.csv", rows(1, {*CLOG, *frequent, *range(6000, 6200)}))
        said = re.search(r"in the first, these columns differ most from normal:\n"
                         r"  bar: about (\S+) in 100 % of the rows; normal is (\S+) to (\S+)\nif the first was",
                         self.label().stdout)
        self.assertEqual([round(float(number)) for number in said.groups()], [5, 3, 3])

    def test_lists_each_job_of_the_log(self):
        self.train()
        self.write("job.toml", FAULTS.replace(", LABEL", "").replace('"j"', '"k"').replace('"normal"', '"fine"'))
        self.simulate("--data", "log.csv", "--agents", "2", "--export", "model.k.safetensors")
        self.write_log("log.csv", rows(1, [*CLOG, *BURSTS]))
        for options in [], ["--data", "log.csv"]:
            said = self.label(*options).stdout
            self.assertEqual(sorted(re.findall(r"the job '(.)' has 12 unanswered", said)), ["j", "k"])
            self.assertEqual(sorted(re.findall(r"dismiss it:\n.*' (\w+) --job (.) ", said)),
                             [("fine", "k"), ("normal", "j")])

    def test_says_where_it_has_looked_for_a_model(self):
        self.train()
        (self.folder / "other").mkdir()
        said = self.run_command(["env", "-C", "other", AGENT, "label", "--data", "../log.csv"]).stdout
        self.assertIn("no alarms are listed, because no model", said)
        self.assertIn(f"was found at {self.folder.resolve()}/other/", said)
        self.assertIn("run this command in the agent's working folder", said)

    def test_the_commands_keep_offsets_and_odd_names(self):
        def stamp(time):
            return f"{time.replace(tzinfo=datetime.UTC).timestamp():.0f}"

        self.write_log("log.csv", rows(1, stamp=stamp))
        self.train(table="from,to,label\n2026-03-04 14:05Z,2026-03-04 14:40Z,it's $HOME; `x`\n")
        self.write_log("log.csv", rows(1, [*CLOG, *BURSTS], stamp=stamp))
        self.assertIn("marked 12 rows", self.paste("confirm"))
        self.assertIn("2026-03-05 14:00:00Z,2026-03-05 14:11:01Z,it's $HOME; `x`\n", self.table())

    def test_the_commands_name_the_group_and_the_job(self):
        def write_pumps(faults):
            pairs = zip(rows(1), rows(2, faults))
            self.write_table("log.csv", ["pump", "time", "flow", "bar"],
                             (row for one, other in pairs for row in (["a", *one], ["b=2 c", *other])))

        write_pumps(())
        self.train('group = "pump"', "from,to,label,pump\n2026-03-04 14:05,2026-03-04 14:40,clog,a\n")
        write_pumps(BURSTS)
        self.write_log("other.csv", rows(3))
        self.configure('data.path = "other.csv"\ndata.paths.j = "log.csv"')
        self.assertIn("marked 12 rows as 'normal'", self.paste("dismiss"))
        self.assertIn("marked 11 rows as 'clog'", self.paste("confirm", "--data", "log.csv"))
        self.assertRegex(self.table(), r",normal,b=2 c\n.*,clog,b=2 c\n$")
        self.assertFalse((self.folder / "other.labels").exists())

    def test_the_commands_work_with_any_name_of_a_class(self):
        for name in "-M2", "--job", "[a]", "++", "%%", "=$(touch x)", "засорение всасывающего фильтра " * 9 + "насоса":
            self.write_log("log.csv", rows(1))
            self.train(table=TABLE.replace("clog", name))
            self.write_log("log.csv", rows(1, [*CLOG, *BURSTS]))
            self.assertIn("marked 12 rows", self.paste("confirm"))
            self.assertEqual(self.table().splitlines()[2].split(",")[2].strip(), name)
        self.assertFalse((self.folder / "x").exists())

    def test_the_commands_take_classes_that_read_like_missing_values(self):
        self.write("log.labels", TABLE.replace("clog", "missing"))
        job = FAULTS.replace(", LABEL", "").replace('"gather"', '["missing", "none"]')
        self.install_model(job.replace('"normal"', '"none"'))
        self.write_log("log.csv", rows(1, [*CLOG, *BURSTS]))
        self.assertIn("marked 12 rows as 'missing'", self.paste("confirm"))
        self.assertIn("marked 11 rows as 'none'", self.paste("dismiss"))

    def test_the_commands_mark_only_the_group_of_the_alarm(self):
        def write_pumps(name, faults):
            pairs = zip(rows(1), rows(2, faults))
            self.write_table("log.csv", ["pump", "time", "flow", "bar"],
                             (row for one, other in pairs for row in (["a", *one], [name, *other])))

        write_pumps("b", ())
        self.train('group = "pump"', f"from,to,label,pump\n{FROM},{TO},clog,a\n")
        for name in "", "-M2", "--job", "=1+A1", "[b]", "it's \"$(touch x)\"", "насосная станция " * 9 + "№2":
            write_pumps(name, BURSTS)
            self.write("log.labels", TABLE)  # It lacks the column of groups.
            self.assertIn("marked 12 rows as 'clog'", self.paste("confirm"), name)
            self.assertEqual(self.listed()[0], 11, name)
            self.assertEqual(list(csv.reader(self.table().splitlines()))[2][3].strip(), name or "(empty)")
            self.assertNotRegex(self.table(), ",[-=]")
        self.assertFalse((self.folder / "x").exists())
        for name, written in (b"s\xc3\xbcd", "süd"), (b"\xc2\xa0b", "b"), (b"b\x1b[2J", "b?[2J"):
            write_pumps("NAME", BURSTS)
            log = self.folder / "log.csv"
            log.write_bytes(log.read_bytes().replace(b"NAME", name))
            self.write("log.labels", TABLE)
            self.assertIn("marked 12 rows as 'clog'", self.paste("confirm"), name)
            self.assertTrue(self.table().endswith(f",clog,{written}\n"), self.table())

    def test_no_command_has_control_characters(self):
        self.train(table=TABLE.replace("clog", "a\x9bb"))
        self.write_log("log.csv", rows(1, [*CLOG, *BURSTS]))
        said = self.label().stdout
        self.assertIn("no command can answer the first: its class has control characters", said)
        self.assertNotIn("\x9b", said)

    def test_an_answer_does_not_overlap_a_period_inside_an_interval(self):
        self.train('interval = "5min", resample = "yes"')
        self.write_log("log.csv", rows(1, [*CLOG, *range(6000, 6060)]))
        self.label("2026-03-05 03:00", "2026-03-05 04:11", "clog")
        self.label("2026-03-05 04:49", "2026-03-05 06:00", "clog")
        self.assertIn("marked 8 rows as 'normal'", self.paste("dismiss"))
        self.assertIn("no unanswered alarms", self.label().stdout)

    def test_only_times_that_are_no_alarm_are_doubted(self):
        def write_turbine(stops):
            """In a stop, both the wind and the power are usual, but not together."""
            draw = random.Random(1)
            winds = [draw.uniform(8, 10) if i in stops else draw.uniform(0, 12) for i in range(7200)]
            self.write_log("log.csv", [[row[0], f"{wind:.2f}", f"{0 if i in stops else max(0, wind - 3):.2f}"]
                                       for i, (row, wind) in enumerate(zip(rows(1), winds))])

        write_turbine(CLOG)
        self.train()
        write_turbine([*CLOG, *range(6000, 6020)])
        self.assertIn("in the first, no single column differs from normal\n", self.label().stdout)
        done = self.run_command(self.command("confirm"))
        self.assertIn("marked 20 rows as 'clog'\nthe model in use names a fault in these rows\n", done.stdout)
        self.assertEqual(done.stderr, "")
        said = self.label("2026-03-05 05:00", "2026-03-05 05:20", "clog").stderr
        self.assertIn("a wrong hour would teach nothing", said)

    def test_a_model_that_cannot_read_the_log_is_named(self):
        self.train()
        self.write_table("log.csv", ["time", "flow", "bar"], rows(1))
        model = self.folder / "model.j.safetensors"
        model.write_bytes(model.read_bytes()[:-8])
        done = self.label()
        self.assertIn("1 period", done.stdout)
        self.assertIn("model.j.safetensors", done.stderr)
        self.assertIn("no alarms are listed", done.stdout)


if __name__ == "__main__":
    main()
