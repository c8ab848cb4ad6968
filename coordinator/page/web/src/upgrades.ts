// The boards' versions, and the progress of an upgrade.
import type { Run, Upgrades } from "./data.js";
import { byId, child, command, join, make, prose, setText, table, tableRow, update } from "./dom.js";
import { capital, count, signet, type RunMood } from "./words.js";

const moods: Record<string, RunMood> = { failed: "bad", installing: "busy", fetching: "busy", waiting: "wait", done: "good" };
let wasBusy = false;

export function showUpgrades(run: Run, { boards, matching, coordinator }: Upgrades): void {
  const section = byId("upgrades") as HTMLDetailsElement;
  section.hidden = matching === 0;
  // Only when an upgrade begins, because the reader may open and close it, too.
  const isBusy = boards.some(({ target }) => target !== "");
  if (isBusy && !wasBusy) section.open = true;
  wasBusy = isBusy;
  setText(child(section, "summary"), isBusy ? "Upgrade of the boards" : "Versions of the boards");
  const rows = boards.map(({ name, version, target, state, text }) =>
    tableRow(make("bdi", "", name), [(version === "" ? "unknown" : version) + (target === "" ? "" : ` → ${target}`), join("td", moods[state] ?? "", ...prose(capital(text)))]));
  update(child(section, ".table"), [table(["Board", "Version", "State"], rows)]);
  const rest = matching > boards.length ? `The list lacks ${count(matching - boards.length, "further board")}. ` : "";
  update(child(section, ".note"), [join("span", "", `${rest}The coordinator has ${coordinator}. Upgrade the boards with `, command(signet(run, "upgrade FOLDER")))]);
}
