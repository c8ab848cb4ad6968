import { refreshAlarmLink, refreshAlarms } from "./alarms.js";
import { showBoard, showBoards, summary } from "./boards.js";
import { Chart } from "./chart.js";
import { checkProgress, noteAnswer, noteReturn, noteTrouble, outdatedState } from "./contact.js";
import { serveCopyButtons } from "./copy.js";
import { NoAnswer, askBoard, askFleet, askRun, isOver, trafficOf } from "./data.js";
import { byId, setText, setWord, showAnswer } from "./dom.js";
import { refreshFleet } from "./fleet.js";
import { showAttention } from "./health.js";
import { showBoardModels } from "./models.js";
import { sharedMark, showResults } from "./results.js";
import { refreshRuns } from "./runs.js";
import { boardResults } from "./board_results.js";
import { bytes, capital, count, number, percent, progress, runState, signet, time, wrongIn1000, wrongOf } from "./words.js";
const views = ["fleet", "alarms", "run", "runs", "board"];
const every = 2000;
const everyInBackground = 30_000;
const charts = {
    accuracy: new Chart("Accuracy", (value) => percent(value, 1), "share"),
    falseAlarms: new Chart("False alarms in 1,000", (value) => number(value)),
    mistakes: new Chart("Mistakes in 1,000", (value) => number(value)),
    testLoss: new Chart("Evaluation loss", (value) => number(value, 4)),
    testError: new Chart("Evaluation error (RMS)", (value) => number(value)),
    loss: new Chart("Training loss", (value) => number(value, 4)),
    rate: new Chart("Learning rate", (value) => number(value, 3)),
    agreement: new Chart("Size of the majority", (value) => percent(value, 1), "share"),
    voters: new Chart("Boards that voted", (value) => number(value), "count"),
};
const newest = byId("newest");
let run = null;
let runId = null;
let board = null;
let fleetBoard;
let fleetState;
let alarmState;
let stands = false;
let neededBoards = null;
let timer = 0;
function showLearning({ learning, status }) {
    const words = {
        improves: ["good", "Yes"],
        level: ["good", "It has levelled off"],
        fails: ["bad", "No"],
        unknown: ["off", "Too early to tell"],
    };
    const [mood, word] = words[learning.state] ?? ["off", learning.state];
    byId("learning").hidden = status.round === 0 || isOver(status) || status.privacy_epsilon !== null || status.continued !== "";
    showAnswer("learning", mood, word, capital(learning.text));
}
function nextStep(shown, state) {
    const { status, earlier, open_run: openRun } = shown;
    const problems = status.jobs.find(({ name }) => name === status.job)?.problems ?? [];
    const canTrain = !problems.some(({ problem, needs_action: needsAction }) => problem === "spent_budget" && needsAction);
    if (!status.serving || !isOver(status) || !canTrain)
        return "";
    if (!["stopped", "interrupted"].includes(state))
        return earlier ? "" : `Begin another run with: \`${signet(shown, "start JOB")}\``;
    if (!/^\d+$/.test(status.id))
        return "";
    return earlier && openRun !== "" ? `It can be continued when run ${openRun} is over` : `Continue it with: \`${signet(shown, `resume ${status.id}`)}\``;
}
function showWaiting(shown) {
    const { status, newest: rounds, good, earlier } = shown;
    const origin = status.continued === "" ? "" : `It continues the model of run ${status.continued}. `;
    const rule = status.rule === "" ? "" : `${origin}Voting rule: ${status.rule}`;
    const say = (mood, word, ...why) => {
        showAnswer("waiting", mood, capital(word), why.filter((part) => part !== "").map(capital).join(". "));
    };
    byId("waiting").hidden = status.state === "idle";
    const [mood, state] = runState(status);
    const last = rounds.elapsed_s.length - 1;
    const passed = (rounds.elapsed_s[last] ?? 0) - (rounds.elapsed_s[0] ?? 0);
    const pace = passed >= 2 ? last / passed : status.round / Math.max(status.training_s, 1e-3);
    if (status.ended !== "" || status.state === "starting") {
        const kept = good || earlier || status.standing === "declined" || mood === "busy" || !isOver(status) ? "" : "The boards keep their models";
        say(mood, state, status.ended === state ? "" : status.ended, kept, ...(status.withheld === "" ? status.slow_boards : []), rule, nextStep(shown, state));
    }
    else if (status.waiting !== "" && (stands || status.state !== "collecting")) {
        const [, what = "", why = ""] = /^(.*?)(?:[:;] (.*))?$/s.exec(status.waiting.replace(/\bagent(?=s?(?:$|[ :;,]))/g, "board")) ?? [];
        say("wait", what, why, status.round > 0 ? rule : "");
    }
    else
        say("busy", pace >= 1 || pace === 0 ? `Running, ${number(pace, 3)} rounds per second` : `Running, ${time(1 / pace)} per round`, rule);
}
function showTakingPart({ status }, all) {
    const why = all.length === 0 ? "No board has connected yet" : summary(all);
    byId("taking-part").hidden = status.state === "starting" || (isOver(status) && all.length === 0);
    if (status.ended !== "") {
        showAnswer("taking-part", "off", count(status.agents_known, "board"), why);
    }
    else {
        const of = Math.max(all.filter(({ state }) => state.mood !== "off").length, status.agents_live, status.agents_wanted);
        const working = all.filter(({ state }) => state.mood === "good").length;
        const troubled = all.some(({ mood }) => mood === "bad" || mood === "wait");
        showAnswer("taking-part", working < of || troubled ? "wait" : "good", `${working.toLocaleString("en")} of ${count(of, "board")}`, why);
    }
}
function knowsModels({ status, earlier }) {
    return !earlier && (status.serving || !isOver(status));
}
function showJoining(shown) {
    const { status, has_keys: keys, address } = shown;
    setText(byId("token-command"), signet(shown, "token"));
    byId("join-with-token").hidden = !keys;
    byId("join-without-keys").hidden = keys;
    byId("join-others").hidden = !/\/\/(127\.|localhost|\[::1\])/.test(address);
    setText(byId("join-command"), `signet-agent serve --name NAME --coordinator ${address} --data PATH`);
    const place = byId(status.state === "idle" && viewOf(shown) === "fleet" ? "first-step" : "join-place");
    if (byId("join").parentElement !== place)
        place.append(byId("join"));
    const needsBoards = ["idle", "waiting"].includes(status.state);
    if (needsBoards !== neededBoards)
        byId("join").open = needsBoards;
    neededBoards = needsBoards;
}
function showProgress(shown) {
    const { status, seconds_left: left, planned_rounds: planned } = shown;
    byId("progress-section").hidden = status.round === 0;
    const bar = byId("progress");
    bar.hidden = isOver(status) || status.ended !== "";
    bar.max = Math.max(1, status.rounds);
    bar.value = status.round;
    const isStalled = stands && status.waiting !== "" && (left ?? 0) < status.rounds - status.round;
    const rest = left === null || isStalled ? "" : `, about ${time(left)} left`;
    const early = status.ended === "" && status.rounds < planned ? `. It will end early, after round ${status.rounds.toLocaleString("en")}, because its result has stopped improving.` : "";
    setText(byId("progress-text"), `${progress(shown)}, ${time(status.training_s)} of training${rest}${early}`);
}
function showCharts({ rounds, newest: single, evaluations, status }) {
    byId("charts-section").hidden = byId("votes-section").hidden = rounds.round.length === 0;
    const shown = newest.checked ? single : rounds;
    const from = shown.round[0] ?? 0;
    const judged = evaluations.round.map((round, i) => [round, evaluations.accuracy[i] ?? null, evaluations.loss[i] ?? null]).filter(([round]) => round >= from);
    const inUnits = status.quality.targets.length > 0 && status.quality.loss !== status.quality.mean_error;
    const wrong = wrongOf(status.quality);
    charts.accuracy.show({ x: judged.map(([round]) => round), y: judged.map(([, accuracy]) => (wrong === "" ? accuracy : null)) });
    for (const [chart, name] of [[charts.falseAlarms, "false alarms"], [charts.mistakes, "mistakes"]])
        chart.show({ x: judged.map(([round]) => round), y: judged.map(([, accuracy]) => (wrong === name && accuracy !== null ? wrongIn1000(accuracy) : null)) });
    charts.testLoss.show({ x: judged.map(([round]) => round), y: judged.map(([, accuracy, loss]) => (accuracy === null && !inUnits ? loss : null)) });
    charts.testError.show({ x: judged.map(([round]) => round), y: judged.map(([, , loss]) => (inUnits && loss !== null ? Math.sqrt(loss) : null)) });
    const points = { from: shown.round.map((round) => round + 1), x: shown.last.map((round) => round + 1) };
    const majority = (margin) => (margin === null ? null : (1 + margin) / 2);
    charts.loss.show({ ...points, y: shown.loss, last: status.train_loss });
    charts.rate.show({ ...points, y: shown.rate, last: status.rate });
    charts.agreement.show({ ...points, y: shown.margin.map(majority), last: majority(single.margin.at(-1) ?? null) });
    charts.voters.show({ ...points, y: shown.voters, last: single.voters.at(-1) ?? null });
    byId("majority").hidden = charts.agreement.element.hidden;
    if (!newest.checked && byId("charts").querySelector(".chart:not([hidden])") === null)
        byId("charts-section").hidden = true;
}
function showTraffic({ status, dimension }) {
    const total = trafficOf(status);
    byId("traffic").hidden = total === null;
    if (total === null)
        return;
    const float32 = dimension === 0 ? "" : ` As many rounds with 32-bit gradients would take ${bytes(2 * 4 * dimension * status.round)}.`;
    setText(byId("traffic"), `Traffic: ${bytes(total)} for each board (${bytes(status.bytes_up_per_agent)} sent, ${bytes(status.bytes_down_per_agent)} received).${float32}`);
}
function runName({ status, earlier }) {
    if (status.job === "")
        return earlier ? `Run ${status.id}` : "Signet";
    return status.serving || earlier ? `Run ${status.id}: ${status.job}` : status.job;
}
function showRun(shown) {
    const boards = boardResults(shown);
    byId("earlier").hidden = !shown.earlier || shown.users > 0;
    byId("boards-section").hidden = boards.length === 0;
    showAttention(shown);
    showWaiting(shown);
    showLearning(shown);
    showTakingPart(shown, boards);
    showProgress(shown);
    showResults(shown, boards);
    showBoards(boards, !shown.earlier);
    const isAdapted = shown.status.quality.adapted_boards > 0;
    const subject = isAdapted ? "Results are those of the shared model, before the boards adapt it. They" : "Results";
    const results = boards.some(({ loss }) => loss !== null) ? `${subject} are measured on each board's held-out samples. ` : "";
    setText(byId("charts-heading"), `Training curves${sharedMark(shown.status.quality)}`);
    setText(byId("agreement"), results + (boards.some(({ agreement }) => agreement !== null) ? "“Agree” is the share of a board's signs that matched the result in its last rounds." : ""));
    showCharts(shown);
    showTraffic(shown);
}
function showTitle(title, [mood, state] = ["off", ""], brief = state) {
    setText(byId("title"), title);
    const outdated = outdatedState();
    setWord(byId("state"), outdated === "" ? mood : "wait", outdated === "" ? state : outdated);
    document.title = [...new Set([outdated === "" ? capital(brief) : outdated, title, "Signet"])].filter((part) => part !== "").join(" – ");
}
function showFrame(shown, view) {
    const { status, earlier, disk } = shown;
    for (const link of ["fleet", "alarms", "run", "runs"])
        byId(`to-${link}`).ariaCurrent = String(link === view && !earlier);
    byId("to-fleet").hidden = !status.serving && earlier;
    byId("to-alarms").hidden = !status.serving;
    byId("fleet-ended").hidden = knowsModels(shown);
    byId("to-run").hidden = status.state === "idle";
    byId("to-runs").hidden = shown.runs < 2;
    setText(byId("to-run"), earlier ? "Latest run" : isOver(status) ? "Last run" : "Current run");
    byId("problem").hidden = status.problem === "";
    setText(byId("problem"), isOver(status) ? `The run cannot continue: ${status.problem}` : capital(status.problem));
    byId("join").hidden = view !== "fleet" && (view !== "run" || isOver(status));
    showJoining(shown);
    setText(byId("footer"), disk === null ? "" : `Written to the coordinator's disk since it started: ${bytes(disk.written)} (limit: ${bytes(disk.per_day)} per day).`);
}
function show() {
    if (runId !== asked("run"))
        run = null;
    const view = run === null ? null : viewOf(run);
    for (const one of views)
        byId(`${one}-view`).hidden = one !== view;
    if (run === null || view === null) {
        showTitle("Signet");
        return;
    }
    showFrame(run, view);
    byId("no-runs").hidden = !(view === "runs" ? run.runs === 0 : view === "run" && run.status.state === "idle");
    const [{ status }, name] = [run, asked("board")];
    if (name !== null) {
        const known = fleetBoard?.name === name && knowsModels(run) ? fleetBoard : undefined;
        showTitle(name, known && [known.states[0].mood, known.states[0].text]);
        showBoardModels(run, known);
        byId("no-board").hidden = fleetBoard !== undefined;
        showBoard(status.job === "" ? "" : runName(run), boardResults(run).find((one) => one.name === name), board?.agent.name === name ? board : null);
    }
    else if (view === "run") {
        const done = status.state === "collecting" ? `${String(Math.floor((100 * status.round) / Math.max(1, status.rounds)))} %` : undefined;
        showTitle(runName(run), runState(status), done);
        showRun(run);
    }
    else if (view === "fleet")
        showTitle("Your fleet", knowsModels(run) ? fleetState : ["off", "the run is over"]);
    else if (view === "alarms")
        showTitle(asked("alarms") === null ? "Alarms" : `Alarms of ${asked("alarms") ?? ""}`, alarmState);
    else
        showTitle("All runs");
}
function asked(kind) {
    const prefix = `#${kind}/`;
    if (!location.hash.startsWith(prefix) || location.hash === prefix)
        return null;
    try {
        return decodeURIComponent(location.hash.slice(prefix.length));
    }
    catch {
        return null;
    }
}
function viewOf(shown) {
    if (asked("board") !== null)
        return "board";
    if (shown.status.serving && /^#alarms($|\/)/.test(location.hash))
        return "alarms";
    if (/^#runs($|\/)/.test(location.hash))
        return "runs";
    if (shown.earlier || location.hash === "#run" || asked("run") !== null)
        return "run";
    return shown.status.serving || location.hash === "#fleet" ? "fleet" : "run";
}
async function refreshBoard(name, { boards }) {
    [fleetBoard] = (await askFleet({ name })).boards;
    board = fleetBoard === undefined || boards.name.includes(name) ? await askBoard(name) : null;
}
async function refreshFleetState(shown, unanswered) {
    const state = await refreshFleet(shown);
    return state[0] === "good" && unanswered > 0 ? ["wait", count(unanswered, "unanswered alarm")] : state;
}
async function refresh() {
    window.clearTimeout(timer);
    const [name, id] = [asked("board"), asked("run")];
    const isOutdated = () => name !== asked("board") || id !== asked("run");
    try {
        const now = await askRun(id);
        if (isOutdated())
            return;
        stands = now.status.round === run?.status.round;
        [run, runId] = [now, id];
        checkProgress(now);
        const unanswered = now.status.serving ? await refreshAlarmLink() : 0;
        if (name !== null)
            await refreshBoard(name, now);
        else if (viewOf(now) === "fleet")
            fleetState = await refreshFleetState(now, unanswered);
        else if (viewOf(now) === "alarms")
            alarmState = await refreshAlarms(now, asked("alarms"));
        else if (viewOf(now) === "runs")
            await refreshRuns(now);
        else if (!now.earlier && !knowsModels(now))
            await refreshFleet(now);
        noteAnswer();
    }
    catch (error) {
        if (isOutdated())
            return;
        if (id !== null && error instanceof NoAnswer && error.status === 404)
            run = null;
        noteTrouble(error, run);
    }
    show();
    window.clearTimeout(timer);
    timer = window.setTimeout(() => void refresh(), document.hidden ? everyInBackground : every);
}
for (const chart of [charts.accuracy, charts.falseAlarms, charts.mistakes, charts.testLoss, charts.testError, charts.loss])
    byId("charts").append(chart.element);
for (const chart of [charts.rate, charts.agreement, charts.voters])
    byId("vote-charts").append(chart.element);
newest.addEventListener("change", show);
serveCopyButtons();
for (const view of [byId("fleet-view"), byId("alarms-view"), byId("runs-view")])
    for (const event of ["input", "click"])
        view.addEventListener(event, () => void refresh());
window.addEventListener("hashchange", () => {
    show();
    window.scrollTo(0, 0);
    byId("title").focus();
    void refresh();
});
document.addEventListener("visibilitychange", () => {
    if (document.hidden)
        return;
    noteReturn(everyInBackground);
    show();
    void refresh();
});
void refresh();
