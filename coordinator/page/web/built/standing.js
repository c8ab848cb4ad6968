import { isOver } from "./data.js";
import { boardState, number, wrongOf } from "./words.js";
const weakAccuracy = 0.1;
const weakLoss = 3;
const order = { bad: 0, wait: 1, good: 2, off: 3 };
function median(values, better) {
    const known = values.filter((value) => value !== null).sort((a, b) => better * (a - b));
    return known[Math.floor(known.length / 2)] ?? null;
}
function stateOf({ boards, status }, i) {
    const state = boards.state[i] ?? "";
    if (boards.failed[i] === 1 && !["revoked", "declined"].includes(state))
        return "failed";
    if (state === "declined" && boards.failed[i] !== 1)
        return "other_data";
    if (["idle", "absent"].includes(state) && isOver(status) && (boards.loss[i] ?? null) !== null)
        return "finished";
    const ends = isOver(status) || status.state === "ending";
    return ends && ["left", "ready"].includes(state) ? "finished" : state;
}
export function standings(run) {
    const { boards, status } = run;
    const usualAccuracy = median(boards.accuracy, 1);
    const usualLoss = median(boards.loss, -1);
    const { verdict, balanced_accuracy: balanced = null, trivial_accuracy: plain, is_of_faults: isOfFaults } = status.quality;
    const trivial = isOfFaults || balanced !== null || verdict === "finds_rare_classes" ? 0 : (plain ?? 0);
    const differences = run.model_use === "needs_levels" ? [] : status.differences;
    const all = boards.name.map((name, i) => {
        const [accuracy, loss] = [boards.accuracy[i] ?? null, boards.loss[i] ?? null];
        const remark = stateOf(run, i) === "other_data" ? "" : (boards.remark[i] ?? "");
        const remarks = remark === "" ? [] : [remark];
        const chance = 2 * Math.sqrt(((usualAccuracy ?? 0) * (1 - (usualAccuracy ?? 0))) / Math.max(1, boards.held_out[i] ?? 1));
        const isWeak = accuracy === null ? loss !== null && loss > weakLoss * (usualLoss ?? Infinity) : (usualAccuracy ?? 0) - accuracy > Math.max(weakAccuracy, chance);
        const isPoor = isWeak || (accuracy !== null && accuracy + chance < trivial);
        if (isPoor)
            remarks.push(isWeak ? "the model is much worse here than on the other boards" : "the model is worse than the trivial answer here");
        for (const one of differences.filter(({ board }) => board === name).slice(0, 3))
            remarks.push(`its '${one.column}' is around ${number(one.mean)}, elsewhere ${number(one.usual_mean)}`);
        const state = boardState(stateOf(run, i));
        const mood = state.mood !== "bad" && (isPoor || remark !== "") ? "wait" : state.mood;
        return { name, state, accuracy, loss, mean_error: boards.mean_error[i] ?? null, targets: status.quality.targets, wrong: wrongOf(status.quality), agreement: boards.agreement[i] ?? null, isWeak, isPoor, mood, remarks };
    });
    const rank = (one) => (order[one.mood] >= order.good && one.remarks.length > 0 ? 1.5 : order[one.mood]);
    const score = (one) => (one.isPoor ? (one.accuracy ?? -(one.loss ?? 0)) : -Number.MAX_VALUE);
    return all.sort((a, b) => rank(a) - rank(b) || score(a) - score(b));
}
