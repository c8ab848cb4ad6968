// Problems and their remedies, in the words of the coordinator.
import { isOver, type JobHealth, type Problem, type Run } from "./data.js";
import { byId, command, join, make, prose, update } from "./dom.js";
import { capital, typed } from "./words.js";

/** Each remedy stands once. */
export function remedyLines(run: Run, problems: Problem[]): HTMLElement[] {
  const shown = (words: string) => command(typed(run, words));
  const remedies = new Map(problems.filter(({ remedy }) => remedy !== "").map((one) => [one.remedy + one.command, one]));
  // A board's own reason may name a command too.
  return [...remedies.values()].map(({ remedy, command: words }) =>
    join("p", "", ...prose(remedy, shown), ...(words === "" ? [] : [": ", shown(words)])));
}

/** The health of the run's job, unless a later run has ended since. */
function healthAfter({ status }: Run): JobHealth | undefined {
  return isOver(status) ? status.jobs.find(({ name, last_run: last }) => name === status.job && last === status.id) : undefined;
}

/** Why the boards do not get the model of a finished run; nothing if they do. */
function standingLines({ status: { standing, withheld, losses, declined_by: declinedBy, quality } }: Run): HTMLElement[] {
  if (standing === "declined") return [make("h2", "wait", "The boards have declined this model"), make("p", "reason", `It was declined by ${declinedBy.length === 0 ? "most boards" : declinedBy.join(", ")}.`)];
  if (standing !== "withheld" && standing !== "not_useful") return [];
  const useless = quality.warnings.length === 0 ? "It is not clearly better than the trivial answer." : quality.warnings.join(" ");
  return [
    make("h2", "wait", "This model was not offered to the boards"),
    join("p", "reason", ...prose(standing === "withheld" ? `${capital(withheld)}.` : useless)),
    ...(losses === "" ? [] : [make("p", "losses", `Deploying it would give up ${losses}.`)]),
  ];
}

function causeLines(run: Run, health: JobHealth | undefined): HTMLElement[] {
  const lines = standingLines(run);
  if (lines.length > 0) return lines;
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
