import { askFleet } from "./data.js";
import { byId, child, command, downloadLink, link, make, runLink, setText, showAnswer, table, tableRow, update } from "./dom.js";
import { capital, count, date, number, result, signet, time } from "./words.js";
const listedAtFirst = 12;
const listedPerClick = 100;
const problemWords = {
    failed: { mood: "bad", one: "has failed", many: "have failed" },
    absent: { mood: "wait", one: "is not connected", many: "are not connected" },
    no_trainer: { mood: "wait", one: "has no trainer", many: "have no trainer" },
    unfit_data: { mood: "wait", one: "has unfit data", many: "have unfit data" },
    shrunken_log: { mood: "wait", one: "has a shrunken log", many: "have shrunken logs" },
    too_slow: { mood: "wait", one: "is too slow", many: "are too slow" },
    paused: { mood: "wait", one: "paused during the last run", many: "paused during the last run" },
    misses_runs: { mood: "wait", one: "has missed every run for a week", many: "have missed every run for a week" },
    slow_rows: { mood: "wait", one: "has slower rows that are left out", many: "have slower rows that are left out" },
    not_in_last_run: { mood: "wait", one: "was not in the last run", many: "were not in the last run" },
    odd_data: { mood: "wait", one: "has odd data", many: "have odd data" },
    no_new_data: { mood: "wait", one: "has no new data", many: "have no new data" },
    lasting_anomaly: { mood: "wait", one: "has a lasting anomaly", many: "have a lasting anomaly" },
    shared_key: { mood: "wait", one: "shares its key with another board", many: "share their keys with other boards" },
    no_model: { mood: "wait", one: "has no model", many: "have no model" },
    not_arrived: { mood: "wait", one: "has not received its model", many: "have not received their models" },
    declined: { mood: "wait", one: "has declined several models", many: "have declined several models" },
    older_agent: { mood: "wait", one: "has an older agent", many: "have an older agent" },
    inaccurate: { mood: "wait", one: "loses to the trivial answer", many: "lose to the trivial answer" },
};
const find = byId("fleet-find");
const more = byId("fleet-more");
let listed = listedAtFirst;
let fleet = null;
function line(className, ...parts) {
    const element = make("p", className);
    element.append(...parts);
    return element;
}
function runOf({ id, listed: isListed }) {
    return isListed ? runLink(id, `run ${id}`) : make("span", "", `run ${id}`);
}
function inUse(model) {
    const job = make("b", "", model.job === "" ? "" : `${model.job}: `);
    if (model.id === "")
        return line("", job, ["private", "older_agent"].includes(model.state) ? "model not known" : "no model");
    const about = model.since === null || model.since === 0 ? "" : `, ${time(Math.max(0, Date.now() / 1000 - model.since))} old`;
    const score = result(model, []);
    return line("", job, runOf(model), about, score === "–" ? "" : " · ", make("span", model.problems.includes("inaccurate") ? "bad" : "", score === "–" ? "" : score));
}
function offerLines({ state, offered, reason }) {
    switch (state) {
        case "failed": return [line("bad", `Could not take run ${offered}: ${reason}`)];
        case "declined": return [line("note", `Declined run ${offered}: ${reason}`)];
        case "pending": return [line("note", `Run ${offered} is offered`)];
        case "unchecked": return [line("note", "The job's first model, saved during its run without a check")];
        case "private": return [line("note", `Private: it ${offered === "" ? "" : `has received run ${offered}, and `}does not say which model it uses`)];
        case "no_files": return [line("note", capital(reason))];
        default: return [];
    }
}
function liveLines(model) {
    if (model.live_error === null)
        return [];
    const text = `Live error ${number(model.live_error)}, trivial answer ${number(model.live_trivial_error)} (${count(model.live_forecasts, "forecast")})`;
    return [line(model.problems.includes("inaccurate") ? "wait" : "note", text)];
}
function boardLines(board) {
    const models = board.models.filter(({ state }) => state !== "other_data");
    const lines = models.flatMap((model) => [inUse(model), ...offerLines(model), ...liveLines(model)]);
    if (models.length === 0)
        lines.push(line("note", "No model yet"));
    if (board.failure !== "" && board.problems.length > 0)
        lines.push(line("bad", capital(board.failure)));
    for (const problem of board.problems.filter((one) => !["failed", "absent"].includes(one)))
        lines.push(line(problemWords[problem].mood, `It ${problemWords[problem].one}`));
    if (!board.connected)
        lines.push(line("note", board.heard === null ? "It has never connected" : `Last contact ${date(board.heard)}`));
    return lines;
}
function connection({ connected, problems: [worst] }) {
    return make("span", worst === undefined ? (connected ? "good" : "off") : problemWords[worst].mood, connected ? "● connected" : "– not connected");
}
function row(board) {
    const [item, head] = [make("li"), make("div", "row")];
    head.append(link(`#board/${encodeURIComponent(board.name)}`, board.name, "name"), connection(board));
    item.append(head, ...boardLines(board));
    return item;
}
function showSummary({ status }, { total, connected, problems }, isOpen) {
    const troubled = problems.reduce((sum, { boards }) => sum + boards, 0);
    const why = problems.map(({ problem, boards }) => `${boards.toLocaleString("en")} ${problemWords[problem][boards === 1 ? "one" : "many"]}`);
    const worst = problems[0]?.problem;
    byId("fleet-summary").hidden = total === 0 || (isOpen && worst === undefined);
    const sick = status.jobs.filter(({ healthy }) => !healthy).length;
    if (worst === undefined && sick > 0)
        showAnswer("fleet-summary", "wait", `${count(sick, "job")} need${sick === 1 ? "s" : ""} attention`, "No single board has a problem");
    else if (worst === undefined)
        showAnswer("fleet-summary", "good", "No problems", `${count(connected, "board")} connected`);
    else
        showAnswer("fleet-summary", problemWords[worst].mood, `${troubled.toLocaleString("en")} of ${count(total, "board")} need${troubled === 1 ? "s" : ""} attention`, why.join(", "));
}
function showModelsInUse({ in_use: models }) {
    const cell = (content) => {
        const element = make("td", "text");
        element.append(content);
        return element;
    };
    const rows = models.map((model) => tableRow(model.job, [cell(runOf(model)), model.boards.toLocaleString("en"), cell(model.listed ? downloadLink(model.id) : "")]));
    byId("in-use").hidden = rows.length === 0;
    update(byId("in-use"), [table(["job", "in use", "boards", ""], rows)]);
}
export function showHealth(run) {
    const { status, earlier } = run;
    const item = (mood, name, text, ...remedies) => {
        const element = make("li");
        element.append(make("b", mood, `${mood === "good" ? "✓" : mood === "off" ? "–" : "!"} ${name}: `), text, ...remedies);
        return element;
    };
    const typed = (words) => command(words.startsWith("signet ") ? signet(run, words.slice("signet ".length)) : words);
    const remedy = ({ remedy: text, command: words }) => line("remedy", ...text.split("`").map((part, i) => (i % 2 === 0 ? part : typed(part))), ...(words === "" ? [] : [": ", typed(words)]));
    const jobs = [...status.jobs].sort((a, b) => Number(a.healthy) - Number(b.healthy));
    const items = [
        ...status.unknown_boards.map((board) => item("wait", "Unknown board", `${board} is refused; if it is yours, it needs a new token`)),
        ...jobs.map(({ name, healthy, text, good_run: good, problems }) => item(!healthy ? "wait" : good === "" ? "off" : "good", healthy ? name : `${name} needs attention`, text, ...problems.filter((one) => one.remedy !== "").map(remedy))),
    ];
    byId("health").hidden = earlier || items.length === 0;
    update(byId("health"), items);
}
export function showFleet(run, visible, isOpen, lists) {
    byId("fleet").hidden = byId("fleet-summary").hidden = !visible;
    if (fleet === null)
        byId("fleet-summary").hidden = true;
    if (!visible || fleet === null)
        return;
    showSummary(run, fleet, isOpen);
    showModelsInUse(fleet);
    update(byId("fleet-list"), lists ? fleet.boards.map(row) : []);
    byId("fleet-list").hidden = !lists || fleet.boards.length === 0;
    byId("fleet-empty").hidden = !lists || fleet.boards.length > 0;
    setText(byId("fleet-empty"), fleet.total === 0 ? "No board has connected yet." : "No board has such a name.");
    find.hidden = !lists || (fleet.total <= listedAtFirst && find.value === "");
    more.hidden = !lists || fleet.matching <= listedAtFirst;
    setText(more, fleet.matching <= listed ? "Show fewer" : `Show more (${(fleet.matching - listed).toLocaleString("en")} left)`);
}
export function showBoardModels(run, board) {
    const section = byId("board-models");
    section.hidden = board === undefined;
    if (board === undefined)
        return;
    const forced = board.models.filter(({ state }) => state === "declined").map(({ offered }) => line("note", `To use run ${offered} anyway: `, command(signet(run, `deploy ${offered} ${board.name} --force`))));
    update(child(section, "div"), [connection(board), line("note", board.software), ...boardLines(board), ...forced]);
}
export async function refreshFleet() {
    const question = () => ({ find: find.value.trim(), count: String(listed) });
    const asked = question();
    const answer = await askFleet(asked);
    if (JSON.stringify(asked) === JSON.stringify(question()))
        fleet = answer;
}
export function onFleetSelection(refresh) {
    find.addEventListener("input", refresh);
    more.addEventListener("click", () => {
        listed = (fleet?.matching ?? 0) <= listed ? listedAtFirst : listed + listedPerClick;
        refresh();
    });
}
