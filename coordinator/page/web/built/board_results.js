import { number, wrongOf } from "./words.js";
const weakAccuracy = 0.1;
const weakLoss = 3;
const order = { bad: 0, wait: 1, good: 2, off: 3 };
function median(values, better) {
    const known = values.filter((value) => value !== null).sort((a, b) => better * (a - b));
    return known[Math.floor(known.length / 2)] ?? null;
}
export function boardResults(run) {
    const { boards, status } = run;
    const usualAccuracy = median(boards.accuracy, 1);
    const usualLoss = median(boards.loss, -1);
    const hasTrivial = !status.quality.is_of_network && !status.quality.is_of_faults;
    const differences = run.model_use === "needs_levels" ? [] : status.differences;
    const all = boards.name.map((name, i) => {
        const [accuracy, loss] = [boards.accuracy[i] ?? null, boards.loss[i] ?? null];
        const remark = boards.remark[i] ?? "";
        const remarks = remark === "" ? [] : [remark];
        const chance = 2 * Math.sqrt(((usualAccuracy ?? 0) * (1 - (usualAccuracy ?? 0))) / Math.max(1, boards.held_out[i] ?? 1));
        const isWeak = accuracy === null ? loss !== null && loss > weakLoss * (usualLoss ?? Infinity) : (usualAccuracy ?? 0) - accuracy > Math.max(weakAccuracy, chance);
        const isPoor = isWeak || (hasTrivial && boards.loses_to_trivial[i] === 1);
        if (isPoor)
            remarks.push(isWeak ? "the model is much worse here than on the other boards" : "the model is worse than the trivial answer here");
        for (const one of differences.filter(({ board }) => board === name).slice(0, 3))
            remarks.push(`its '${one.column}' is around ${number(one.mean)}, elsewhere ${number(one.usual_mean)}`);
        const state = { text: boards.state[i] ?? "", mood: boards.mood[i] ?? "off" };
        const mood = state.mood !== "bad" && (isPoor || (remark !== "" && state.mood === "good")) ? "wait" : state.mood;
        return { name, state, accuracy, loss, mean_error: boards.mean_error[i] ?? null, targets: status.quality.targets, wrong: wrongOf(status.quality), votes: boards.votes[i] ?? 0, agreement: boards.agreement[i] ?? null, isWeak, isPoor, mood, remarks };
    });
    const rank = ({ state, remarks }) => Math.min(order[state.mood], remarks.length > 0 ? 1.5 : Infinity);
    const score = (one) => (one.isPoor ? (one.accuracy ?? -(one.loss ?? 0)) : -Number.MAX_VALUE);
    return all.sort((a, b) => rank(a) - rank(b) || score(a) - score(b));
}
