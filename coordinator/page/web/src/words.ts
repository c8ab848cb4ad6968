// Figures and states in words.
import type { Findings, Judged, Mood, Run, Score } from "./data.js";

/** A run that is in progress is "busy", because only a good run is green. */
export type RunMood = Mood | "busy";

const runStates: Record<string, [RunMood, string]> = {
  idle: ["off", "no run yet"],
  starting: ["wait", "starting"],
  waiting: ["wait", "waiting for boards"],
  collecting: ["busy", "training"],
  ending: ["busy", "ending"],
  ended: ["busy", "ending"],
  done: ["off", "finished"],
  stopped: ["off", "stopped"],
  killed: ["wait", "interrupted"],
  failed: ["bad", "failed"],
  unreadable: ["bad", "unreadable"],
};

const standings: Partial<Record<Judged["standing"], [RunMood, string]>> = {
  nothing_to_learn: ["off", "done without a model"],
  not_useful: ["wait", "no useful model"],
  withheld: ["wait", "withheld"],
  in_review: ["busy", "in review"],
  declined: ["wait", "declined"],
  good: ["good", "finished"],
};

/** `outcome` tells how a run ended that the coordinator has not closed yet. */
export function runState({ state, outcome, standing }: Judged & { state: string; outcome: string }): [RunMood, string] {
  const known = state === "ended" && outcome !== "" ? outcome : state;
  return (known === "done" ? standings[standing] : undefined) ?? runStates[known] ?? ["off", state];
}

/** A command for the coordinator's machine. */
export function signet({ as_service: needsRoot }: Run, words: string): string {
  return `${needsRoot ? "sudo " : ""}signet ${words}`;
}

/** A command that the coordinator has worded, as the owner has to type it. */
export function typed(run: Run, words: string): string {
  return words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words;
}

/** `seconds` since 1970; 0 is not known. */
export function date(seconds: number): string {
  return seconds === 0 ? "" : new Date(1000 * seconds).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}

/** Keys such as data.classes keep their spelling. */
export function capital(text: string): string {
  if (/^\w+\.\w/.test(text)) return text;
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** A result in the measure by which the run and the boards decide. */
export interface Measured {
  name: string;
  value: number;
  /** A share is better if it is higher, an error if it is lower. */
  isShare: boolean;
  /** It counts the wrong answers in 1,000 samples. */
  isRate?: boolean;
}

/** What stands for the accuracy of a job for faults, which is near 100 % whatever its model has learned. "": another job. */
export type Wrong = "" | "false alarms" | "mistakes";

/** As measure_of() of the coordinator. */
export function wrongOf(of: Findings & Score<"trivial_">): Wrong {
  if (!of.is_of_faults) return "";
  return of.false_alarms_in_1000 !== null && (of.trivial_accuracy ?? 0) >= 1 - 1e-9 ? "false alarms" : "mistakes";
}

export function wrongIn1000(accuracy: number): number {
  return accuracy > 1 - 1e-9 ? 0 : 1000 * (1 - accuracy);
}

export function rate(value: number, wrong: Wrong): Measured {
  return { name: `${wrong} in 1,000`, value, isShare: false, isRate: true };
}

export function per1000(value: number): string {
  return value > 0 && value < 0.1 ? "under 0.1" : value.toFixed(1);
}

/** `targets` are those of a regression. */
export function measured({ accuracy, balanced_accuracy: balanced = null, loss, mean_error: error }: Score, targets: string[], wrong: Wrong = ""): Measured | null {
  if (wrong !== "" && accuracy !== null) return rate(wrongIn1000(accuracy), wrong);
  if (balanced !== null) return { name: "balanced accuracy", value: balanced, isShare: true };
  if (accuracy !== null) return { name: "accuracy", value: accuracy, isShare: true };
  if (error !== null) return { name: "mean error", value: error, isShare: false };
  if (loss === null) return null;
  return targets.length === 0 ? { name: "loss", value: loss, isShare: false } : { name: "RMS error", value: Math.sqrt(loss), isShare: false };
}

export function figure({ value, isShare, isRate = false }: Measured, targets: string[] = []): string {
  if (isRate) return per1000(value);
  return isShare ? percent(value, 1) : number(value, 4) + (targets.length === 1 ? ` ${targets[0] ?? ""}` : "");
}

/** The figure with the name of its measure. */
export function result(score: Score, targets: string[], wrong: Wrong = ""): string {
  const one = measured(score, targets, wrong);
  if (one === null) return "–";
  return one.isRate === true ? `${figure(one)} ${one.name}` : `${one.name} ${figure(one, targets)}`;
}

export function number(value: number | null, digits = 3): string {
  if (value === null) return "–";
  if (value !== 0 && Math.abs(value) < 0.001) return Number(value.toPrecision(digits)).toExponential();
  return Number(value.toPrecision(digits)).toLocaleString("en", { maximumSignificantDigits: digits });
}

export function percent(share: number | null, digits = 0): string {
  return share === null ? "–" : `${(100 * share).toFixed(digits)} %`;
}

export function bytes(count: number | null): string {
  if (count === null) return "–";
  const units = ["B", "kB", "MB", "GB", "TB", "PB"];
  let unit = 0;
  while (count >= 999.5 && unit + 1 < units.length) {
    count /= 1000;
    unit++;
  }
  return `${count.toFixed(unit === 0 || count >= 99.95 ? 0 : 1)}\u00a0${units[unit] ?? ""}`;
}

/** "12 s", "3 min", "2 h 5 min", "4 days". */
export function time(seconds: number): string {
  const minutes = Math.round(seconds / 60);
  if (seconds < 99.5) return `${String(Math.round(seconds))} s`;
  if (minutes < 100) return `${String(minutes)} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${String(hours)} h ${String(minutes % 60)} min`;
  return `${String(Math.round(hours / 24))} days`;
}

export function count(n: number, thing: string): string {
  return `${n.toLocaleString("en")} ${thing}${n === 1 ? "" : "s"}`;
}

/** Such as "1,900 of 3,000 rounds". */
export function progress({ status, planned_rounds: planned }: Run): string {
  return `${status.round.toLocaleString("en")} of ${count(planned, "round")}`;
}

export function fileName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Such as "0 of 3,240", as false_alarms_count_text() of the coordinator; "" unless a job for faults has measured them. */
export function falseAlarmCount({ is_of_faults: isOfFaults, false_alarms_in_1000: in1000, normal_samples: samples }: Findings): string {
  if (!isOfFaults || in1000 === null) return "";
  const exact = (in1000 * samples) / 1000;
  return `${(exact < 1e-6 ? 0 : Math.max(1, Math.round(exact))).toLocaleString("en")} of ${samples.toLocaleString("en")}`;
}

/** Follows the result of a job for faults, because a model that never names a fault has no false alarms either. */
export function recallText({ is_of_faults: isOfFaults, weakest_recall: recall }: Findings): string {
  return isOfFaults && recall !== null ? `, weakest recall ${String(Math.floor(100 * recall))}\u00a0%` : "";
}

/** As false_alarms_text() of the coordinator. */
function falseAlarms(in1000: number, of: Findings & Score<"adapted_">): string {
  const [figure, counted] = [per1000(in1000 < 1e-9 ? 0 : in1000), falseAlarmCount(of)];
  if (counted !== "") return `${counted} held-out samples of '${of.normal_class}' (${figure} in 1,000${of.adapted_accuracy === null ? "" : ", before the boards adapt the model"})`;
  const few = of.normal_samples < 1000 ? `, measured on only ${String(of.normal_samples)}` : "";
  return `${figure} in 1,000 held-out samples of '${of.normal_class}'${few}${of.adapted_accuracy === null ? "" : " (before the boards adapt the model)"}`;
}

/** As weakest_text() of the coordinator. */
function weakestClass(of: Findings): string {
  const boards = of.weakest_boards > 0 ? `, measured on ${count(of.weakest_boards, "board")}` : "";
  return `'${of.weakest_class}': recall ${percent(of.weakest_recall, 1)}${of.weakest_on_trained_rows ? " (on trained rows)" : ""}${boards}`;
}

/** The labels and texts of what a classifier finds; none for other models. */
export function findings(of: Findings & Score<"adapted_">): [string, string][] {
  const facts: [string, string][] = [];
  if (of.false_alarms_in_1000 !== null) facts.push(["False alarms", falseAlarms(of.false_alarms_in_1000, of)]);
  if (of.weakest_recall !== null && (of.is_of_faults || !of.finds_all_classes)) facts.push(["Weakest class", weakestClass(of)]);
  if (of.new_classes.length > 0) facts.push(["New classes", `${of.new_classes.map((name) => `'${name}'`).join(", ")}, which the last good run lacked`]);
  return facts;
}
