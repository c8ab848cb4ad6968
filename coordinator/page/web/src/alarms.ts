// The unanswered alarms, and those of the last week: a time line for each board, and the commands that answer them.
import { askAlarms, type Alarm, type Alarms, type BoardAlarms, type Mood, type Run } from "./data.js";
import { alarmsAddress, byId, command, join, keyed, link, make, prose, setText, shape, update } from "./dom.js";
import { causeLines } from "./readings.js";
import { capital, count, signet, typed } from "./words.js";

const find = byId("alarms-find") as HTMLInputElement;
const more = byId("more-boards");
const listedAtFirst = 12;
const listedAtMost = 192;
const hoursPerDay = 24;
let listed = listedAtFirst;
let refreshes = 0;
more.addEventListener("click", () => (listed = Math.min(4 * listed, listedAtMost)));

/** The days are those of the log's clock, which has no time zone here. */
function dayLabel(firstDay: string, day: number): HTMLElement {
  const date = new Date(Date.parse(firstDay) + day * 86_400_000);
  if (Number.isNaN(date.getTime())) return make("span");
  return join("span", "", date.toLocaleDateString("en", { weekday: "short", timeZone: "UTC" }), make("br"), String(date.getUTCDate()));
}

/** Unanswered alarms are taller, so that colour is not the only sign. */
function timeLine({ hours, first_day: firstDay, total, unanswered }: BoardAlarms): HTMLElement {
  const days = Math.ceil(hours.length / hoursPerDay);
  const picture = shape("svg", { viewBox: `0 0 ${String(days * hoursPerDay)} 10`, preserveAspectRatio: "none", role: "img", "aria-label": `Time line of ${count(total, "alarm")}, ${String(unanswered)} unanswered` });
  picture.append(shape("rect", { class: "past", width: hours.length, height: 10 }));
  for (let day = 1; day < days; day++) picture.append(shape("line", { x1: day * hoursPerDay, x2: day * hoursPerDay, y1: 0, y2: 10 }));
  for (const { 0: span, index } of hours.matchAll(/a+|!+/g)) {
    const isOpen = span.startsWith("!");
    picture.append(shape("rect", { class: isOpen ? "unanswered" : "answered", x: index, width: span.length, y: isOpen ? 0 : 5, height: isOpen ? 10 : 5 }));
  }
  const figure = make("figure", "week");
  figure.append(picture, join("figcaption", "", ...Array.from({ length: days }, (_, day) => dayLabel(firstDay, day))));
  return figure;
}

function kindOf({ class: fault, summary }: Alarm): string {
  if (summary) return fault === "" ? "many alarms" : `many alarms of ${fault}`;
  return fault !== "" ? fault : "anomaly";
}

function commandLine(run: Run, text: string, words: string): HTMLElement {
  return join("p", "", make("span", "note", text), command(typed(run, words)));
}

function commandLines(run: Run, { class: fault, confirm, confirms_as: confirmsAs, dismiss, leave_out: leaveOut }: Alarm): HTMLElement[] {
  const confirming = fault !== "" ? "To confirm it:" : confirmsAs === "fault" ? "If it was a fault, put its name in place of “fault”:" : `To confirm it as ${confirmsAs}:`;
  const first: [string, string] = confirm === "" ? ["To answer it without a judgement:", leaveOut] : [confirming, confirm];
  return [first, ["To dismiss it:", dismiss] as const].filter(([, words]) => words !== "").map(([text, words]) => commandLine(run, text, words));
}

function alarmItem(run: Run, alarm: Alarm, hasCommands: boolean): HTMLElement {
  const [day] = alarm.from.split(" ");
  const end = alarm.to.replace(`${day ?? ""} `, "");
  const facts = [`${alarm.from} to ${end}${alarm.open ? ", going on" : ""}`, count(alarm.rows, "row"), alarm.group === "" ? "" : `group ${alarm.group}`, `job ${alarm.job}`];
  return keyed([alarm.job, alarm.group, alarm.from, alarm.class].join("/"), join("li", "",
    join("div", "row", make("bdi", "name", kindOf(alarm)), make("bdi", alarm.answered ? "good" : "bad", alarm.state)),
    make("p", "note", facts.filter((fact) => fact !== "").join(" · ")),
    ...causeLines(alarm.causes),
    ...(alarm.refusal === "" ? [] : [join("p", "wait", ...prose(`The board has refused the last mark: ${alarm.refusal}.`))]),
    ...(hasCommands ? commandLines(run, alarm) : [])));
}

function stateOf({ total, unanswered }: Alarms | BoardAlarms): [Mood, string] {
  if (total === 0) return ["good", "No alarms"];
  return unanswered === 0 ? ["good", `${count(total, "alarm")}, answered`] : ["bad", `${unanswered.toLocaleString("en")} of ${count(total, "alarm")} unanswered`];
}

/** Among several boards, only the newest unanswered alarm of each has its commands. */
function boardCard(run: Run, board: BoardAlarms, isAlone: boolean): HTMLElement {
  const [mood, state] = stateOf(board);
  const address = alarmsAddress(board.name);
  const card = keyed(board.name, join("section", "job", join("div", "row", join("h2", "", isAlone ? board.name : link(address, board.name)), make("p", `state ${mood}`, state))));
  if (board.total === 0) return card;
  const newest = board.alarms.find(({ answered }) => !answered);
  card.append(timeLine(board), keyed("list", join("ul", "alarm-list", ...board.alarms.map((alarm) => alarmItem(run, alarm, isAlone || alarm === newest)))));
  if (board.older > 0) card.append(make("p", "note", `${count(board.older, "unanswered alarm")} came before the time line.`));
  if (isAlone) card.append(...board.leave_out.map((words) => keyed(words, join("div", "for-all", commandLine(run, "To answer all without judging them, and leave those days out of the training:", words)))));
  else if (board.total > board.alarms.length || board.unanswered > 1) card.append(link(address, `All ${count(board.total, "alarm")} with their commands`, "all"));
  return card;
}

/** What to do if there is nothing to list, and the state of such a view. */
function emptyView(run: Run, { known, found, lacks_job: lacksJob, matching }: Alarms): [string, (string | HTMLElement)[]] | null {
  if (known === 0) return ["No boards yet", ["No board has joined yet. Begin with the ", link("#fleet", "first steps"), "."]];
  if (found === 0) return ["No such board", ["No board has such a name. ", link("#fleet", "Fleet"), " lists all boards."]];
  if (matching > 0 || !lacksJob) return null;
  return ["Nothing is watched", [
    "Alarms come from an anomaly job or a job for faults. Put a sample of each board's log into the folder “logs”, and write such a job with ",
    command("signet init logs --boards --anomalies > job.toml"), ". Then train it with ", command(signet(run, "start job.toml")),
  ]];
}

function silenceLines({ silences }: Alarms): HTMLElement[] {
  const lines = silences.map(({ reason, count: all, boards }) => {
    const names = boards.join(", ") + (all > boards.length ? ` and ${(all - boards.length).toLocaleString("en")} more` : "");
    return join("p", "", make("b", "", `${names}: `), ...prose(capital(reason)));
  });
  return lines.length === 0 ? [] : [make("h2", "wait", "Alarms of these boards may be missing"), ...lines];
}

/** Draws the view of one board, or with null that of the fleet, and returns its state. Throws NoAnswer. */
export async function refreshAlarms(run: Run, name: string | null): Promise<[Mood, string]> {
  const refresh = ++refreshes;
  const alarms = await askAlarms(name === null ? { find: find.value.trim(), count: String(listed) } : { name });
  const subject = name === null ? alarms : (alarms.boards[0] ?? { ...alarms, total: 0 });
  const empty = emptyView(run, alarms);
  const state: [Mood, string] = empty !== null ? ["off", empty[0]] : subject.total === 0 && alarms.silences.length > 0 ? ["off", "None reported"] : stateOf(subject);
  if (refresh !== refreshes) return state;
  find.hidden = name !== null || (alarms.matching <= listedAtFirst && find.value === "");
  more.hidden = alarms.boards.length >= Math.min(alarms.matching, listedAtMost);
  setText(more, `Show more of the ${count(alarms.matching, "board")}`);
  update(byId("no-alarms"), empty === null ? [] : [join("p", "", ...empty[1])]);
  byId("silences").hidden = alarms.silences.length === 0;
  update(byId("silences"), silenceLines(alarms));
  update(byId("alarm-boards"), alarms.boards.map((board) => boardCard(run, board, name !== null)));
  return state;
}

/** Shows the number of unanswered alarms in the link to the view, and returns it. Throws NoAnswer. */
export async function refreshAlarmLink(): Promise<number> {
  const { unanswered } = await askAlarms({ find: "", count: "0" });
  setText(byId("to-alarms"), unanswered === 0 ? "Alarms" : `Alarms (${unanswered.toLocaleString("en")})`);
  return unanswered;
}
