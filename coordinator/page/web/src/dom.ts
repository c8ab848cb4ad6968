// Text from boards stays text: nothing here, and nothing else in the page, reads HTML from data.

export function byId(id: string): HTMLElement {
  return child(document, `#${id}`);
}

export function child(parent: ParentNode, selector: string): HTMLElement {
  const found = parent.querySelector<HTMLElement>(selector);
  if (found === null) throw new Error(`index.html has no ${selector} there`);
  return found;
}

export function make(tag: string, className = "", text = ""): HTMLElement {
  const element = document.createElement(tag);
  if (className !== "") element.className = className;
  if (text !== "") element.textContent = text;
  return element;
}

/** An element of several texts and elements. */
export function join(tag: string, className: string, ...parts: (string | HTMLElement)[]): HTMLElement {
  const element = make(tag, className);
  element.append(...parts);
  return element;
}

export function shape(tag: string, attributes: Record<string, string | number>): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}

export function link(address: string, text: string, className = ""): HTMLElement {
  return Object.assign(make("a", className, text), { href: address });
}

export function runLink(id: string, text: string, className = ""): HTMLElement {
  return link(`#run/${encodeURIComponent(id)}`, text, className);
}

export function boardAddress(name: string): string {
  return `#board/${encodeURIComponent(name)}`;
}

export function downloadLink(id: string, text = "download", className = ""): HTMLElement {
  return Object.assign(link(`data/model?id=${encodeURIComponent(id)}`, text, className), { download: "" });
}

export function alarmsAddress(name: string): string {
  return `#alarms/${encodeURIComponent(name)}`;
}

/** A command with its button; see copy.ts. */
export function command(words: string): HTMLElement {
  return join("span", "typed", make("code", "command", words), Object.assign(make("button", "copy"), { type: "button", ariaLabel: "Copy the command" }));
}

/** A text of the coordinator, with its `commands` as such. A 'quoted name' is the user's text, and may have any character. */
export function prose(text: string, typed = command): (string | HTMLElement)[] {
  return text.split(/((?<!\w)'[^']*'(?!\w)|`[^`]+`)/).map((part, i) => (i % 2 === 1 && part.startsWith("`") ? typed(part.slice(1, -1)) : part));
}

/** Leaves a text alone that is right already, so that a selection and a screen reader's place stay. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Sets a text and its colour. */
export function setWord(element: Element, mood: string, text: string): void {
  setText(element, text);
  element.classList.remove("good", "busy", "wait", "bad", "off");
  if (mood !== "") element.classList.add(mood);
}

/** Lets update() find the element again, and change only its children. It must hold no text of its own. */
export function keyed(key: string, element: HTMLElement): HTMLElement {
  element.dataset["key"] = key;
  return element;
}

function keyOf(element: Element): string | null {
  return element.getAttribute("data-key");
}

function replace(old: Element, element: Element): void {
  const focusable = "a, input, button";
  const focused = [...old.querySelectorAll(focusable)].findIndex((one) => one === document.activeElement);
  old.replaceWith(element);
  if (focused >= 0) element.querySelectorAll<HTMLElement>(focusable)[focused]?.focus({ preventScroll: true });
}

/** Replaces children only where they changed, so that a selection and the keyboard's place stay. */
export function update(parent: Element, made: Element[]): void {
  const wanted = new Set(made.map(keyOf));
  for (const old of [...parent.children]) if (keyOf(old) !== null && !wanted.has(keyOf(old))) old.remove();
  const kept = new Map([...parent.children].map((old) => [keyOf(old), old]));
  kept.delete(null);
  made.forEach((element, i) => {
    const [old = null, same] = [parent.children[i], kept.get(keyOf(element))];
    kept.delete(keyOf(element));
    if (same !== undefined) {
      if (same !== old) parent.insertBefore(same, old);
      update(same, [...element.children]);
    } else if (old === null || keyOf(old) !== null || keyOf(element) !== null) parent.insertBefore(element, old);
    else if (!old.isEqualNode(element)) replace(old, element);
  });
  while (parent.children.length > made.length) parent.lastElementChild?.remove();
}

export function tableRow(label: string | HTMLElement, cells: (string | HTMLElement)[]): HTMLElement {
  // A key such as training.local_steps may break after its dots and underscores.
  const parts = typeof label === "string" ? (label.match(/[^._]*[._]?/g) ?? []).flatMap((part) => [part, make("wbr")]) : [label];
  const head = join("th", "", ...parts);
  head.setAttribute("scope", "row");
  return join("tr", "", head, ...cells.map((cell) => (typeof cell === "string" ? make("td", "", cell) : cell)));
}

export function table(headings: string[], rows: HTMLElement[]): HTMLElement {
  const first = join("tr", "", ...headings.map((heading) => join("th", "", make("span", "", heading))));
  return join("table", "", join("thead", "", first), join("tbody", "", ...rows));
}

export function showFacts(list: HTMLElement, facts: [string, string][]): void {
  update(list, facts.flatMap(([name, value]) => [make("dt", "", name), make("dd", "", value)]));
}

/** Fills a box of the class "answer". */
export function showAnswer(id: string, mood: string, word: string, why: string): void {
  const box = byId(id);
  setWord(child(box, ".word"), mood, word);
  update(child(box, ".why"), why === "" ? [] : [join("span", "", ...prose(why))]);
}
