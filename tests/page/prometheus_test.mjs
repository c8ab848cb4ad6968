// A real Prometheus reads the metrics of a real run, and answers every query of the dashboard.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Fleet, freePorts, soon } from "./fleet.mjs";

const monitoring = join(import.meta.dirname ?? new URL(".", import.meta.url).pathname, "../../coordinator/deploy/monitoring");

function promtool(args, input = "") {
  const ran = spawnSync("promtool", args, { input, encoding: "utf8" });
  assert.equal(ran.status, 0, ran.stdout + ran.stderr);
}

/** The queries of a dashboard as they are sent when everything is chosen. */
function queries() {
  const { panels } = JSON.parse(readFileSync(join(monitoring, "signet-dashboard.json"), "utf8"));
  return panels.flatMap((panel) => panel.targets.map((target) => target.expr.replace(/\$(job|instance)/g, ".*")));
}

test("Prometheus reads the metrics, the alerts and the dashboard's queries", async () => {
  const fleet = new Fleet(2);
  try {
    await fleet.startCoordinator();
    for (const board of [0, 1]) fleet.startBoard(board);
    await soon("rounds", async () => (await fleet.run())?.status.round > 60);

    const answer = await fetch(`${fleet.address}/metrics`);
    assert.equal(answer.headers.get("content-type"), "text/plain; version=0.0.4");
    promtool(["check", "metrics"], await answer.text());

    const port = await freePorts();
    const at = `127.0.0.1:${port}`;
    writeFileSync(join(fleet.folder, "prometheus.yml"), `global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: ["${monitoring}/signet-alerts.yml"]
scrape_configs: [{ job_name: signet, static_configs: [{ targets: ["127.0.0.1:${fleet.pagePort}"] }] }]
`);
    promtool(["check", "config", join(fleet.folder, "prometheus.yml")]);
    fleet.start("prometheus", ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", `--web.listen-address=${at}`], "prometheus.log");
    const ask = async (path) => {
      try {
        return (await (await fetch(`http://${at}/api/v1/${path}`)).json()).data;
      } catch {
        return null;
      }
    };
    const value = async (query) => (await ask(`query?query=${encodeURIComponent(query)}`))?.result ?? [];

    await soon("a scrape", async () => (await value('up{job="signet"}'))[0]?.value[1] === "1");
    await soon("two scrapes", async () => (await value("rate(signet_rounds_total[5m])"))[0]?.value[1] > 0);
    const targets = await ask("targets");
    assert.equal(targets.activeTargets[0].lastError, "");
    // These have values only when something is wrong.
    const quiet = ["signet_board_up", "signet_refused_messages_total"];
    for (const query of queries()) {
      const result = await ask(`query?query=${encodeURIComponent(query)}`);
      assert.ok(result, `${query}: no answer`);
      if (!quiet.some((name) => query.includes(name))) assert.ok(result.result.length > 0, `${query}: no values`);
    }
    const rules = await ask("rules");
    for (const rule of rules.groups[0].rules) assert.notEqual(rule.health, "err", rule.lastError);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});
