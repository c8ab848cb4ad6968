import { alarmsAddress, boardAddress, byId, join, link, make, prose, runLink, table, tableRow, update } from "./dom.js";
import { remedyLines } from "./health.js";
import { capital, count, date, figure, measured, number, result, time } from "./words.js";
export function runOf({ id, listed }) {
    return listed ? runLink(id, `run ${id}`) : make("span", "", `run ${id}`);
}
function inUse(model, retired = []) {
    if (model === undefined && retired.length > 0)
        return [`of the retired job${retired.length === 1 ? "" : "s"} ${retired.join(", ")}`];
    if (model === undefined || model.id === "")
        return [model?.state === "private" ? "not known" : "no model"];
    const since = model.since ?? 0;
    return [runOf(model), make("span", "age note", since === 0 ? "" : `, in use for ${time(Math.max(0, Date.now() / 1000 - since))}`)];
}
function isInaccurate(board, model) {
    return board.problems.includes("inaccurate") && model?.problems.includes("inaccurate") === true;
}
function offerText({ state, offered, reason }) {
    switch (state) {
        case "failed": return `Could not take run ${offered}: ${reason}`;
        case "declined": return `Declined run ${offered}: ${reason}`;
        case "held_back": return `Run ${offered} is held back: ${reason}`;
        case "pending": return `Run ${offered} is offered`;
        case "private": return `Private: it ${offered === "" ? "" : `has received run ${offered}, and `}does not say which model it uses`;
        case "current":
        case "other_data": return "";
        default: return capital(reason);
    }
}
function wrongOn({ is_of_faults: isOfFaults, alarms }) {
    return !isOfFaults ? "" : (alarms?.left_out_percent ?? null) === null ? "mistakes" : "false alarms";
}
function alarmTexts({ alarms, alarms_unknown: isUnknown }) {
    const [share, leftOut] = [alarms?.unanswered_in_1000 ?? 0, alarms?.left_out_percent ?? 0];
    return [
        isUnknown ? "Its alarms may be missing" : "",
        ...(alarms?.classes ?? []).map(({ name, count: all }) => `${count(all, "unanswered alarm")} of '${name}'`),
        share === 0 ? "" : `Its model names a fault in ${(share / 10).toFixed(1)} % of the last week's rows, including real faults, but not answered rows`,
        leftOut === 0 ? "" : `It leaves out ${String(leftOut)} % of its rows, which are near alarms`,
    ].filter((text) => text !== "");
}
function budgetText({ epsilon_max: limit, epsilon_left: left }) {
    return limit === null ? "" : `${left === null ? "?" : number(left)} of ${number(limit)}`;
}
function troubles({ failure, problems, connected, heard }) {
    const contact = heard === null ? "It has never connected" : `Last contact ${date(heard)}`;
    return [problems.length > 0 ? capital(failure) : "", connected ? "" : contact].filter((text) => text !== "");
}
export function reasons(boards, job) {
    return boards.flatMap((board) => {
        const texts = [...board.models.filter((model) => model.job === job).flatMap((model) => [offerText(model), ...alarmTexts(model)]), ...troubles(board)].filter((text) => text !== "");
        return texts.length === 0 ? [] : [join("p", "note", make("b", "", `${board.name}: `), ...prose(texts.join(". ")))];
    });
}
export function modelTable(boards, job) {
    const models = boards.map((board) => board.models.find((model) => model.job === job));
    const hasMistakes = models.some((model) => model !== undefined && wrongOn(model) === "mistakes");
    const scores = models.map((model) => (model === undefined ? null : measured(model, [], hasMistakes && model.is_of_faults ? "mistakes" : wrongOn(model))));
    const measure = scores.find((score) => score !== null)?.name;
    const hasLive = models.some((model) => (model?.live_error ?? null) !== null);
    const hasBudgets = boards.some((board) => budgetText(board) !== "");
    const rows = boards.map((board, i) => {
        const [model, score = null] = [models[i], scores[i]];
        const [live, trivial] = [model?.live_error ?? null, model?.live_trivial_error ?? null];
        const blamed = !isInaccurate(board, model) ? "" : live !== null && live > (trivial ?? Infinity) ? "live" : "score";
        const cells = [join("td", "figure", ...inUse(model, job === "" ? board.retired_jobs : []))];
        if (measure !== undefined)
            cells.push(make("td", blamed === "score" ? "bad" : "", score === null ? "–" : `${score.name === measure ? "" : `${score.name} `}${figure(score)}`));
        if (hasLive)
            cells.push(make("td", blamed === "live" ? "figure bad" : "figure", live === null ? "–" : `${number(live)} / ${number(trivial)}`));
        if (hasBudgets)
            cells.push(make("td", "figure", budgetText(board) === "" ? "–" : budgetText(board)));
        const [{ mood, text: state }] = board.states;
        cells.push(mood === "good" && model?.state === "declined" ? make("td", "off", `declined run ${model.offered}`) : make("td", mood, state));
        return tableRow(link(boardAddress(board.name), board.name, "name"), cells);
    });
    return table(["board", "model", ...(measure === undefined ? [] : [measure]), ...(hasLive ? ["live error / trivial"] : []), ...(hasBudgets ? ["epsilon left"] : []), "state"], rows);
}
function modelLines(model) {
    const score = result(model, [], wrongOn(model));
    const lines = [make("h2", "", model.job), join("p", "", ...inUse(model), score === "–" ? "" : ` · ${score}`), make("p", "note", offerText(model))];
    if (model.live_error !== null)
        lines.push(make("p", "note", `Live error ${number(model.live_error)}, trivial answer ${number(model.live_trivial_error)} (${count(model.live_forecasts, "forecast")})`));
    lines.push(...alarmTexts(model).map((text) => make("p", "note", text)));
    return lines;
}
function alarmsLink({ name, models }) {
    const unanswered = models.flatMap(({ alarms }) => alarms?.classes ?? []).reduce((sum, one) => sum + one.count, 0);
    return join("p", "", link(alarmsAddress(name), unanswered === 0 ? "Its alarms" : `Its alarms (${unanswered.toLocaleString("en")} unanswered)`, "all"));
}
export function showBoardModels(run, board) {
    update(byId("board-models"), board === undefined ? [] : [
        ...[board.software, ...troubles(board)].map((text) => make("p", "note", text)),
        ...(budgetText(board) === "" ? [] : [make("p", "", `Privacy budget: epsilon ${budgetText(board)} is left`)]),
        ...(run.status.serving ? [alarmsLink(board)] : []),
        ...board.states.slice(1).map(({ mood, text }) => make("p", mood, text)),
        ...remedyLines(run, board.remedies ?? []),
        ...board.models.filter(({ state }) => state !== "other_data").flatMap(modelLines),
    ]);
}
