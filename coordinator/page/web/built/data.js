export function scoreOf(figures, prefix) {
    const figure = (key) => figures[prefix + key] ?? null;
    return { accuracy: figure("accuracy"), balanced_accuracy: figure("balanced_accuracy"), loss: figure("loss"), mean_error: figure("mean_error") };
}
export function leadsWithAdapted(result) {
    return (result.adapted_accuracy !== null || result.adapted_loss !== null) && (result.balanced_accuracy ?? null) === null;
}
export function scoreInUse(result) {
    return leadsWithAdapted(result) ? scoreOf(result, "adapted_") : result;
}
export function trafficOf({ bytes_up_per_agent: up, bytes_down_per_agent: down }) {
    return up === null || down === null ? null : up + down;
}
export function hasWorstBoard({ worst_board: board, worst_accuracy: accuracy }) {
    return board !== "" && (accuracy ?? 0) < 1 - 1e-9;
}
export function isOver({ state }) {
    return ["ended", "done", "stopped", "failed", "killed", "unreadable"].includes(state);
}
export class NoAnswer extends Error {
    status;
    constructor(message, status) {
        super(message);
        this.status = status;
    }
}
export const patience = 10_000;
async function ask(path) {
    let response;
    let text;
    try {
        response = await fetch(path, { signal: AbortSignal.timeout(patience) });
        text = await response.text();
    }
    catch {
        throw new NoAnswer("The coordinator does not answer.", 0);
    }
    if ([502, 504].includes(response.status))
        throw new NoAnswer("The coordinator does not answer.", 0);
    if (!response.ok)
        throw new NoAnswer(text, response.status);
    return JSON.parse(text);
}
const viewer = Math.random().toString(36).slice(2);
export async function askRun(id) {
    return (await ask(id === null ? `data/run?viewer=${viewer}` : `data/run?id=${encodeURIComponent(id)}`));
}
export async function askFleet(selection) {
    return (await ask(`data/fleet?${new URLSearchParams(selection).toString()}`));
}
export async function askAlarms(selection) {
    return (await ask(`data/alarms?${new URLSearchParams(selection).toString()}`));
}
export async function askBoard(name) {
    return (await ask(`data/board?name=${encodeURIComponent(name)}`));
}
export async function askRuns() {
    return (await ask("data/runs?id=")).runs;
}
export async function askComparison(ids) {
    return (await ask(`data/runs?id=${encodeURIComponent(ids.join("/"))}`));
}
