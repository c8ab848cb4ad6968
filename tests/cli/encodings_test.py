"""Logs in other encodings, from `signet init` to the predictions of a board."""

import datetime
import json
import random
import sys
from pathlib import Path

from service import Service
from workbench import Workbench, main

AGENT = str(Path(sys.argv[1], "../agent/signet-agent").resolve())
HEADER = "Zeit,Wärme,Gerät\n"
REMEDIES = r"; save the file as UTF-8, or name its encoding, .* data\.encoding`.* --encoding"


def lines(first: int, count: int) -> str:
    draw = random.Random(first)
    start = datetime.datetime(2026, 3, 1)
    return "".join(f"{start + datetime.timedelta(minutes=i)},{draw.gauss(20 + 10 * (i % 2), 1):.1f} °C,"
                   f"{'heiß' if i % 2 else 'kühl'}\n" for i in range(first, first + count))


class Encodings(Workbench):
    def save(self, name: str, text: str, encoding: str) -> None:
        (self.folder / name).write_bytes(text.encode(encoding))

    def train(self, encoding: str, *options: str) -> None:
        self.save("log.csv", HEADER + lines(0, 400), encoding)
        self.write("job.toml", self.signet("init", "log.csv", "--label", "Gerät", *options).stdout)
        self.simulate("--data", "log.csv", "--agents", "2", "--rounds", "100", "--export", "model.safetensors",
                      *options)

    def train_with_key(self) -> None:
        self.train("cp1252", "--encoding", "windows-1252")
        job = (self.folder / "job.toml").read_text()
        self.write("job.toml", job.replace("[data]", '[data]\nencoding = "windows-1252"'))
        self.simulate("--data", "log.csv", "--agents", "2", "--rounds", "100", "--export", "model.safetensors")

    def classes(self, *command: str) -> list[str]:
        return [json.loads(line)["class"] for line in self.run_command([*command, "--json"]).stdout.splitlines()]

    def test_init_leaves_the_encoding_to_each_board(self) -> None:
        self.save("log.csv", HEADER + lines(0, 400), "cp1252")
        done = self.signet("init", "log.csv", "--label", "Gerät", "--encoding", "windows-1252")
        self.assertNotIn("encoding", done.stdout)
        self.assertRegex(done.stderr, r"signet set BOARD data\.encoding windows-1252")
        self.write("job.toml", done.stdout)
        self.assertRegex(self.signet("simulate", "job.toml", "--data", "log.csv", code=4).stderr, REMEDIES)
        self.train("cp1252", "--encoding", "windows-1252")
        predict = ("signet", "predict", "model.safetensors", "new.csv")
        for encoding, options in ("cp1252", "--encoding windows-1252"), ("utf-16", ""), ("utf-8", ""):
            self.save("new.csv", HEADER + lines(400, 2), encoding)
            self.assertEqual(self.classes(*predict, *options.split()), ["kühl", "heiß"], encoding)

    def test_each_reading_of_a_simulation_has_its_encoding(self) -> None:
        (self.folder / "boards").mkdir()
        for name, first in ("boards/a.csv", 0), ("boards/b.csv", 400), ("test.csv", 800):
            self.save(name, HEADER + lines(first, 400), "cp850")
        for task, test in ("--label Gerät", "--test test.csv"), ("--anomalies", ""), ("--forecast Wärme --ahead 1", ""):
            self.write("job.toml", self.signet("init", "boards", *task.split(), "--encoding", "cp850").stdout)
            self.simulate("--boards", "boards", *test.split(), "--rounds", "20", "--plot", "a.svg",
                          "--encoding", "cp850")

    def test_the_encoding_of_a_job_reaches_its_model(self) -> None:
        self.train_with_key()
        predict = ("signet", "predict", "model.safetensors", "new.csv")
        for encoding, options in ("cp1252", ""), ("utf-16", ""), ("utf-8", "--encoding utf-8"):
            self.save("new.csv", HEADER + lines(400, 2), encoding)
            self.assertEqual(self.classes(*predict, *options.split()), ["kühl", "heiß"], encoding)

    def test_a_model_without_the_key_reads_its_log_with_an_override(self) -> None:
        self.train("utf-8")
        self.save("new.csv", HEADER + lines(400, 2), "cp850")
        files = ("model.safetensors", "new.csv")
        self.assertRegex(self.signet("predict", *files, code=4).stderr,
                         r"new.csv:1: the column name 'W\?rme' is not valid UTF-8" + REMEDIES)
        self.write("agent.toml", 'data.encoding = "cp850"\n')
        self.write("other.toml", 'data.encoding = "koi8-r"\n')
        for options in ["--encoding=cp850"], ["--config=agent.toml"], ["--config=other.toml", "--encoding=cp850"]:
            self.assertEqual(self.classes(AGENT, "predict", *files, *options), ["kühl", "heiß"], options)
        result = self.signet("evaluate", *files, "--encoding", "cp850", "--json", "--plot", "result.svg")
        self.assertEqual(json.loads(result.stdout)["accuracy"], 1)

    def test_a_followed_log_is_converted_once(self) -> None:
        self.train_with_key()
        for encoding, options in ("cp1252", ""), ("utf-16-be", "--encoding utf-16be"):
            self.save("new.csv", HEADER + lines(400, 2), encoding)
            service = Service(self, "model.safetensors", "new.csv", *options.split())
            with open(self.folder / "new.csv", "ab") as log:
                log.write(lines(402, 2).encode(encoding))
            service.wait_for_answers(2)
            self.assertEqual([answer["class"] for answer in service.answers()], ["kühl", "heiß"])
            service.stop()

    def test_label_reads_the_log_in_its_encoding_and_writes_utf_8(self) -> None:
        self.save("log.csv", HEADER + lines(0, 400), "cp1252")
        self.write("agent.toml", 'data = {path = "log.csv", encoding = "windows-1252"}\n')
        label = [AGENT, "label", "--config", "agent.toml"]
        self.run_command([*label, "2026-03-01 01:00", "2026-03-01 01:30", "Störung"])
        self.assertIn(",Störung\n".encode(), (self.folder / "log.labels").read_bytes())
        self.assertRegex(self.run_command(label).stdout, r"Störung +30\n")

    def test_init_puts_no_invalid_text_into_a_job(self) -> None:
        rows = lines(0, 400).replace(" °C", "")
        for header, problem in (HEADER, r"1: the column name 'W\?rme'"), ("t,x,y\n", r"2: column 'y': 'k\?hl'"):
            self.save("log.csv", header + rows, "cp1252")
            done = self.signet("init", "log.csv", "--label", header[:-1].split(",")[2], code=4)
            self.assertRegex(done.stderr, f"log.csv:{problem} is not valid UTF-8{REMEDIES}")
            self.assertEqual(done.stdout, "")
        self.signet("init", "log.csv", "--anomalies", "--ignore", "y")

    def test_an_unknown_encoding_is_refused_where_it_is_named(self) -> None:
        self.train("utf-8")
        for command in (["init", "log.csv"], ["simulate", "job.toml"], ["predict", "model.safetensors"],
                        ["evaluate", "model.safetensors", "-"], ["export", "model.safetensors", "--to", "a.onnx"]):
            self.assertIn("--encoding: is 'ansi-9'; allowed: a name that `iconv -l` lists",
                          self.signet(*command, "--encoding", "ansi-9", code=2).stderr)
        self.write("job.toml", (self.folder / "job.toml").read_text().replace("[data]", '[data]\nencoding = "ansi-9"'))
        self.write("agent.toml", 'data.encoding = "ansi-9"\n')
        for command in ["signet", "simulate", "job.toml"], [AGENT, "label", "--config", "agent.toml"]:
            self.assertRegex(self.run_command(command, code=3).stderr, r"data\.encoding: .*ansi-9.*`iconv -l`")


if __name__ == "__main__":
    main()
