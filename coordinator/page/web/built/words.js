const runStates = {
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
const standings = {
    nothing_to_learn: ["off", "done without a model"],
    not_useful: ["wait", "no useful model"],
    withheld: ["wait", "withheld"],
    in_review: ["busy", "in review"],
    declined: ["wait", "declined"],
    good: ["good", "finished"],
};
export function runState({ state, outcome, standing }) {
    const known = state === "ended" && outcome !== "" ? outcome : state;
    return (known === "done" ? standings[standing] : undefined) ?? runStates[known] ?? ["off", state];
}
export function signet({ as_service: needsRoot }, words) {
    return `${needsRoot ? "sudo " : ""}signet ${words}`;
}
export function typed(run, words) {
    return words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words;
}
export function date(seconds) {
    return seconds === 0 ? "" : new Date(1000 * seconds).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}
export function capital(text) {
    if (/^\w+\.\w/.test(text))
        return text;
    return text.charAt(0).toUpperCase() + text.slice(1);
}
export function wrongOf(of) {
    if (!of.is_of_faults)
        return "";
    return of.false_alarms_in_1000 !== null && (of.trivial_accuracy ?? 0) >= 1 - 1e-9 ? "false alarms" : "mistakes";
}
export function wrongIn1000(accuracy) {
    return accuracy > 1 - 1e-9 ? 0 : 1000 * (1 - accuracy);
}
export function rate(value, wrong) {
    return { name: `${wrong} in 1,000`, value, isShare: false, isRate: true };
}
export function per1000(value) {
    return value > 0 && value < 0.1 ? "under 0.1" : value.toFixed(1);
}
export function measured({ accuracy, balanced_accuracy: balanced = null, loss, mean_error: error }, targets, wrong = "") {
    if (wrong !== "" && accuracy !== null)
        return rate(wrongIn1000(accuracy), wrong);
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
export function figure({ value, isShare, isRate = false }, targets = []) {
    if (isRate)
        return per1000(value);
    return isShare ? percent(value, 1) : number(value, 4) + (targets.length === 1 ? ` ${targets[0] ?? ""}` : "");
}
export function result(score, targets, wrong = "") {
    const one = measured(score, targets, wrong);
    if (one === null)
        return "–";
    return one.isRate === true ? `${figure(one)} ${one.name}` : `${one.name} ${figure(one, targets)}`;
}
export function number(value, digits = 3) {
    if (value === null)
        return "–";
    if (value !== 0 && Math.abs(value) < 0.001)
        return Number(value.toPrecision(digits)).toExponential();
    return Number(value.toPrecision(digits)).toLocaleString("en", { maximumSignificantDigits: digits });
}
export function percent(share, digits = 0) {
    return share === null ? "–" : `${(100 * share).toFixed(digits)} %`;
}
export function bytes(count) {
    if (count === null)
        return "–";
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
export function progress({ status, planned_rounds: planned }) {
    return `${status.round.toLocaleString("en")} of ${count(planned, "round")}`;
}
export function fileName(path) {
    return path.slice(path.lastIndexOf("/") + 1);
}
export function falseAlarmCount({ is_of_faults: isOfFaults, false_alarms_in_1000: in1000, normal_samples: samples }) {
    if (!isOfFaults || in1000 === null)
        return "";
    const exact = (in1000 * samples) / 1000;
    return `${(exact < 1e-6 ? 0 : Math.max(1, Math.round(exact))).toLocaleString("en")} of ${samples.toLocaleString("en")}`;
}
export function recallText({ is_of_faults: isOfFaults, weakest_recall: recall }) {
    return isOfFaults && recall !== null ? `, weakest recall ${String(Math.floor(100 * recall))}\u00a0%` : "";
}
function falseAlarms(in1000, of) {
    const [figure, counted] = [per1000(in1000 < 1e-9 ? 0 : in1000), falseAlarmCount(of)];
    if (counted !== "")
        return `${counted} held-out samples of '${of.normal_class}' (${figure} in 1,000${of.adapted_accuracy === null ? "" : ", before the boards adapt the model"})`;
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
    if (of.weakest_recall !== null && (of.is_of_faults || !of.finds_all_classes))
        facts.push(["Weakest class", weakestClass(of)]);
    if (of.new_classes.length > 0)
        facts.push(["New classes", `${of.new_classes.map((name) => `'${name}'`).join(", ")}, which the last good run lacked`]);
    return facts;
}
