import { showBoard, showBoards, summary } from "./boards.js";
import { Chart } from "./chart.js";
import { NoAnswer, askBoard, askRun } from "./data.js";
import { byId, child, make, setMood, setText } from "./dom.js";
import { bytes, count, number, percent, time } from "./words.js";
const every = 2000;
const charts = {
    accuracy: new Chart("Test accuracy", (value) => percent(value, 1)),
    loss: new Chart("Training loss", (value) => number(value)),
    rate: new Chart("Rate (size of a step)", (value) => number(value, 3)),
    agreement: new Chart("Agreement of the votes", (value) => percent(value)),
    voters: new Chart("Boards that voted", (value) => number(value)),
};
const newest = byId("newest");
let run = null;
let stands = false;
let timer = 0;
let answeredAt = "";
function answer(id, mood, word, why) {
    const box = byId(id);
    setText(child(box, ".word"), word);
    setMood(child(box, ".word"), mood);
    setText(child(box, ".why"), why);
}
function showLearning({ learning, status, evaluations }) {
    const words = {
        improves: ["good", "Yes"],
        level: ["good", "It has levelled off"],
        fails: ["bad", "No"],
        unknown: ["off", "Too early to tell"],
    };
    const [mood, word] = words[learning.state] ?? ["off", learning.state];
    const accuracy = status.test_accuracy ?? evaluations.accuracy.at(-1) ?? null;
    const judged = accuracy === null ? "" : `${percent(accuracy, 1)} of the test data are right; `;
    answer("learning", mood, word, judged + learning.text);
}
function showQuality({ status: { quality: q } }) {
    const facts = [];
    const result = (name, accuracy, loss, about = "") => {
        if (accuracy === null && loss === null)
            return;
        facts.push([name, (accuracy === null ? `loss ${number(loss)}` : percent(accuracy, 1)) + (about === "" ? "" : ` (${about})`)]);
    };
    result("This model", q.accuracy, q.loss, `after ${count(q.round, "round")}`);
    result("Trivial answer", q.trivial_accuracy, q.trivial_loss, q.trivial);
    result("Starting model", q.start_accuracy, q.start_loss);
    result("Worst board", q.worst_accuracy, q.worst_loss, q.worst_board);
    for (const { name, samples, recall, precision } of q.rare_classes) {
        const right = precision === null ? "" : `, precision ${percent(precision)}`;
        facts.push([`Rare class '${name}'`, `recall ${percent(recall)}${right} (${count(samples, "sample")})`]);
    }
    if (q.warnings.length > 0)
        answer("quality", "bad", "Check it before you use it", q.warnings.join(" "));
    else if (q.trivial === "")
        answer("quality", "off", "There is no trivial answer to compare with", "");
    else
        answer("quality", "good", "It is not behind the trivial answer", "");
    byId("quality").hidden = facts.length + q.warnings.length === 0;
    child(byId("quality"), ".facts").replaceChildren(...facts.flatMap(([name, value]) => [make("dt", "", name), make("dd", "", value)]));
}
function showWaiting({ status, newest: rounds }) {
    if (status.ended !== "") {
        answer("waiting", "off", "For nothing: the run is over", status.ended);
        return;
    }
    const last = rounds.elapsed_s.length - 1;
    const passed = (rounds.elapsed_s[last] ?? 0) - (rounds.elapsed_s[0] ?? 0);
    const pace = passed > 0 ? `${number(last / passed)} rounds a second lately` : "rounds follow each other";
    if (status.waiting !== "" && (stands || status.state !== "collecting"))
        answer("waiting", "wait", "For boards", status.waiting);
    else
        answer("waiting", "good", "For nothing", pace);
}
function showTakingPart({ status, boards }) {
    const live = boards.state.filter((state) => ["voting", "ready", "loading", "abstaining"].includes(state)).length;
    const mood = live === 0 ? "bad" : live < boards.name.length || live < status.agents_wanted ? "wait" : "good";
    const of = Math.max(boards.name.length, status.agents_wanted);
    answer("taking-part", mood, `${live.toLocaleString("en")} of ${count(of, "board")}`, boards.name.length === 0 ? "none has come yet" : summary(boards));
}
function showAgreement({ agreement }) {
    setText(byId("agreement"), agreement === null ? "" : `On average ${percent(agreement)} of a board's signs are those of the majority.`);
}
function showProgress({ status, seconds_left: left }) {
    const bar = byId("progress");
    bar.max = Math.max(1, status.rounds);
    bar.value = status.round;
    const [done, rest] = byId("progress-text").children;
    if (done)
        setText(done, `${status.round.toLocaleString("en")} of ${count(status.rounds, "round")}, ${time(status.training_s)} of training`);
    if (rest)
        setText(rest, left === null ? "" : `about ${time(left)} left`);
}
function showCharts({ rounds, newest: single, evaluations }) {
    const shown = newest.checked ? single : rounds;
    const from = shown.round[0] ?? 0;
    const judged = evaluations.round.map((round, i) => [round, evaluations.accuracy[i] ?? null]).filter(([round]) => round >= from);
    charts.accuracy.show({ x: judged.map(([round]) => round), y: judged.map(([, accuracy]) => accuracy) });
    const x = shown.round.map((round, i) => round + (shown.count[i] ?? 1));
    charts.loss.show({ x, y: shown.loss });
    charts.rate.show({ x, y: shown.rate });
    charts.agreement.show({ x, y: shown.margin.map((margin) => (margin === null ? null : (1 + margin) / 2)) });
    charts.voters.show({ x, y: shown.voters });
}
function showBytes({ status, float32_up: up, float32_down: down }) {
    const sent = status.bytes_up + status.bytes_down;
    const most = Math.max(1, sent, up + down);
    const line = (text, size, kind) => {
        const box = make("div");
        const bar = make("b", kind);
        bar.style.width = `${String((100 * size) / most)}%`;
        box.append(make("span", "", `${text}: ${bytes(size)}`), bar);
        return box;
    };
    const lines = [line("signs", sent, ""), line("32-bit numbers", up + down, "float32")];
    if (sent > 0 && up > 0)
        lines.push(make("p", "note", `Up ${bytes(status.bytes_up)}, down ${bytes(status.bytes_down)}, since the coordinator started. 32-bit gradients and their means would be ${number((up + down) / sent)} times as much.`));
    byId("bytes").replaceChildren(...lines);
}
function showDisk({ disk }) {
    setText(byId("footer"), disk === null ? "" : `Written to the coordinator's disk since it started: ${bytes(disk.written)}, at most ${bytes(disk.per_day)} a day.`);
}
function showState({ status }) {
    const states = {
        waiting: ["wait", "waits for boards"],
        collecting: ["good", "is training"],
        ending: ["off", "is ending"],
        ended: ["off", "has ended"],
    };
    const [mood, text] = states[status.state] ?? ["off", status.state];
    setText(byId("job"), status.job);
    setText(byId("state"), text);
    setMood(byId("state"), mood);
    document.title = `${String(Math.floor((100 * status.round) / Math.max(1, status.rounds)))} % ${status.job} – Signet`;
}
function showRun() {
    if (run === null)
        return;
    showState(run);
    showLearning(run);
    showQuality(run);
    showWaiting(run);
    showTakingPart(run);
    showProgress(run);
    showBoards(run.boards);
    showAgreement(run);
    showCharts(run);
    showBytes(run);
    showDisk(run);
}
function boardAsked() {
    const match = /^#board\/(.+)$/.exec(location.hash);
    if (match?.[1] === undefined)
        return null;
    try {
        return decodeURIComponent(match[1]);
    }
    catch {
        return null;
    }
}
function showView() {
    byId("run").hidden = run === null || boardAsked() !== null;
    byId("board").hidden = boardAsked() === null;
}
function showTrouble(error) {
    const refused = error instanceof NoAnswer && error.refused;
    const why = error instanceof Error ? error.message : String(error);
    const ended = run !== null && (run.status.ended !== "" || run.status.state === "ending");
    const then = ended ? " The run had ended." : " It may be stopped or out of reach; this page goes on by itself when it answers.";
    setText(byId("trouble"), refused ? why : why + then + (answeredAt === "" ? "" : ` What follows is of ${answeredAt}.`));
    byId("trouble").hidden = false;
}
async function refresh() {
    window.clearTimeout(timer);
    const name = boardAsked();
    try {
        if (name === null) {
            const now = await askRun();
            stands = now.status.round === run?.status.round;
            run = now;
        }
        else {
            const board = await askBoard(name);
            if (boardAsked() === name)
                showBoard(board);
        }
        answeredAt = new Date().toLocaleTimeString();
        byId("trouble").hidden = true;
    }
    catch (error) {
        showTrouble(error);
    }
    showView();
    if (name === null)
        showRun();
    window.clearTimeout(timer);
    if (!document.hidden)
        timer = window.setTimeout(() => void refresh(), every);
}
for (const chart of Object.values(charts))
    byId("charts").append(chart.element);
newest.addEventListener("change", showRun);
window.addEventListener("resize", () => {
    for (const chart of Object.values(charts))
        chart.draw();
});
window.addEventListener("hashchange", () => {
    showView();
    void refresh().then(() => {
        if (boardAsked() !== null)
            byId("board-name").focus();
    });
});
document.addEventListener("visibilitychange", () => {
    if (!document.hidden)
        void refresh();
});
void refresh();
