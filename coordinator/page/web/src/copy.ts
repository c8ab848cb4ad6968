// The buttons that copy commands.
import { byId, setText } from "./dom.js";

const shownFor = 2500;
let timer = 0;

/** navigator.clipboard is missing in a page that another machine has opened without TLS. */
function copy(command: Element): boolean {
  // A selection alone would lose spaces in some browsers.
  const fill = (event: ClipboardEvent) => {
    event.clipboardData?.setData("text/plain", command.textContent);
    event.preventDefault();
  };
  getSelection()?.selectAllChildren(command);
  document.addEventListener("copy", fill);
  // eslint-disable-next-line @typescript-eslint/no-deprecated
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  return isCopied;
}

/** Serves each button of the class "copy", which follows its command. */
export function serveCopyButtons(): void {
  document.addEventListener("click", ({ target }) => {
    const command = target instanceof Element && target.matches(".copy") ? target.previousElementSibling : null;
    if (command === null) return;
    setText(byId("copied"), copy(command) ? "The command is copied." : "The browser has refused to copy. The command is selected.");
    window.clearTimeout(timer);
    timer = window.setTimeout(() => {
      setText(byId("copied"), "");
    }, shownFor);
  });
}
