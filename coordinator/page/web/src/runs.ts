// The list of runs, and the comparison of those that are selected.
import { askComparison, askRuns, hasWorstBoard, leadsWithAdapted, scoreInUse, scoreOf, trafficOf, type BoardResult, type ClassResult, type Run, type RunResult } from "./data.js";
import { byId, downloadLink, join, make, runLink, setText, table, tableRow, update } from "./dom.js";
import { bytes, count, date, falseAlarmCount, figure, fileName, measured, percent, recallText, result, runState, time, wrongOf } from "./words.js";

const listed = 6;
const longText = 50;
/** The number of runs that are fetched in a refresh, on average. */
const runsPerRefresh = 20;
const verdicts: Record<string, string> = { hardly_better: "hardly better than the trivial answer", no_better: "no better than the trivial answer" };
const list = byId("run-list");
const more = byId("more-runs");
const comparison = byId("comparison");
const jump = byId("to-comparison");
let listsAll = false;
let runs: RunResult[] = [];
let fetchedAfter = "";
let skipped = 0;

/** The address has them, as in "#runs/1/2", so that they outlast a reload. */
function selectedIds(): string[] {
  const parts = location.hash.startsWith("#runs/") ? location.hash.split("/") : [];
  return runs.map(({ id }) => id).filter((id) => parts.includes(encodeURIComponent(id)));
}

function isAdapted(result: RunResult | BoardResult): boolean {
  return result.adapted_accuracy !== null || result.adapted_loss !== null;
}

function boardResult(board: BoardResult, run: RunResult): string {
  const adapted = measured(scoreOf(board, "adapted_"), run.targets, wrongOf(run));
  return result(board, run.targets, wrongOf(run)) + (adapted === null ? "" : ` shared, ${figure(adapted, run.targets)} adapted`);
}

function boardVotes({ name, votes, mismatch }: BoardResult): [string, string][] {
  return votes === null ? [] : [[name, count(votes, "vote") + (mismatch === null ? "" : `, ${percent(1 - mismatch)} agree`)]];
}

function runResult(run: RunResult): string {
  if (run.is_untested) return "untested";
  if (falseAlarmCount(run) !== "") return `false alarms ${falseAlarmCount(run)}${recallText(run)}`;
  return result(scoreInUse(run), run.targets, wrongOf(run)) + (leadsWithAdapted(run) ? ", adapted" : "") + recallText(run);
}

/** As class_text() of `signet runs`. */
function classResult({ name, accuracy }: ClassResult, run: RunResult): string {
  if (!run.is_of_faults || accuracy === null) return percent(accuracy, 1);
  return name === run.normal_class ? result({ accuracy, loss: null, mean_error: null }, [], "false alarms") : `recall ${percent(accuracy, 1)}`;
}

function row(run: RunResult, isSelected: boolean): HTMLElement {
  const box = make("input") as HTMLInputElement;
  box.type = "checkbox";
  box.value = run.id;
  box.defaultChecked = isSelected;
  const [mood, state] = runState(run);
  const about = [run.withheld, run.declined_by.length === 0 ? "" : `by ${run.declined_by.join(", ")}`, mood === "bad" ? run.ended : count(run.round, "round") + (run.continued === "" ? "" : ` after run ${run.continued}`), date(run.time)];
  if (!run.is_of_faults && (run.trivial_accuracy !== null || run.trivial_loss !== null)) about.push(`${verdicts[run.verdict] ?? "trivial answer"}: ${result(scoreOf(run, "trivial_"), run.targets)}`);
  if (hasWorstBoard(run)) about.push(`worst board ${run.worst_board}: ${result(scoreOf(run, "worst_"), run.targets, wrongOf(run))}${isAdapted(run) ? " (shared model)" : ""}`);
  if (run.result_model !== "") about.push(`result of ${fileName(run.result_model)}${run.is_of_network ? ", network alone" : ""}`);
  const name = run.id.startsWith(run.job) ? run.id : `${run.id}: ${run.job}`;
  box.ariaLabel = name;
  const remark = join("span", "remark", make("span", mood, state), ...about.filter((part) => part !== "").map((part) => ` · ${part}`));
  return join("li", "", join("label", "", box), runLink(run.id, name, "name"), make("span", "result", runResult(run)), remark);
}

function draw(): void {
  const selected = selectedIds();
  const shown = [...runs].reverse().filter(({ id }, i) => listsAll || i < listed || selected.includes(id));
  update(list, shown.map((run) => row(run, selected.includes(run.id))));
  more.hidden = runs.length <= listed;
  setText(more, listsAll ? "Show fewer" : `Show all ${String(runs.length)}`);
}

/** On a phone, long texts stand below each other, each with the name of its run. */
function textRow(label: string, ids: string[], texts: string[]): HTMLElement {
  const row = tableRow(label, texts.map((text, i) => {
    const cell = make("td", "", text);
    cell.dataset["run"] = ids[i];
    return cell;
  }));
  row.classList.toggle("long", texts.some((text) => text.length > longText));
  return row;
}

/** A heading, and a row for each label that any of the runs has a figure for. */
function group(title: string, ids: string[], cells: Map<string, string>[]): HTMLElement[] {
  const labels = new Set(cells.flatMap((one) => [...one.keys()].filter((label) => cells.some((other) => (other.get(label) ?? "–") !== "–"))));
  const heading = tableRow(title, ids.map((id) => `Run ${id}`));
  heading.className = "group";
  return labels.size === 0 ? [] : [heading, ...[...labels].map((label) => textRow(label, ids, cells.map((one) => one.get(label) ?? "–")))];
}

async function compare(): Promise<void> {
  const ids = selectedIds();
  const { runs: chosen, differing_keys: keys } = ids.length === 0 ? { runs: [], differing_keys: [] } : await askComparison(ids);
  if (ids.join("/") !== selectedIds().join("/")) return;
  const found = chosen.map(({ id }) => id);
  const line = (label: string, cell: (run: RunResult) => string | HTMLElement) => tableRow(label, chosen.map(cell));
  const rows = [
    line("Job", (run) => run.job),
    line("State", (run) => make("td", ...runState(run))),
    ...(chosen.some((run) => run.withheld !== "") ? [textRow("Why it was withheld", found, chosen.map((run) => (run.withheld === "" ? "–" : run.withheld)))] : []),
    line("Result", (run) => runResult(run)),
    ...(chosen.every((run) => run.is_of_faults) ? [] : [line("Trivial answer", (run) => (run.is_of_faults ? "–" : result(scoreOf(run, "trivial_"), run.targets)))]),
    line("Rounds", (run) => run.round.toLocaleString("en")),
    line("Training time", (run) => time(run.training_s)),
    line("Traffic of a board", (run) => bytes(trafficOf(run))),
    line("Voting rule", (run) => (run.rule === "" ? "–" : run.rule)),
    line("Model", (run) => join("td", "", run.model === "" ? "–" : downloadLink(run.id))),
    ...group("Keys that differ", found, chosen.map((_, i) => new Map(keys.map(({ key, values }) => [key, values[i] ?? "–"])))),
    ...group("By board", found, chosen.map((run) => new Map(run.boards?.map((one) => [one.name, boardResult(one, run)])))),
    ...group(`By class${chosen.some(isAdapted) ? " (shared model)" : ""}`, found, chosen.map((run) => new Map(run.classes?.map((one) => [one.name, classResult(one, run)])))),
    ...group("Votes", found, chosen.map((run) => new Map(run.boards?.flatMap(boardVotes)))),
  ];
  byId("comparison-section").hidden = jump.hidden = chosen.length === 0;
  setText(jump, chosen.length === 1 ? "Show the selected run ↓" : `Compare ${count(chosen.length, "run")} ↓`);
  comparison.style.setProperty("--runs", String(chosen.length));
  update(comparison, [table(["", ...found.map((id) => `Run ${id}`)], rows)]);
}

/** All runs, the oldest first. Throws NoAnswer. A long list is fetched less often, unless a run has begun or ended. */
export async function allRuns({ runs: known, status }: Run): Promise<RunResult[]> {
  const news = [known, status.id, status.state].join("/");
  if (news !== fetchedAfter || ++skipped * runsPerRefresh >= known) [runs, fetchedAfter, skipped] = [await askRuns(), news, 0];
  return runs;
}

/** Throws NoAnswer. */
export async function refreshRuns(run: Run): Promise<void> {
  await allRuns(run);
  draw();
  await compare();
}

list.addEventListener("input", () => {
  const ids = [...list.querySelectorAll<HTMLInputElement>(":checked")].map(({ value }) => encodeURIComponent(value));
  history.replaceState(null, "", ["#runs", ...ids.reverse()].join("/"));
});
jump.addEventListener("click", () => {
  byId("comparison-section").scrollIntoView();
  comparison.focus({ preventScroll: true });
});
more.addEventListener("click", () => {
  listsAll = !listsAll;
  draw();
});
