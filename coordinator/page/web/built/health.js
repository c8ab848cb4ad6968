import { isDone, isOver } from "./data.js";
import { byId, command, join, make, update } from "./dom.js";
import { capital, signet } from "./words.js";
export function remedyLines(run, problems) {
    const typed = (words) => command(words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words);
    const remedies = new Map(problems.filter(({ remedy }) => remedy !== "").map((one) => [one.remedy + one.command, one]));
    return [...remedies.values()].map(({ remedy, command: words }) => join("p", "", ...remedy.split("`").map((part, i) => (i % 2 === 0 ? part : typed(part))), ...(words === "" ? [] : [": ", typed(words)])));
}
function healthAfter({ status }) {
    return isOver(status) ? status.jobs.find(({ name, last_run: last }) => name === status.job && last === status.id) : undefined;
}
export function isBlamed(run) {
    return healthAfter(run)?.problems.some(({ problem, needs_action: needsAction }) => problem === "bad_run" && needsAction) === true;
}
function notOfferedLines(run, health) {
    const { withheld, quality } = run.status;
    const useless = quality.warnings.length === 0 ? "It is not clearly better than the trivial answer." : quality.warnings.join(" ");
    const losses = health?.losses ?? (withheld === "" ? "" : "whatever it lacks");
    return [
        make("h2", "wait", "This model was not offered to the boards"),
        make("p", "reason", withheld === "" ? useless : `${capital(withheld)}.`),
        ...(losses === "" ? [] : [make("p", "losses", `Deploying it would give up ${losses}.`)]),
    ];
}
function causeLines(run, health) {
    if (isDone(run.status) && !run.good && run.status.round > 0)
        return notOfferedLines(run, health);
    const cause = health?.healthy === false ? health.text : run.problems.map(({ text }) => text).join("; ");
    return cause === "" ? [] : [make("h2", "wait", "The job needs attention"), make("p", "", capital(cause))];
}
export function showAttention(run) {
    const health = healthAfter(run);
    const lines = [...causeLines(run, health), ...remedyLines(run, health?.problems ?? run.problems)];
    byId("attention").hidden = lines.length === 0;
    update(byId("attention"), lines);
}
