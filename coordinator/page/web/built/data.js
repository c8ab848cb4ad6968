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
export function hasWorstBoard({ worst_board: board, worst_accuracy: accuracy, is_of_faults: isOfFaults }) {
    return board !== "" && !(isOfFaults && accuracy === 1);
}
export function isOver({ state }) {
    return ["ended", "done", "stopped", "failed", "killed", "unreadable"].includes(state);
}
export class NoAnswer extends Error {
    refused;
    constructor(message, refused) {
        super(message);
        this.refused = refused;
    }
}
async function ask(path) {
    let response;
    try {
        response = await fetch(path, { signal: AbortSignal.timeout(10_000) });
    }
    catch {
        throw new NoAnswer("The coordinator does not answer.", false);
    }
    if (!response.ok)
        throw new NoAnswer(await response.text(), response.status <= 500);
    return response.json();
}
export async function askRun(id) {
    return (await ask(id === null ? "data/run" : `data/run?id=${encodeURIComponent(id)}`));
}
export async function askFleet(selection) {
    return (await ask(`data/fleet?${new URLSearchParams(selection).toString()}`));
}
export async function askBoard(name) {
    return (await ask(`data/board?name=${encodeURIComponent(name)}`));
}
export async function askRuns(id = "") {
    return (await ask(`data/runs?id=${encodeURIComponent(id)}`)).runs;
}
