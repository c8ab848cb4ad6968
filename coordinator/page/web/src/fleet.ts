// The boards of the fleet with their models. The coordinator ranks them, and only sends those that are listed.
import { askFleet, type Fleet, type FleetBoard, type FleetModel, type Problem, type Run } from "./data.js";
import { byId, child, command, downloadLink, link, make, runLink, setText, showAnswer, table, tableRow, update } from "./dom.js";
import { capital, count, date, number, result, signet, time, type Mood } from "./words.js";

const listedAtFirst = 12;
const listedPerClick = 100;
const problemWords: Record<Problem, { mood: Mood; one: string; many: string }> = {
  failed: { mood: "bad", one: "has failed", many: "have failed" },
  absent: { mood: "wait", one: "is not connected", many: "are not connected" },
  no_trainer: { mood: "wait", one: "has no trainer", many: "have no trainer" },
  unfit_data: { mood: "wait", one: "has unfit data", many: "have unfit data" },
  shrunken_log: { mood: "wait", one: "has a shrunken log", many: "have shrunken logs" },
  too_slow: { mood: "wait", one: "is too slow", many: "are too slow" },
  paused: { mood: "wait", one: "paused during the last run", many: "paused during the last run" },
  misses_runs: { mood: "wait", one: "has missed every run for a week", many: "have missed every run for a week" },
  slow_rows: { mood: "wait", one: "has slower rows that are left out", many: "have slower rows that are left out" },
  not_in_last_run: { mood: "wait", one: "was not in the last run", many: "were not in the last run" },
  odd_data: { mood: "wait", one: "has odd data", many: "have odd data" },
  no_new_data: { mood: "wait", one: "has no new data", many: "have no new data" },
  lasting_anomaly: { mood: "wait", one: "has a lasting anomaly", many: "have a lasting anomaly" },
  shared_key: { mood: "wait", one: "shares its key with another board", many: "share their keys with other boards" },
  no_model: { mood: "wait", one: "has no model", many: "have no model" },
  not_arrived: { mood: "wait", one: "has not received its model", many: "have not received their models" },
  declined: { mood: "wait", one: "has declined several models", many: "have declined several models" },
  older_agent: { mood: "wait", one: "has an older agent", many: "have an older agent" },
  inaccurate: { mood: "wait", one: "loses to the trivial answer", many: "lose to the trivial answer" },
};

const find = byId("fleet-find") as HTMLInputElement;
const more = byId("fleet-more");
let listed = listedAtFirst;
let fleet: Fleet | null = null;

function line(className: string, ...parts: (string | HTMLElement)[]): HTMLElement {
  const element = make("p", className);
  element.append(...parts);
  return element;
}

function runOf({ id, listed: isListed }: { id: string; listed: boolean }): HTMLElement {
  return isListed ? runLink(id, `run ${id}`) : make("span", "", `run ${id}`);
}

function inUse(model: FleetModel): HTMLElement {
  const job = make("b", "", model.job === "" ? "" : `${model.job}: `);
  if (model.id === "") return line("", job, ["private", "older_agent"].includes(model.state) ? "model not known" : "no model");
  const about = model.since === null || model.since === 0 ? "" : `, ${time(Math.max(0, Date.now() / 1000 - model.since))} old`;
  const score = result(model, []);
  return line("", job, runOf(model), about, score === "–" ? "" : " · ", make("span", model.problems.includes("inaccurate") ? "bad" : "", score === "–" ? "" : score));
}

function offerLines({ state, offered, reason }: FleetModel): HTMLElement[] {
  switch (state) {
    case "failed": return [line("bad", `Could not take run ${offered}: ${reason}`)];
    case "declined": return [line("note", `Declined run ${offered}: ${reason}`)];
    case "pending": return [line("note", `Run ${offered} is offered`)];
    case "unchecked": return [line("note", "The job's first model, saved during its run without a check")];
    case "private": return [line("note", `Private: it ${offered === "" ? "" : `has received run ${offered}, and `}does not say which model it uses`)];
    case "no_files": return [line("note", capital(reason))];
    default: return [];
  }
}

function liveLines(model: FleetModel): HTMLElement[] {
  if (model.live_error === null) return [];
  const text = `Live error ${number(model.live_error)}, trivial answer ${number(model.live_trivial_error)} (${count(model.live_forecasts, "forecast")})`;
  return [line(model.problems.includes("inaccurate") ? "wait" : "note", text)];
}

/** The facts about a board. The remedies stand once, with the health of its job. */
function boardLines(board: FleetBoard): HTMLElement[] {
  const models = board.models.filter(({ state }) => state !== "other_data");
  const lines = models.flatMap((model) => [inUse(model), ...offerLines(model), ...liveLines(model)]);
  if (models.length === 0) lines.push(line("note", "No model yet"));
  if (board.failure !== "" && board.problems.length > 0) lines.push(line("bad", capital(board.failure)));
  for (const problem of board.problems.filter((one) => !["failed", "absent"].includes(one)))
    lines.push(line(problemWords[problem].mood, `It ${problemWords[problem].one}`));
  if (!board.connected) lines.push(line("note", board.heard === null ? "It has never connected" : `Last contact ${date(board.heard)}`));
  return lines;
}

/** A connected board is only green if it has no problem. */
function connection({ connected, problems: [worst] }: FleetBoard): HTMLElement {
  return make("span", worst === undefined ? (connected ? "good" : "off") : problemWords[worst].mood, connected ? "● connected" : "– not connected");
}

function row(board: FleetBoard): HTMLElement {
  const [item, head] = [make("li"), make("div", "row")];
  head.append(link(`#board/${encodeURIComponent(board.name)}`, board.name, "name"), connection(board));
  item.append(head, ...boardLines(board));
  return item;
}

function showSummary({ status }: Run, { total, connected, problems }: Fleet, isOpen: boolean): void {
  const troubled = problems.reduce((sum, { boards }) => sum + boards, 0);
  const why = problems.map(({ problem, boards }) => `${boards.toLocaleString("en")} ${problemWords[problem][boards === 1 ? "one" : "many"]}`);
  const worst = problems[0]?.problem;
  byId("fleet-summary").hidden = total === 0 || (isOpen && worst === undefined);
  const sick = status.jobs.filter(({ healthy }) => !healthy).length;
  if (worst === undefined && sick > 0) showAnswer("fleet-summary", "wait", `${count(sick, "job")} need${sick === 1 ? "s" : ""} attention`, "No single board has a problem");
  else if (worst === undefined) showAnswer("fleet-summary", "good", "No problems", `${count(connected, "board")} connected`);
  else showAnswer("fleet-summary", problemWords[worst].mood, `${troubled.toLocaleString("en")} of ${count(total, "board")} need${troubled === 1 ? "s" : ""} attention`, why.join(", "));
}

function showModelsInUse({ in_use: models }: Fleet): void {
  const cell = (content: string | HTMLElement) => {
    const element = make("td", "text");
    element.append(content);
    return element;
  };
  const rows = models.map((model) => tableRow(model.job, [cell(runOf(model)), model.boards.toLocaleString("en"), cell(model.listed ? downloadLink(model.id) : "")]));
  byId("in-use").hidden = rows.length === 0;
  update(byId("in-use"), [table(["job", "in use", "boards", ""], rows)]);
}

/** The state and the remedies of each job, and each board whose key is not known; those that need attention first. */
export function showHealth(run: Run): void {
  const { status, earlier } = run;
  const item = (mood: Mood, name: string, text: string, ...remedies: HTMLElement[]) => {
    const element = make("li");
    element.append(make("b", mood, `${mood === "good" ? "✓" : mood === "off" ? "–" : "!"} ${name}: `), text, ...remedies);
    return element;
  };
  const typed = (words: string) => command(words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words);
  // A board's own reason may name a command too.
  const remedy = ({ remedy: text, command: words }: { remedy: string; command: string }) =>
    line("remedy", ...text.split("`").map((part, i) => (i % 2 === 0 ? part : typed(part))), ...(words === "" ? [] : [": ", typed(words)]));
  const jobs = [...status.jobs].sort((a, b) => Number(a.healthy) - Number(b.healthy));
  const items = [
    ...status.unknown_boards.map((board) => item("wait", "Unknown board", `${board} is refused; if it is yours, it needs a new token`)),
    ...jobs.map(({ name, healthy, text, good_run: good, problems }) =>
      item(!healthy ? "wait" : good === "" ? "off" : "good", healthy ? name : `${name} needs attention`, text, ...problems.filter((one) => one.remedy !== "").map(remedy))),
  ];
  byId("health").hidden = earlier || items.length === 0;
  update(byId("health"), items);
}

/** `isOpen`: a run is in progress, so that the summary only appears for problems. `lists`: no other list has the boards. */
export function showFleet(run: Run, visible: boolean, isOpen: boolean, lists: boolean): void {
  byId("fleet").hidden = byId("fleet-summary").hidden = !visible;
  if (fleet === null) byId("fleet-summary").hidden = true;
  if (!visible || fleet === null) return;
  showSummary(run, fleet, isOpen);
  showModelsInUse(fleet);
  update(byId("fleet-list"), lists ? fleet.boards.map(row) : []);
  byId("fleet-list").hidden = !lists || fleet.boards.length === 0;
  byId("fleet-empty").hidden = !lists || fleet.boards.length > 0;
  setText(byId("fleet-empty"), fleet.total === 0 ? "No board has connected yet." : "No board has such a name.");
  find.hidden = !lists || (fleet.total <= listedAtFirst && find.value === "");
  more.hidden = !lists || fleet.matching <= listedAtFirst;
  setText(more, fleet.matching <= listed ? "Show fewer" : `Show more (${(fleet.matching - listed).toLocaleString("en")} left)`);
}

/** Fills the part of a board's view that outlasts the runs. */
export function showBoardModels(run: Run, board: FleetBoard | undefined): void {
  const section = byId("board-models");
  section.hidden = board === undefined;
  if (board === undefined) return;
  const forced = board.models.filter(({ state }) => state === "declined").map(({ offered }) => line("note", `To use run ${offered} anyway: `, command(signet(run, `deploy ${offered} ${board.name} --force`))));
  update(child(section, "div"), [connection(board), line("note", board.software), ...boardLines(board), ...forced]);
}

/** Throws NoAnswer. */
export async function refreshFleet(): Promise<void> {
  const question = () => ({ find: find.value.trim(), count: String(listed) });
  const asked = question();
  const answer = await askFleet(asked);
  if (JSON.stringify(asked) === JSON.stringify(question())) fleet = answer;
}

/** Calls `refresh` when other boards are to be listed. */
export function onFleetSelection(refresh: () => void): void {
  find.addEventListener("input", refresh);
  more.addEventListener("click", () => {
    listed = (fleet?.matching ?? 0) <= listed ? listedAtFirst : listed + listedPerClick;
    refresh();
  });
}
