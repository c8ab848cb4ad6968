import { askRuns, hasWorstBoard, leadsWithAdapted, scoreInUse, scoreOf } from "./data.js";
import { byId, downloadLink, join, make, runLink, setText, table, tableRow, update } from "./dom.js";
import { count, date, falseAlarmCount, fileName, percent, result, runState, time, wrongOf } from "./words.js";
const listed = 6;
const runsPerRefresh = 20;
const verdicts = { hardly_better: "hardly better than the trivial answer", no_better: "no better than the trivial answer" };
const list = byId("run-list");
const more = byId("more-runs");
const selected = new Set();
let listsAll = false;
let runs = [];
let fetchedAfter = "";
let skipped = 0;
function runResult(run) {
    if (run.is_untested)
        return "untested";
    if (falseAlarmCount(run) !== "")
        return `false alarms ${falseAlarmCount(run)}`;
    return result(scoreInUse(run), run.targets, wrongOf(run)) + (leadsWithAdapted(run) ? ", adapted" : "");
}
function classResult({ name, accuracy }, run) {
    if (!run.is_of_faults || accuracy === null)
        return percent(accuracy, 1);
    return name === run.normal_class ? result({ accuracy, loss: null, mean_error: null }, [], "false alarms") : `recall ${percent(accuracy, 1)}`;
}
function row(run) {
    const box = make("input");
    box.type = "checkbox";
    box.value = run.id;
    box.checked = selected.has(run.id);
    const [mood, state] = runState(run, run.good);
    const about = [mood === "bad" ? run.ended : count(run.round, "round") + (run.continued === "" ? "" : ` after run ${run.continued}`), date(run.time)];
    if (!run.is_of_faults && (run.trivial_accuracy !== null || run.trivial_loss !== null))
        about.push(`${verdicts[run.verdict] ?? "trivial answer"}: ${result(scoreOf(run, "trivial_"), run.targets)}`);
    if (hasWorstBoard(run))
        about.push(`worst board ${run.worst_board}: ${result(scoreOf(run, "worst_"), run.targets, wrongOf(run))}`);
    if (run.result_model !== "")
        about.push(`result of ${fileName(run.result_model)}${run.is_of_network ? ", network alone" : ""}`);
    const name = run.id.startsWith(run.job) ? run.id : `${run.id}: ${run.job}`;
    const remark = join("span", "remark", make("span", mood, state), ...about.filter((part) => part !== "").map((part) => ` · ${part}`));
    return join("li", "", join("label", "", box, runLink(run.id, name, "name"), make("span", "result", runResult(run)), remark));
}
function draw() {
    const newest = [...runs].reverse();
    update(list, (listsAll ? newest : newest.slice(0, listed)).map(row));
    more.hidden = runs.length <= listed;
    setText(more, listsAll ? "Show fewer" : `Show all ${String(runs.length)}`);
}
function group(title, cells, onlyDifferent = false) {
    const labels = [...new Set(cells.flatMap((one) => [...one.keys()]))];
    const rows = labels
        .map((label) => [label, cells.map((one) => one.get(label) ?? "–")])
        .filter(([, values]) => !onlyDifferent || new Set(values).size > 1)
        .map(([label, values]) => tableRow(label, values));
    const heading = tableRow(title, cells.map(() => ""));
    heading.className = "group";
    return rows.length === 0 ? [] : [heading, ...rows];
}
function settingsToCompare(chosen) {
    const all = chosen.map(({ settings = "" }) => new Map([...settings.matchAll(/^(\S+) = (.*)$/gm)].map(([, key = "", value = ""]) => [key, value])));
    const following = ["training.local_steps", "training.local_rate", "training.noise", "training.error_feedback", "vote.feedback"];
    if (new Set(all.map((one) => one.get("data.distribution"))).size > 1)
        for (const one of all)
            for (const key of following)
                one.delete(key);
    return all;
}
async function compare() {
    const chosenIds = () => runs.map(({ id }) => id).filter((id) => selected.has(id));
    const ids = chosenIds();
    const chosen = (await Promise.all(ids.map((id) => askRuns(id)))).flat();
    if (ids.join("/") !== chosenIds().join("/"))
        return;
    const line = (label, cell) => tableRow(label, chosen.map(cell));
    const rows = [
        line("Job", (run) => run.job),
        line("Result", (run) => runResult(run)),
        ...(chosen.every((run) => run.is_of_faults) ? [] : [line("Trivial answer", (run) => (run.is_of_faults ? "–" : result(scoreOf(run, "trivial_"), run.targets)))]),
        line("Rounds", (run) => run.round.toLocaleString("en")),
        line("Training time", (run) => time(run.training_s)),
        line("Voting rule", (run) => (run.rule === "" ? "–" : run.rule)),
        ...group("By board", chosen.map((run) => new Map(run.boards?.map((one) => [one.name, result(one, run.targets, wrongOf(run))])))),
        ...group("By class", chosen.map((run) => new Map(run.classes?.map((one) => [one.name, classResult(one, run)])))),
        ...group("Keys that differ", settingsToCompare(chosen), true),
        line("Model", (run) => join("td", "", run.model === "" ? "–" : downloadLink(run.id))),
    ];
    byId("comparison").hidden = chosen.length === 0;
    update(byId("comparison"), [table(["Run", ...chosen.map(({ id }) => id)], rows)]);
}
export async function allRuns({ runs: known, status }) {
    const news = [known, status.id, status.state].join("/");
    if (news !== fetchedAfter || ++skipped * runsPerRefresh >= known)
        [runs, fetchedAfter, skipped] = [await askRuns(), news, 0];
    return runs;
}
export async function refreshRuns(run) {
    await allRuns(run);
    draw();
    await compare();
}
list.addEventListener("input", ({ target }) => {
    const { checked, value } = target;
    if (checked)
        selected.add(value);
    else
        selected.delete(value);
});
more.addEventListener("click", () => {
    listsAll = !listsAll;
    draw();
});
