"""links_test.py CLI AGENT COORDINATOR (their folders): boards behind tunnels, revoked boards, and a late address."""

import json
import socket
import subprocess
import sys
import urllib.request
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from own_network import OwnNetwork, main  # noqa: E402
from proxy import Proxy  # noqa: E402

LAPTOP = "10.7.0.2"


class Links(OwnNetwork):
    def join(self, address: str, name: str = "shed") -> None:
        token = self.output("signet", "token", "--name", name, "--address", address).strip()
        subprocess.check_call(["signet-agent", "join", token, "--data", "rows.csv", "--config", "agent.toml",
                               "--no-start"], cwd=self.folder)

    def connected(self) -> list[str]:
        boards = json.loads(self.output("signet", "models", "--json"))["boards"]
        return [board["name"] for board in boards if board["connected"]]

    def doctor(self) -> str:
        return subprocess.run(["signet-agent", "doctor", "--config", "agent.toml"], cwd=self.folder, text=True,
                              stdout=subprocess.PIPE).stdout

    def tunnel(self, delay_s: float) -> str:
        proxy = Proxy(7300, delay_s, is_tunnel=True)
        self.addCleanup(proxy.close)
        return proxy.address

    def test_join_and_doctor_wait_for_a_slow_link(self) -> None:
        self.serve_at([LAPTOP])
        self.join(self.tunnel(1.5))
        found = self.doctor()
        self.assertIn("accepts this board's key", found)
        self.assertIn("far: the coordinator needs", found)

    def test_a_board_remembers_whether_its_loopback_address_is_a_tunnel(self) -> None:
        for address, verdict in (self.tunnel(0.06), "far: the coordinator needs"), ("tcp://127.0.0.1:7300", "near: "):
            for name in "agent.toml", "agent.key", "agent.address":
                (self.folder / name).unlink(missing_ok=True)
            coordinator = self.serve_at([LAPTOP])
            self.join(address, verdict[:3])
            agent = self.start("signet-agent", "serve", "--config", "agent.toml")
            self.wait_for((self.folder / "agent.address").exists, "the board does not save its route")
            for process in agent, coordinator:
                process.terminate()
                process.wait()
            self.assertIn(verdict, self.doctor())

    def test_a_revoked_far_board_stays_and_returns_at_once_after_a_new_join(self) -> None:
        self.serve_at([LAPTOP])
        address = self.tunnel(0.06)
        self.join(address)
        agent = self.start("signet-agent", "serve", "--config", "agent.toml")
        self.wait_for(lambda: self.connected() == ["shed"], "the board does not connect")
        self.output("signet", "revoke", "shed")
        self.wait_for(lambda: "attempt to join a run failed" in self.doctor(), "the agent does not notice it")
        self.join(address, "barn")
        self.wait_for(lambda: self.connected() == ["barn"], "the running agent does not use its new key")
        self.assertIsNone(agent.poll())

    def test_the_coordinator_asks_for_segments_that_fit_into_1280_bytes(self) -> None:
        self.serve_at([LAPTOP])
        with socket.create_connection((LAPTOP, 7300)) as connection:
            self.assertLessEqual(connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG), 1200)

    def test_the_page_appears_with_its_address(self) -> None:
        def late_links() -> list[str]:
            answer = subprocess.run(["signet", "page", "--json"], cwd=self.folder, capture_output=True)
            return [link for link in json.loads(answer.stdout or "{}").get("links", []) if "10.9.0.2" in link]

        for host in "10.9.0.2", "0.0.0.0":
            coordinator = self.serve_at([LAPTOP], f"http://{host}:7380")
            self.assertEqual(late_links(), [])
            self.output("ip", "address", "add", "10.9.0.2/24", "dev", "radio")
            self.wait_for(lambda: bool(late_links()), "the page has no link with the new address")
            browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
            with browser.open(late_links()[0]) as page:
                self.assertIn(b"<html", page.read())
            coordinator.terminate()
            coordinator.wait()


if __name__ == "__main__":
    main()
