"""new_address_test.py CLI AGENT COORDINATOR (their folders): a board with a plain token follows its coordinator."""

import json
import sys
import tomllib
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from own_network import OwnNetwork, main  # noqa: E402


class NewAddress(OwnNetwork):
    def is_connected(self) -> bool:
        return [board["state"] for board in json.loads(self.output("signet", "agents", "--json"))["agents"]] == ["idle"]

    def test_a_board_finds_the_new_address_although_other_names_do_not_resolve(self) -> None:
        addresses = [f"10.7.{number}.2" for number in range(7)]
        coordinator = self.serve_at(addresses)
        token = self.output("signet", "token", "--name", "shed").strip()
        self.output("signet-agent", "join", token, "--data", "rows.csv", "--config", "agent.toml", "--no-start")
        hosts = [*addresses[:6], "desk.local", "desk.lab.example"]
        joined = tomllib.loads((self.folder / "agent.toml").read_text())["coordinator"]
        self.assertEqual(joined.split(","), [f"tcp://{host}:7300" for host in hosts])
        self.start("signet-agent", "serve", "--config", "agent.toml", "--coordinator",
                   f"tcp://gone.local:7300,{joined}")
        self.wait_for(self.is_connected, "a name that does not resolve delays the other addresses")
        coordinator.terminate()
        coordinator.wait()
        self.serve_at(["10.8.0.5"])
        self.wait_for(self.is_connected, "the board does not find the new address")


if __name__ == "__main__":
    main()
