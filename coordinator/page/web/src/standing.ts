// Which boards need somebody's attention, and why.
import { isOver, type Run, type Score } from "./data.js";
import { boardState, number, type Mood, type Word } from "./words.js";

export interface Standing extends Score {
  name: string;
  state: Word;
  /** Of a regression. */
  targets: string[];
  agreement: number | null;
  /** Of its result. */
  resultMood: Mood;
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

function stateOf({ boards, status }: Run, i: number): string {
  const state = boards.state[i] ?? "";
  if (boards.failed[i] === 1 && !["revoked", "declined"].includes(state)) return "failed";
  if (state === "declined" && boards.failed[i] !== 1) return "other_data";
  // Between runs, the fleet shows who is connected.
  if (["idle", "absent"].includes(state) && isOver(status) && (boards.loss[i] ?? null) !== null) return "finished";
  const ends = isOver(status) || status.state === "ending";
  return ends && ["left", "ready"].includes(state) ? "finished" : state;
}

/** Those with problems first; among those, the worst result first. */
export function standings(run: Run): Standing[] {
  const { boards, status } = run;
  const usualAccuracy = median(boards.accuracy, 1);
  const usualLoss = median(boards.loss, -1);
  const all = boards.name.map((name, i): Standing => {
    const [accuracy, loss] = [boards.accuracy[i] ?? null, boards.loss[i] ?? null];
    const remark = stateOf(run, i) === "other_data" ? "" : (boards.remark[i] ?? "");
    const remarks = remark === "" ? [] : [remark];
    let resultMood: Mood = "good";
    if (accuracy !== null && usualAccuracy !== null) {
      // Few samples differ by chance.
      const chance = 2 * Math.sqrt((usualAccuracy * (1 - usualAccuracy)) / Math.max(1, boards.held_out[i] ?? 1));
      if (usualAccuracy - accuracy > Math.max(weakAccuracy, chance)) resultMood = "bad";
      else if (accuracy + chance < (status.quality.trivial_accuracy ?? 0)) resultMood = "wait";
    } else if (loss !== null && usualLoss !== null && loss > weakLoss * usualLoss) resultMood = "bad";
    if (resultMood === "bad") remarks.push("the model is much worse here than on the other boards");
    if (resultMood === "wait") remarks.push("the model is worse than the trivial answer here");
    for (const one of status.differences.filter(({ board }) => board === name).slice(0, 3))
      remarks.push(`its '${one.column}' is around ${number(one.mean)}, elsewhere ${number(one.usual_mean)}`);
    const state = boardState(stateOf(run, i));
    const moods: Mood[] = [state.mood];
    if (resultMood !== "good") moods.push(resultMood);
    if (remark !== "") moods.push("wait");
    const mood = moods.reduce((a, b) => (order[a] <= order[b] ? a : b));
    return { name, state, accuracy, loss, mean_error: boards.mean_error[i] ?? null, targets: status.quality.targets, agreement: boards.agreement[i] ?? null, resultMood, mood, remarks };
  });
  const rank = (one: Standing) => (order[one.mood] >= order.good && one.remarks.length > 0 ? 1.5 : order[one.mood]);
  const score = (one: Standing) => (one.resultMood === "good" ? -Number.MAX_VALUE : (one.accuracy ?? -(one.loss ?? 0)));
  return all.sort((a, b) => rank(a) - rank(b) || score(a) - score(b));
}
