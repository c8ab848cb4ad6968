// Whether the page is up to date. An old picture must not look current, so it loses its colours and gets a notice that stays in view.
import { NoAnswer, patience, type Run } from "./data.js";
import { byId, setText } from "./dom.js";
import { capital } from "./words.js";

let updatedAt: Date | null = null;
let snapshot: { number: number | null; since: number } = { number: null, since: 0 };
let outdated = "";

function notify(state: string, notice: string): void {
  outdated = state;
  document.body.classList.toggle("outdated", state !== "");
  byId("notice").hidden = notice === "";
  setText(byId("trouble"), notice);
  setText(byId("last-update"), state === "" || updatedAt === null ? "" : `Last update: ${updatedAt.toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" })}`);
}

/** The words that replace the state in the heading and the tab; "" while the page is up to date. */
export function outdatedState(): string {
  return outdated;
}

/** Throws NoAnswer if the coordinator hangs. Its web server then repeats the last snapshot. */
export function checkProgress({ snapshot: number }: Run): void {
  if (number === null || number !== snapshot.number) snapshot = { number, since: Date.now() };
  else if (Date.now() - snapshot.since > patience) throw new NoAnswer("The coordinator sends no new figures.", 0);
}

export function noteAnswer(): void {
  updatedAt = new Date(snapshot.since);
  notify("", "");
}

/** `last` is the run of the last answer. */
export function noteTrouble(error: unknown, last: Run | null): void {
  const status = error instanceof NoAnswer ? error.status : 0;
  const why = capital((error instanceof Error ? error.message : String(error)).trim());
  // Without `serve`, the coordinator ends with its run.
  if (status === 0 && last !== null && !last.status.serving && last.status.ended !== "") notify("Coordinator has exited", "The run is over and the coordinator has exited.");
  else if (status === 404) notify("", why);
  else notify("Out of date", status === 0 ? `${why} It may be stopped or unreachable; this page keeps retrying.` : why);
}

/** For a page that comes back into view, perhaps after the device has slept. */
export function noteReturn(longestPause: number): void {
  if (outdated === "" && updatedAt !== null && Date.now() - updatedAt.getTime() > longestPause + patience) notify("Out of date", "Waiting for the coordinator's answer.");
}
