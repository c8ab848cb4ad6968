import { scoreOf, type Board, type Strip } from "./data.js";
import { byId, make, setMood, setText, showFacts, update } from "./dom.js";
import type { Standing } from "./standing.js";
import { count, number, percent, result, time } from "./words.js";

/** So many boards are listed at first; more than this also have a map. */
const listed = 12;

const list = byId("boards");
const map = byId("map");
const more = byId("more");
const find = byId("find") as HTMLInputElement;
/** The view of a board is that of the current run, so an earlier run has no links to it. */
let hasLinks = true;
let listsAll = false;
let shown: Standing[] = [];

export function linkTo(name: string): string {
  return `#board/${encodeURIComponent(name)}`;
}

/** The board's result, or its agreement with the majority if no board has a result. */
function meter(board: Standing, hasResults: boolean): HTMLElement {
  const kind = !hasResults ? "agreement" : board.resultMood === "good" ? "result" : board.resultMood;
  const box = make("span", `meter ${kind}`);
  const share = hasResults ? board.accuracy : board.agreement;
  if (share !== null) {
    const bar = make("i");
    bar.style.width = percent(share, 1).replace(" ", "");
    box.append(bar);
  } else if (hasResults && board.loss !== null) {
    box.classList.add("loss");
  }
  if (hasResults && board.loss !== null) box.append(board.mean_error === null ? result(board, board.targets) : `error ${number(board.mean_error, 4)}`);
  else if (share !== null) box.append(`agrees ${percent(share)}`);
  box.title = hasResults ? "Result of the model on its held-out samples" : "Fraction of its signs that match the majority";
  return box;
}

/** A board that works is only green if its result is good, too. */
function stateMood({ state, mood }: Standing): string {
  return state.mood === "good" ? mood : state.mood;
}

function row(board: Standing, hasResults: boolean): HTMLElement {
  const link = make("a") as HTMLAnchorElement;
  if (hasLinks) link.href = linkTo(board.name);
  link.append(make("span", "name", board.name), make("span", stateMood(board), `${board.state.sign} ${board.state.text}`), meter(board, hasResults));
  if (board.remarks.length > 0) link.append(make("span", "remark", board.remarks.join("; ")));
  const item = make("li");
  item.append(link);
  return item;
}

function cell({ name, state, mood }: Standing): HTMLElement {
  const link = make("a", mood) as HTMLAnchorElement;
  if (hasLinks) link.href = linkTo(name);
  link.title = `${name} ${state.text}`;
  // The list and the search are for the keyboard.
  link.tabIndex = -1;
  return link;
}

function draw(): void {
  const wanted = find.value.trim().toLowerCase();
  const matching = shown.filter(({ name }) => name.toLowerCase().includes(wanted));
  const visible = listsAll ? matching : matching.slice(0, listed);
  const hasResults = shown.some(({ loss }) => loss !== null);
  update(list, visible.map((board) => row(board, hasResults)));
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

export function showBoards(boards: Standing[], isCurrent: boolean): void {
  hasLinks = isCurrent;
  shown = boards;
  draw();
}

/** "998 are voting, 2 are silent": how many boards there are of each state. */
export function summary(boards: Standing[]): string {
  const counts = new Map<string, number>();
  for (const { state } of boards) counts.set(state.text, (counts.get(state.text) ?? 0) + 1);
  return [...counts].map(([text, n]) => `${n.toLocaleString("en")} ${n === 1 ? text : plural(text)}`).join(", ");
}

function plural(text: string): string {
  return text.replace(/^is /, "are ").replace(/^has /, "have ");
}

function drawStrip(strip: Strip | null): void {
  const box = byId("strip");
  const text = byId("strip-text");
  byId("strip-section").hidden = strip === null;
  if (strip === null) return;
  box.replaceChildren(
    ...strip.rounds.map((rounds, i) => {
      const bar = make("div");
      const parts: [string, number][] = [["good", strip.votes[i] ?? 0], ["wait", strip.abstentions[i] ?? 0], ["bad", strip.late[i] ?? 0]];
      const sum = parts.reduce((all, [, n]) => all + n, 0);
      for (const [mood, n] of parts) {
        if (n === 0) continue;
        const part = make("i", mood);
        part.style.height = `${String((100 * n) / Math.max(rounds, sum))}%`;
        bar.append(part);
      }
      return bar;
    }),
  );
  const sum = (counts: number[]) => counts.reduce((all, n) => all + n, 0);
  const rounds = sum(strip.rounds);
  const answers = `${count(sum(strip.votes), "vote")}, ${count(sum(strip.abstentions), "pause")}, ${count(sum(strip.late), "late vote")} in ${count(rounds, "round")}`;
  setText(text, `${answers}. Each column is ${time(strip.every_s)}; votes are green, pauses yellow and late votes red. Gaps mean no answer.`);
  box.setAttribute("role", "img");
  box.setAttribute("aria-label", answers);
}

function facts(agent: Board["agent"], targets: string[]): [string, string][] {
  const data: [string, string][] = agent.samples === 0 ? [] : [["Its data", count(agent.samples, "sample")]];
  if (agent.adapted_loss !== null) data.unshift(["Adapted", result(scoreOf(agent, "adapted_"), targets)]);
  if (agent.holdout_samples > 0) data.unshift(["Result", `${result(scoreOf(agent, "holdout_"), targets)} on ${count(agent.holdout_samples, "held-out sample")}`]);
  if (["idle", "absent"].includes(agent.state)) return data;
  const refused = Object.entries(agent.refused).map(([reason, n]) => `${String(n)} × ${reason}`).join(", ");
  const all: [string, string][] = [
    ["Last seen", agent.heard_s === null ? "not since the coordinator started" : `${time(agent.heard_s)} ago`],
    ["Temperature", agent.heat_c === null ? "no sensor" : `${number(agent.heat_c)} °C`],
    ["CPU load", percent(agent.load)],
    ["Response time", agent.response_s === null ? "–" : `${number(agent.response_s)} s`],
    ["Agrees with the majority", percent(agent.mismatch === null ? null : 1 - agent.mismatch, 1)],
    ["Signs that are wrong", agent.wrong_signs === null ? "not known" : `${percent(agent.wrong_signs)} (estimated)`],
    ["Weight of its votes", String(agent.weight)],
    ["Last pause", agent.last_abstention === "" ? "none" : agent.last_abstention],
    ["Messages refused", refused === "" ? "none" : refused],
    ["Replica replaced", agent.resyncs === 0 ? "never" : count(agent.resyncs, "time")],
  ];
  return [...data, ...all];
}

/** `details` are null if the coordinator has not answered. */
export function showBoard(name: string, details: Board | null): void {
  const board = shown.find((one) => one.name === name);
  setText(byId("board-name"), name);
  setText(byId("board-state"), board === undefined ? "" : `${board.state.sign} ${board.state.text}`);
  setMood(byId("board-state"), board === undefined ? "" : stateMood(board));
  setText(byId("board-remark"), board?.remarks.join("; ") ?? "");
  drawStrip(details?.strip ?? null);
  const known: [string, string][] = board === undefined || board.loss === null ? [] : [["Result", result(board, board.targets)]];
  showFacts(byId("board-facts"), details === null ? known : facts(details.agent, board?.targets ?? []));
}
