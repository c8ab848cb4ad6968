"""An anomaly job calls no row normal while a sensor is dead, but answers during its usual pauses."""

import json
import random
import struct
from collections.abc import Callable
from datetime import datetime, timedelta

from service import Service
from workbench import Workbench, main

HEADER = "time,bar,flow,amps\n"
DAY = 96  # rows


def at_night(row: int) -> bool:
    return row % DAY >= 64


class DeadSensors(Workbench):
    def lines(self, rows: range, silent: Callable[[int], bool], jams: range = range(0)) -> str:
        draw = random.Random(rows.start)
        return "".join(f"{datetime(2025, 6, 2) + timedelta(minutes=15 * row)},"
                       f"{'' if silent(row) else round(draw.gauss(6, 0.1), 2)},{draw.gauss(40, 1):.1f},"
                       f"{draw.gauss(19 if row in jams else 9, 0.2):.2f}\n" for row in rows)

    def train(self, silent: Callable[[int], bool], seed: int = 1) -> None:
        self.write("boards/a.csv", HEADER + self.lines(range(12 * DAY), silent))
        self.write("job.toml", self.signet("init", "boards", "--boards", "--anomalies").stdout)
        self.simulate("--boards", "boards", "--rounds", "100", "--seed", str(seed), "--export", "m.safetensors")

    def verdicts(self, *options: str, model: str = "m.a.safetensors") -> dict[int, str]:
        """By the row of new.csv."""
        return {int(answer["line"]) - 2: answer["anomaly"] for answer in self.predict(model, "new.csv", *options)}

    def write_later(self, silent: Callable[[int], bool], jams: range = range(0)) -> None:
        """Four days, whose rows are counted from 0."""
        first = 14 * DAY
        self.write("new.csv", HEADER + self.lines(range(first, first + 4 * DAY), lambda row: silent(row - first),
                                                  range(first + jams.start, first + jams.stop)))

    def test_a_death_is_no_habit_and_hides_no_other_fault(self) -> None:
        for seed, death in enumerate((12 * DAY, 5 * DAY, DAY)):
            self.train(lambda row: row >= death, seed)
            self.write_later(lambda row: 100 <= row < 370, jams=range(200, 220))
            verdicts = self.verdicts()
            self.assertLessEqual({*range(109), *range(370, 384)}, set(verdicts))
            self.assertNotIn("0", [verdicts.get(row) for row in range(109, 370)])
            self.assertEqual({verdicts.get(row) for row in range(200, 220)}, {"1"})

    def test_a_nightly_pause_is_no_death(self) -> None:
        self.train(at_night)
        self.write_later(lambda row: at_night(row) or row >= 2 * DAY + 64)
        for options in (), ("--normal", "boards/a.csv"):
            verdicts = self.verdicts(*options)
            self.assertLessEqual(set(range(2 * DAY + 64 + 48)), set(verdicts))
            self.assertNotIn("0", [verdicts.get(row) for row in range(2 * DAY + 64 + 48, 4 * DAY)])

    def test_the_last_row_is_not_replaced_by_an_older_one(self) -> None:
        self.train(lambda row: False)
        self.write_later(lambda row: row >= 100)
        done = self.signet("predict", "m.a.safetensors", "new.csv", "--last", "--json")
        self.assertEqual(done.stdout, "")
        self.assertIn("the newest rows have no prediction, because column 'bar' has no values", done.stderr)
        self.write_later(lambda row: row >= 100, jams=range(380, 384))
        self.assertEqual(self.verdicts("--last"), {383: "1"})

    def test_a_model_of_an_earlier_release_gives_the_same_answers_and_the_withheld_ones(self) -> None:
        self.train(lambda row: False)
        file = (self.folder / "m.a.safetensors").read_bytes()
        end = 8 + struct.unpack("<Q", file[:8])[0]
        header = json.loads(file[8:end])
        del header["__metadata__"]["usual_gaps"]
        text = json.dumps(header).encode()
        (self.folder / "old.safetensors").write_bytes(struct.pack("<Q", len(text)) + text + file[end:])
        self.signet("export", "old.safetensors", "--to", "exported.safetensors")
        self.write_later(lambda row: 100 <= row < 370, jams=range(200, 220))
        old, new = self.predict("old.safetensors", "new.csv"), self.predict("m.a.safetensors", "new.csv")
        self.assertEqual(len(old), 4 * DAY)
        self.assertEqual(self.predict("exported.safetensors", "new.csv"), old)
        self.assertEqual(new, [one for one in old if one["anomaly"] == "1" or not 109 <= int(one["line"]) - 2 < 370])

    def test_a_service_knows_of_a_death_before_its_start(self) -> None:
        self.train(at_night)
        self.write_later(lambda row: row >= 100)
        service = Service(self, "m.a.safetensors", "new.csv")
        with open(self.folder / "new.csv", "a", encoding="utf-8") as log:
            log.write(self.lines(range(18 * DAY, 18 * DAY + 8), lambda row: row < 18 * DAY + 5))
        service.wait_for_words("column 'bar' has had no value for 49 rows or more")
        service.wait_for_answers(3)
        self.assertEqual([answer["line"] for answer in service.answers()], [391, 392, 393])


if __name__ == "__main__":
    main()
