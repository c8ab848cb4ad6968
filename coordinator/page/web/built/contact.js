import { NoAnswer, patience } from "./data.js";
import { byId, setText } from "./dom.js";
import { capital } from "./words.js";
let updatedAt = null;
let snapshot = { number: null, since: 0 };
let outdated = "";
function notify(state, notice) {
    outdated = state;
    document.body.classList.toggle("outdated", state !== "");
    byId("notice").hidden = notice === "";
    setText(byId("trouble"), notice);
    setText(byId("last-update"), state === "" || updatedAt === null ? "" : `Last update: ${updatedAt.toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" })}`);
}
export function outdatedState() {
    return outdated;
}
export function checkProgress({ snapshot: number }) {
    if (number === null || number !== snapshot.number)
        snapshot = { number, since: Date.now() };
    else if (Date.now() - snapshot.since > patience)
        throw new NoAnswer("The coordinator sends no new figures.", 0);
}
export function noteAnswer() {
    updatedAt = new Date(snapshot.since);
    notify("", "");
}
export function noteTrouble(error, last) {
    const status = error instanceof NoAnswer ? error.status : 0;
    const why = capital((error instanceof Error ? error.message : String(error)).trim());
    if (status === 0 && last !== null && !last.status.serving && last.status.ended !== "")
        notify("Coordinator has exited", "The run is over and the coordinator has exited.");
    else if (status === 404)
        notify("", why);
    else
        notify("Out of date", status === 0 ? `${why} It may be stopped or unreachable; this page keeps retrying.` : why);
}
export function noteReturn(longestPause) {
    if (outdated === "" && updatedAt !== null && Date.now() - updatedAt.getTime() > longestPause + patience)
        notify("Out of date", "Waiting for the coordinator's answer.");
}
