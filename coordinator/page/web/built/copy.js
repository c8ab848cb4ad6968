import { byId, setText } from "./dom.js";
const shownFor = 2500;
let timer = 0;
function copy(command) {
    const fill = (event) => {
        event.clipboardData?.setData("text/plain", command.textContent);
        event.preventDefault();
    };
    getSelection()?.selectAllChildren(command);
    document.addEventListener("copy", fill);
    const isCopied = document.execCommand("copy");
    document.removeEventListener("copy", fill);
    return isCopied;
}
export function serveCopyButtons() {
    document.addEventListener("click", ({ target }) => {
        const command = target instanceof Element && target.matches(".copy") ? target.previousElementSibling : null;
        if (command === null)
            return;
        setText(byId("copied"), copy(command) ? "The command is copied." : "The browser has refused to copy. The command is selected.");
        window.clearTimeout(timer);
        timer = window.setTimeout(() => {
            setText(byId("copied"), "");
        }, shownFor);
    });
}
