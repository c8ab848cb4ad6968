// Text from boards stays text: nothing here, and nothing else in the page, reads HTML from data.

export function byId(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`index.html has no #${id}`);
  return found;
}

export function child(parent: Element, selector: string): HTMLElement {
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

export function link(address: string, text: string, className = ""): HTMLElement {
  const element = make("a", className, text);
  element.setAttribute("href", address);
  return element;
}

export function runLink(id: string, text: string, className = ""): HTMLElement {
  return link(`#run/${encodeURIComponent(id)}`, text, className);
}

export function downloadLink(id: string, text = "download", className = ""): HTMLElement {
  const element = link(`data/model?id=${encodeURIComponent(id)}`, text, className);
  element.setAttribute("download", "");
  return element;
}

export function command(words: string): HTMLElement {
  return make("code", "command", words);
}

/** Leaves a text alone that is right already, so that a selection and a screen reader's place stay. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

export function setMood(element: Element, mood: string): void {
  element.classList.remove("good", "busy", "wait", "bad", "off");
  if (mood !== "") element.classList.add(mood);
}

/** Replaces children only where they changed, so that a selection and the keyboard's place stay. */
export function update(parent: Element, made: HTMLElement[]): void {
  made.forEach((element, i) => {
    const old = parent.children[i];
    if (old === undefined) parent.append(element);
    else if (!old.isEqualNode(element)) {
      const focused = old.contains(document.activeElement);
      old.replaceWith(element);
      if (focused) element.querySelector<HTMLElement>("a, input")?.focus();
    }
  });
  while (parent.children.length > made.length) parent.lastElementChild?.remove();
}

export function tableRow(label: string, cells: (string | HTMLElement)[]): HTMLElement {
  const row = make("tr");
  const head = make("th");
  // A key such as training.local_steps may break after its dots and underscores.
  for (const part of label.match(/[^._]*[._]?/g) ?? []) head.append(part, make("wbr"));
  head.setAttribute("scope", "row");
  row.append(head, ...cells.map((cell) => (typeof cell === "string" ? make("td", "", cell) : cell)));
  return row;
}

export function table(headings: string[], rows: HTMLElement[]): HTMLElement {
  const [whole, head, first, body] = [make("table"), make("thead"), make("tr"), make("tbody")];
  first.append(...headings.map((heading) => {
    const cell = make("th");
    cell.append(make("span", "", heading));
    return cell;
  }));
  head.append(first);
  body.append(...rows);
  whole.append(head, body);
  return whole;
}

export function showFacts(list: HTMLElement, facts: [string, string][]): void {
  update(list, facts.flatMap(([name, value]) => [make("dt", "", name), make("dd", "", value)]));
}

/** Fills a box of the class "answer". */
export function showAnswer(id: string, mood: string, word: string, why: string): void {
  const box = byId(id);
  setText(child(box, ".word"), word);
  setMood(child(box, ".word"), mood);
  setText(child(box, ".why"), why);
}
