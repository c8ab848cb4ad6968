// Problems and their remedies, in the words of the coordinator.
import { isDone, isOver, type JobHealth, type Problem, type Run } from "./data.js";
import { byId, command, join, make, update } from "./dom.js";
import { capital, signet } from "./words.js";

/** Each remedy stands once. */
export function remedyLines(run: Run, problems: Problem[]): HTMLElement[] {
  const typed = (words: string) => command(words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words);
  const remedies = new Map(problems.filter(({ remedy }) => remedy !== "").map((one) => [one.remedy + one.command, one]));
  // A board's own reason may name a command too.
  return [...remedies.values()].map(({ remedy, command: words }) =>
    join("p", "", ...remedy.split("`").map((part, i) => (i % 2 === 0 ? part : typed(part))), ...(words === "" ? [] : [": ", typed(words)])));
}

/** The health of the run's job, unless a later run has ended since. */
function healthAfter({ status }: Run): JobHealth | undefined {
  return isOver(status) ? status.jobs.find(({ name, last_run: last }) => name === status.job && last === status.id) : undefined;
}

/** A run that was offered may still be the reason why its job needs attention. */
export function isBlamed(run: Run): boolean {
  return healthAfter(run)?.problems.some(({ problem, needs_action: needsAction }) => problem === "bad_run" && needsAction) === true;
}

function notOfferedLines(run: Run, health: JobHealth | undefined): HTMLElement[] {
  const { withheld, quality } = run.status;
  const useless = quality.warnings.length === 0 ? "It is not clearly better than the trivial answer." : quality.warnings.join(" ");
  const losses = health?.losses ?? (withheld === "" ? "" : "whatever it lacks");
  return [
    make("h2", "wait", "This model was not offered to the boards"),
    make("p", "reason", withheld === "" ? useless : `${capital(withheld)}.`),
    ...(losses === "" ? [] : [make("p", "losses", `Deploying it would give up ${losses}.`)]),
  ];
}

function causeLines(run: Run, health: JobHealth | undefined): HTMLElement[] {
  if (isDone(run.status) && !run.good && run.status.round > 0) return notOfferedLines(run, health);
  const cause = health?.healthy === false ? health.text : run.problems.map(({ text }) => text).join("; ");
  return cause === "" ? [] : [make("h2", "wait", "The job needs attention"), make("p", "", capital(cause))];
}

/** What the owner must know before reading the figures of a run. */
export function showAttention(run: Run): void {
  const health = healthAfter(run);
  const lines = [...causeLines(run, health), ...remedyLines(run, health?.problems ?? run.problems)];
  byId("attention").hidden = lines.length === 0;
  update(byId("attention"), lines);
}
