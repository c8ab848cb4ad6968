import { Chart } from "./chart.js";
import { askRuns, scoreOf } from "./data.js";
import { byId, downloadLink, make, runLink, setText, table, tableRow, update } from "./dom.js";
import { count, date, fileName, number, percent, result, runState, time } from "./words.js";
const listed = 6;
const runsPerRefresh = 20;
const verdicts = { hardly_better: "hardly better than the trivial answer", no_better: "no better than the trivial answer" };
const list = byId("run-list");
const more = byId("more-runs");
const selected = new Set();
const charts = new Map();
let listsAll = false;
let runs = [];
let fetchedAfter = "";
let skipped = 0;
function runResult(run) {
    return run.is_untested ? "untested" : result(run, run.targets);
}
function row(run) {
    const box = make("input");
    box.type = "checkbox";
    box.value = run.id;
    box.checked = selected.has(run.id);
    const [mood, state] = runState(run, run.good);
    const about = [mood === "bad" ? run.ended : count(run.round, "round") + (run.continued === "" ? "" : ` after run ${run.continued}`), date(run.time)];
    if (run.trivial_accuracy !== null || run.trivial_loss !== null)
        about.push(`${verdicts[run.verdict] ?? "trivial answer"}: ${result(scoreOf(run, "trivial_"), run.targets)}`);
    if (run.worst_board !== "")
        about.push(`worst board ${run.worst_board}: ${result(scoreOf(run, "worst_"), run.targets)}`);
    if (run.result_model !== "")
        about.push(`result of ${fileName(run.result_model)}${run.is_of_network ? ", network alone" : ""}`);
    const label = make("label");
    const name = run.id.startsWith(run.job) ? run.id : `${run.id}: ${run.job}`;
    const remark = make("span", "remark");
    remark.append(make("span", mood, state), ...about.filter((part) => part !== "").map((part) => ` · ${part}`));
    label.append(box, runLink(run.id, name, "name"), make("span", "figure", runResult(run)), remark);
    const item = make("li");
    item.append(label);
    return item;
}
export function showRunCharts() {
    const good = runs.filter((run) => run.good && !run.is_untested && /^\d+$/.test(run.id));
    const shown = new Set();
    for (const [job, last] of new Map(good.map((run) => [run.job, run]))) {
        const measure = last.accuracy !== null ? "accuracy" : last.mean_error !== null ? "mean_error" : "loss";
        const points = good.filter((run) => run.job === job && run[measure] !== null);
        if (points.length < 2)
            continue;
        const title = `${job}: ${measure.replace("_", " ")} of the offered models`;
        const chart = charts.get(title) ?? (measure === "accuracy" ? new Chart(title, (value) => percent(value, 1), "share", "run") : new Chart(title, (value) => number(value), "number", "run"));
        if (!charts.has(title))
            byId("run-charts").append(chart.element);
        charts.set(title, chart);
        shown.add(chart);
        chart.show({ x: points.map(({ id }) => Number(id)), y: points.map((run) => run[measure]) });
    }
    for (const chart of charts.values())
        chart.element.hidden = !shown.has(chart);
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
function settingsOf({ settings = "" }) {
    return new Map([...settings.matchAll(/^(\S+) = (.*)$/gm)].map(([, key = "", value = ""]) => [key, value]));
}
function settingsToCompare(chosen) {
    const all = chosen.map(settingsOf);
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
        line("Trivial answer", (run) => result(scoreOf(run, "trivial_"), run.targets)),
        line("Rounds", (run) => run.round.toLocaleString("en")),
        line("Training time", (run) => time(run.training_s)),
        line("Voting rule", (run) => (run.rule === "" ? "–" : run.rule)),
        ...group("By board", chosen.map(({ boards = [], targets }) => new Map(boards.map((one) => [one.name, result(one, targets)])))),
        ...group("By class", chosen.map(({ classes = [] }) => new Map(classes.map((one) => [one.name, percent(one.accuracy, 1)])))),
        ...group("Keys that differ", settingsToCompare(chosen), true),
        line("Model", (run) => {
            const cell = make("td");
            cell.append(run.model === "" ? "–" : downloadLink(run.id));
            return cell;
        }),
    ];
    byId("comparison").hidden = chosen.length === 0;
    update(byId("comparison"), [table(["Run", ...chosen.map(({ id }) => id)], rows)]);
}
export async function refreshRuns({ runs: known, status }) {
    const news = [known, status.id, status.state].join("/");
    if (news !== fetchedAfter || ++skipped * runsPerRefresh >= known) {
        runs = known > 1 ? await askRuns() : [];
        [fetchedAfter, skipped] = [news, 0];
    }
    byId("runs").hidden = byId("to-runs").hidden = runs.length === 0;
    draw();
    await compare();
}
export function onSelection(refresh) {
    list.addEventListener("change", ({ target }) => {
        const { checked, value } = target;
        if (checked)
            selected.add(value);
        else
            selected.delete(value);
        refresh();
    });
}
more.addEventListener("click", () => {
    listsAll = !listsAll;
    draw();
});
