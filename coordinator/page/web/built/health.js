import { isOver } from "./data.js";
import { byId, command, join, make, prose, update } from "./dom.js";
import { capital, typed } from "./words.js";
export function remedyLines(run, problems) {
    const shown = (words) => command(typed(run, words));
    const remedies = new Map(problems.filter(({ remedy }) => remedy !== "").map((one) => [one.remedy + one.command, one]));
    return [...remedies.values()].map(({ remedy, command: words }) => join("p", "", ...prose(remedy, shown), ...(words === "" ? [] : [": ", shown(words)])));
}
function healthAfter({ status }) {
    return isOver(status) ? status.jobs.find(({ name, last_run: last }) => name === status.job && last === status.id) : undefined;
}
function standingLines({ status: { standing, withheld, losses, declined_by: declinedBy, quality } }) {
    if (standing === "declined")
        return [make("h2", "wait", "The boards have declined this model"), make("p", "reason", `It was declined by ${declinedBy.length === 0 ? "most boards" : declinedBy.join(", ")}.`)];
    if (standing !== "withheld" && standing !== "not_useful")
        return [];
    const useless = quality.warnings.length === 0 ? "It is not clearly better than the trivial answer." : quality.warnings.join(" ");
    return [
        make("h2", "wait", "This model was not offered to the boards"),
        join("p", "reason", ...prose(standing === "withheld" ? `${capital(withheld)}.` : useless)),
        ...(losses === "" ? [] : [make("p", "losses", `Deploying it would give up ${losses}.`)]),
    ];
}
function causeLines(run, health) {
    const lines = standingLines(run);
    if (lines.length > 0)
        return lines;
    const cause = health?.healthy === false ? health.text : run.problems.map(({ text }) => text).join("; ");
    return cause === "" ? [] : [make("h2", "wait", "The job needs attention"), make("p", "", capital(cause))];
}
export function showAttention(run) {
    const health = healthAfter(run);
    const lines = [...causeLines(run, health), ...remedyLines(run, health?.problems ?? run.problems)];
    byId("attention").hidden = lines.length === 0;
    update(byId("attention"), lines);
}
