const boardStates = {
    voting: { mood: "good", sign: "●", text: "is voting" },
    ready: { mood: "good", sign: "○", text: "is ready" },
    loading: { mood: "wait", sign: "◔", text: "is loading data" },
    no_trainer: { mood: "wait", sign: "◔", text: "has no trainer" },
    abstaining: { mood: "wait", sign: "◑", text: "is paused" },
    late: { mood: "bad", sign: "▲", text: "is too slow" },
    lost: { mood: "bad", sign: "✕", text: "is silent" },
    left: { mood: "off", sign: "–", text: "has left" },
    absent: { mood: "off", sign: "–", text: "is not connected" },
    idle: { mood: "good", sign: "○", text: "is connected" },
    failed: { mood: "bad", sign: "✕", text: "has failed" },
    other_data: { mood: "off", sign: "–", text: "has other data" },
    declined: { mood: "bad", sign: "✕", text: "has declined the job" },
    finished: { mood: "off", sign: "✓", text: "has taken part" },
    revoked: { mood: "off", sign: "–", text: "is revoked" },
};
export function boardState(state) {
    return boardStates[state] ?? { mood: "off", sign: "?", text: state };
}
const runStates = {
    idle: ["off", "no run yet"],
    starting: ["wait", "starting"],
    waiting: ["wait", "waiting for boards"],
    collecting: ["busy", "training"],
    ending: ["busy", "ending"],
    ended: ["busy", "ending"],
    done: ["good", "finished"],
    stopped: ["off", "stopped"],
    killed: ["wait", "interrupted"],
    failed: ["bad", "failed"],
    unreadable: ["bad", "unreadable"],
};
export function runState({ state, outcome, withheld }, good) {
    const known = state === "ended" && outcome !== "" ? outcome : state;
    return known === "done" && !good ? ["wait", withheld === "" ? "no useful model" : "withheld"] : (runStates[known] ?? ["off", state]);
}
export function signet({ as_service: needsRoot }, words) {
    return `${needsRoot ? "sudo " : ""}signet ${words}`;
}
export function date(seconds) {
    return seconds === 0 ? "" : new Date(1000 * seconds).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}
export function capital(text) {
    if (/^\w+\.\w/.test(text))
        return text;
    return text.charAt(0).toUpperCase() + text.slice(1);
}
export function measured({ accuracy, balanced_accuracy: balanced = null, loss, mean_error: error }, targets) {
    if (balanced !== null)
        return { name: "balanced accuracy", value: balanced, isShare: true };
    if (accuracy !== null)
        return { name: "accuracy", value: accuracy, isShare: true };
    if (error !== null)
        return { name: "mean error", value: error, isShare: false };
    if (loss === null)
        return null;
    return targets.length === 0 ? { name: "loss", value: loss, isShare: false } : { name: "RMS error", value: Math.sqrt(loss), isShare: false };
}
export function figure({ value, isShare }, targets = []) {
    return isShare ? percent(value, 1) : number(value, 4) + (targets.length === 1 ? ` ${targets[0] ?? ""}` : "");
}
export function result(score, targets) {
    const one = measured(score, targets);
    return one === null ? "–" : `${one.name} ${figure(one, targets)}`;
}
export function number(value, digits = 3) {
    if (value === null)
        return "–";
    if (value !== 0 && Math.abs(value) < 0.001)
        return value.toExponential(digits - 2);
    return Number(value.toPrecision(digits)).toLocaleString("en", { maximumSignificantDigits: digits });
}
export function percent(share, digits = 0) {
    return share === null ? "–" : `${(100 * share).toFixed(digits)} %`;
}
export function bytes(count) {
    const units = ["B", "kB", "MB", "GB", "TB", "PB"];
    let unit = 0;
    while (count >= 999.5 && unit + 1 < units.length) {
        count /= 1000;
        unit++;
    }
    return `${count.toFixed(unit === 0 || count >= 99.95 ? 0 : 1)}\u00a0${units[unit] ?? ""}`;
}
export function time(seconds) {
    const minutes = Math.round(seconds / 60);
    if (seconds < 99.5)
        return `${String(Math.round(seconds))} s`;
    if (minutes < 100)
        return `${String(minutes)} min`;
    const hours = Math.floor(minutes / 60);
    if (hours < 48)
        return `${String(hours)} h ${String(minutes % 60)} min`;
    return `${String(Math.round(hours / 24))} days`;
}
export function count(n, thing) {
    return `${n.toLocaleString("en")} ${thing}${n === 1 ? "" : "s"}`;
}
export function fileName(path) {
    return path.slice(path.lastIndexOf("/") + 1);
}
function falseAlarms(rate, of) {
    const figure = rate > 0 && rate < 0.1 ? "under 0.1" : rate.toFixed(1);
    const few = of.normal_samples < 1000 ? `, measured on only ${String(of.normal_samples)}` : "";
    return `${figure} in 1,000 held-out samples of '${of.normal_class}'${few}${of.adapted_accuracy === null ? "" : " (before the boards adapt the model)"}`;
}
function weakestClass(of) {
    const boards = of.weakest_boards > 0 ? `, measured on ${count(of.weakest_boards, "board")}` : "";
    return `'${of.weakest_class}': recall ${percent(of.weakest_recall, 1)}${of.weakest_on_trained_rows ? " (on trained rows)" : ""}${boards}`;
}
export function findings(of) {
    const facts = [];
    if (of.false_alarms_in_1000 !== null)
        facts.push(["False alarms", falseAlarms(of.false_alarms_in_1000, of)]);
    if (of.weakest_recall !== null && !of.finds_all_classes)
        facts.push(["Weakest class", weakestClass(of)]);
    if (of.new_classes.length > 0)
        facts.push(["New classes", `${of.new_classes.map((name) => `'${name}'`).join(", ")}, which the last good run lacked`]);
    return facts;
}
