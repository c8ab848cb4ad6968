// The boards of a run with their results. Their states come from the coordinator.
import type { Condition, Mood, Run, Score } from "./data.js";
import { number, wrongOf, type Wrong } from "./words.js";

export interface BoardResult extends Score {
  name: string;
  state: Condition;
  /** Of a regression. */
  targets: string[];
  wrong: Wrong;
  votes: number;
  agreement: number | null;
  /** Its result is much worse than those of the other boards. */
  isWeak: boolean;
  /** It is weak, or worse than the trivial answer. That is never red, because a board may differ for good reason. */
  isPoor: boolean;
  /** The worst of all its moods. */
  mood: Mood;
  remarks: string[];
}

/** A result is weak from this distance to the median board on, or from this multiple of its loss. */
const weakAccuracy = 0.1;
const weakLoss = 3;
const order: Record<Mood, number> = { bad: 0, wait: 1, good: 2, off: 3 };

/** Of an even number of values, the better one of the two in the middle. */
function median(values: (number | null)[], better: 1 | -1): number | null {
  const known = values.filter((value): value is number => value !== null).sort((a, b) => better * (a - b));
  return known[Math.floor(known.length / 2)] ?? null;
}

/** Those with problems first; among those, the worst result first. */
export function boardResults(run: Run): BoardResult[] {
  const { boards, status } = run;
  const usualAccuracy = median(boards.accuracy, 1);
  const usualLoss = median(boards.loss, -1);
  // A forecast falls back on the trivial answer by itself, and a job for faults has none.
  const hasTrivial = !status.quality.is_of_network && !status.quality.is_of_faults;
  // Levels are meant to differ.
  const differences = run.model_use === "needs_levels" ? [] : status.differences;
  const all = boards.name.map((name, i): BoardResult => {
    const [accuracy, loss] = [boards.accuracy[i] ?? null, boards.loss[i] ?? null];
    const remark = boards.remark[i] ?? "";
    const remarks = remark === "" ? [] : [remark];
    // Few samples differ by chance.
    const chance = 2 * Math.sqrt(((usualAccuracy ?? 0) * (1 - (usualAccuracy ?? 0))) / Math.max(1, boards.held_out[i] ?? 1));
    const isWeak = accuracy === null ? loss !== null && loss > weakLoss * (usualLoss ?? Infinity) : (usualAccuracy ?? 0) - accuracy > Math.max(weakAccuracy, chance);
    const isPoor = isWeak || (hasTrivial && boards.loses_to_trivial[i] === 1);
    if (isPoor) remarks.push(isWeak ? "the model is much worse here than on the other boards" : "the model is worse than the trivial answer here");
    for (const one of differences.filter(({ board }) => board === name).slice(0, 3))
      remarks.push(`its '${one.column}' is around ${number(one.mean)}, elsewhere ${number(one.usual_mean)}`);
    const state = { text: boards.state[i] ?? "", mood: boards.mood[i] ?? "off" };
    const mood = state.mood !== "bad" && (isPoor || (remark !== "" && state.mood === "good")) ? "wait" : state.mood;
    return { name, state, accuracy, loss, mean_error: boards.mean_error[i] ?? null, targets: status.quality.targets, wrong: wrongOf(status.quality), votes: boards.votes[i] ?? 0, agreement: boards.agreement[i] ?? null, isWeak, isPoor, mood, remarks };
  });
  // A remark comes after a state that needs attention, and before all others.
  const rank = ({ state, remarks }: BoardResult) => Math.min(order[state.mood], remarks.length > 0 ? 1.5 : Infinity);
  const score = (one: BoardResult) => (one.isPoor ? (one.accuracy ?? -(one.loss ?? 0)) : -Number.MAX_VALUE);
  return all.sort((a, b) => rank(a) - rank(b) || score(a) - score(b));
}
