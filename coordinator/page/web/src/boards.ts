import { scoreOf, type Board, type Mood, type Strip } from "./data.js";
import { boardAddress, byId, join, link, make, setText, setWord, showFacts, table, tableRow, update } from "./dom.js";
import type { BoardResult } from "./board_results.js";
import { count, figure, measured, number, percent, result, time, type Wrong } from "./words.js";

/** So many boards are listed at first; more than this also have a map. */
const listed = 12;
/** They tell states apart without colours. */
const signs: Record<Mood, string> = { good: "●\u00a0", wait: "▲\u00a0", bad: "✕\u00a0", off: "" };

const list = byId("boards");
const map = byId("map");
const more = byId("more");
const find = byId("find") as HTMLInputElement;
/** The view of a board is that of the current run, so an earlier run has no links to it. */
let hasLinks = true;
let listsAll = false;
let shown: BoardResult[] = [];

/** A board that works is only green if its result is good, too. */
function stateMood({ state, mood }: BoardResult): string {
  return state.mood === "good" ? mood : state.mood;
}

function stateText({ state }: BoardResult): string {
  return signs[state.mood] + state.text;
}

function votesCell({ votes, agreement }: BoardResult): HTMLElement {
  return join("td", "figure", votes.toLocaleString("en"), make("span", "agrees note", agreement === null ? "" : `${percent(agreement)} agree`));
}

/** A column is left out if no board has a figure for it. A board's remarks have a row of their own. */
function boardTable(boards: BoardResult[]): HTMLElement {
  const measure = shown.map((board) => measured(board, board.targets, board.wrong)).find((score) => score !== null)?.name;
  const hasVotes = shown.some(({ votes }) => votes > 0);
  const rows = boards.flatMap((board) => {
    const score = measured(board, board.targets, board.wrong);
    const cells = [make("td", stateMood(board), stateText(board))];
    if (measure !== undefined) cells.push(make("td", board.isPoor ? "figure wait" : "figure", score === null ? "–" : figure(score)));
    if (hasVotes) cells.push(votesCell(board));
    const row = tableRow(hasLinks ? link(boardAddress(board.name), board.name, "name") : make("span", "name", board.name), cells);
    return board.remarks.length === 0 ? [row] : [row, join("tr", "", Object.assign(make("td", "remark", board.remarks.join("; ")), { colSpan: cells.length + 1 }))];
  });
  return table(["board", "state", ...(measure === undefined ? [] : [measure]), ...(hasVotes ? ["votes"] : [])], rows);
}

function cell({ name, state, mood }: BoardResult): HTMLElement {
  // The list and the search are for the keyboard.
  return Object.assign(hasLinks ? link(boardAddress(name), "", mood) : make("a", mood), { title: `${name}: ${state.text}`, tabIndex: -1 });
}

function draw(): void {
  const wanted = find.value.trim().toLowerCase();
  const matching = shown.filter(({ name }) => name.toLowerCase().includes(wanted));
  const visible = listsAll ? matching : matching.slice(0, listed);
  update(list, [boardTable(visible)]);
  list.hidden = visible.length === 0;

  const many = shown.length > listed;
  find.hidden = !many;
  map.hidden = !many;
  if (many) update(map, [...shown].sort((a, b) => (a.name < b.name ? -1 : 1)).map(cell));
  more.hidden = matching.length <= listed;
  setText(more, listsAll ? "Show fewer" : `Show all ${matching.length.toLocaleString("en")}`);
}

find.addEventListener("input", draw);
more.addEventListener("click", () => {
  listsAll = !listsAll;
  draw();
});

export function showBoards(boards: BoardResult[], isCurrent: boolean): void {
  hasLinks = isCurrent;
  shown = boards;
  draw();
}

/** "voting: 998, not connected: 2": how many boards there are of each state. */
export function summary(boards: BoardResult[]): string {
  const counts = new Map<string, number>();
  for (const { state: { text } } of boards) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].map(([text, n]) => `${text}: ${n.toLocaleString("en")}`).join(", ");
}

function drawStrip(strip: Strip | null): void {
  const box = byId("strip");
  const text = byId("strip-text");
  byId("strip-section").hidden = strip === null;
  if (strip === null) return;
  const sum = (counts: number[]) => counts.reduce((all, n) => all + n, 0);
  box.replaceChildren(...strip.rounds.map((rounds, i) => {
    const counts = [strip.votes[i] ?? 0, strip.abstentions[i] ?? 0, strip.late[i] ?? 0];
    return join("div", "", ...counts.map((n, kind) => {
      const part = make("i", ["good", "wait", "bad"][kind]);
      part.style.height = `${String((100 * n) / Math.max(1, rounds, sum(counts)))}%`;
      return part;
    }));
  }));
  const rounds = sum(strip.rounds);
  const answers = `${count(sum(strip.votes), "vote")}, ${count(sum(strip.abstentions), "pause")}, ${count(sum(strip.late), "late vote")} in ${count(rounds, "round")}`;
  setText(text, `Each column is ${time(strip.every_s)}; votes are green, pauses yellow and late votes red. Gaps mean no answer.`);
  box.setAttribute("role", "img");
  box.setAttribute("aria-label", answers);
}

function facts(agent: Board["agent"], targets: string[], wrong: Wrong): [string, string][] {
  const data: [string, string][] = agent.samples === 0 ? [] : [["Its data", count(agent.samples, "sample")]];
  if (agent.adapted_loss !== null) data.unshift(["Adapted", result(scoreOf(agent, "adapted_"), targets, wrong)]);
  if (agent.holdout_samples > 0) data.unshift([agent.adapted_loss === null ? "Result" : "Shared model", `${result(scoreOf(agent, "holdout_"), targets, wrong)} on ${count(agent.holdout_samples, "held-out sample")}`]);
  if (agent.votes + agent.abstentions + agent.late > 0) data.push(["Answers", `${count(agent.votes, "vote")}, ${count(agent.abstentions, "pause")}, ${count(agent.late, "late vote")}`]);
  if (agent.mismatch !== null) data.push(["Agreement", `${percent(1 - agent.mismatch, 1)} of its signs in its last rounds matched the result`]);
  if (["idle", "absent"].includes(agent.state)) return data;
  const refused = Object.entries(agent.refused).map(([reason, n]) => `${String(n)} × ${reason}`).join(", ");
  const all: [string, string][] = [
    ["Last seen", agent.heard_s === null ? "not since the coordinator started" : `${time(agent.heard_s)} ago`],
    ["Temperature", agent.heat_c === null ? "no sensor" : `${number(agent.heat_c)} °C`],
    ["CPU load", percent(agent.load)],
    ["Response time", agent.response_s === null ? "–" : `${number(1000 * agent.response_s)} ms`],
    ["Signs that are wrong", agent.wrong_signs === null ? "not known" : `${percent(agent.wrong_signs)} (estimated)`],
    ["Weight of its votes", String(agent.weight)],
    ["Last pause", agent.last_abstention === "" ? "none" : agent.last_abstention],
    ["Messages refused", refused === "" ? "none" : refused],
    ["Replica replaced", agent.resyncs === 0 ? "never" : count(agent.resyncs, "time")],
  ];
  return [...data, ...all];
}

/** A board's part in the current run, which `run` names. `details` are null if the coordinator has not answered. */
export function showBoard(run: string, board: BoardResult | undefined, details: Board | null): void {
  setText(byId("board-run"), board === undefined ? "" : run);
  setWord(byId("board-state"), board === undefined ? "" : stateMood(board), board === undefined ? "" : stateText(board));
  setText(byId("board-remark"), board?.remarks.join("; ") ?? "");
  drawStrip(details?.strip ?? null);
  const known: [string, string][] = board === undefined || board.loss === null ? [] : [["Result", result(board, board.targets, board.wrong)]];
  showFacts(byId("board-facts"), details === null ? known : facts(details.agent, board?.targets ?? [], board?.wrong ?? ""));
}
