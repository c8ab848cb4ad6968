import { askFleet } from "./data.js";
import { byId, make, setText, update } from "./dom.js";
import { JobCard, listedAtFirst } from "./job.js";
import { allRuns } from "./runs.js";
import { showUpgrades } from "./upgrades.js";
import { count, signet } from "./words.js";
const find = byId("fleet-find");
const cards = new Map();
let refreshes = 0;
function needAttention(some, all, thing) {
    return ["wait", `${some.toLocaleString("en")}${some === all ? "" : ` of ${all.toLocaleString("en")}`} ${thing}${all === 1 ? "" : "s"} need${some === 1 ? "s" : ""} attention`];
}
function stateOf({ jobs, problem, unknown_boards: unknown }, { total, problems, reconnecting }) {
    const sick = jobs.filter(({ healthy }) => !healthy).length;
    const troubled = problems.reduce((sum, { boards }) => sum + boards, 0);
    if (sick > 0)
        return needAttention(sick, jobs.length, "job");
    if (troubled > 0)
        return needAttention(troubled, total, "board");
    if (problem !== "" || unknown.length > 0)
        return ["wait", "Needs attention"];
    if (reconnecting)
        return ["off", "Boards are reconnecting"];
    if (total === 0)
        return ["off", "No boards yet"];
    return ["good", "No problems"];
}
function cardOf(job) {
    const card = cards.get(job) ?? new JobCard(job);
    cards.set(job, card);
    return card;
}
function urgency({ healthy, problems }) {
    return problems.some(({ problem }) => problem === "unanswered_alarms") ? 2 : healthy ? 0 : 1;
}
function jobNames({ jobs, job, retired_jobs: retired }, { in_use: inUse }) {
    const known = [...jobs].sort((a, b) => urgency(b) - urgency(a)).map(({ name }) => name);
    return [...new Set([...known, ...inUse.map((model) => model.job), job])].filter((name) => name !== "" && !retired.includes(name));
}
export async function refreshFleet(run) {
    const [{ status }, refresh] = [run, ++refreshes];
    const ask = async (card) => [card, await askFleet({ job: card.name, find: find.value.trim(), count: String(card.listed) })];
    const [[rest, fleet], runs] = await Promise.all([ask(cardOf("")), allRuns(run)]);
    const shown = [...(await Promise.all(jobNames(status, fleet).map(cardOf).map(ask))), [rest, fleet]];
    if (refresh !== refreshes)
        return stateOf(status, fleet);
    const isMissed = find.value !== "" && shown.every(([, { matching }]) => matching === 0);
    setText(byId("connected"), isMissed ? "No board has such a name." : fleet.total === 0 ? "" : `${fleet.connected.toLocaleString("en")} of ${count(fleet.total, "board")} connected`);
    find.hidden = fleet.total <= listedAtFirst && find.value === "";
    update(byId("unknown"), status.unknown_boards.map((board) => make("p", "trouble", `Unknown board: ${board} is refused; if it is yours, it needs a new token`)));
    byId("next").hidden = status.state !== "idle";
    setText(byId("start-command"), signet(run, "start job.toml"));
    showUpgrades(run, fleet.upgrades);
    const list = byId("jobs");
    if (list.children.length !== shown.length || shown.some(([card], i) => list.children[i] !== card.element))
        list.replaceChildren(...shown.map(([card]) => card.element));
    const nights = runs.filter(({ id }) => /^\d+$/.test(id)).sort((a, b) => a.time - b.time);
    for (const [card, boards] of shown)
        card.show(run, nights.filter(({ job }) => job === card.name), boards);
    return stateOf(status, fleet);
}
