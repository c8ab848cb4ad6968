export function byId(id) {
    return child(document, `#${id}`);
}
export function child(parent, selector) {
    const found = parent.querySelector(selector);
    if (found === null)
        throw new Error(`index.html has no ${selector} there`);
    return found;
}
export function make(tag, className = "", text = "") {
    const element = document.createElement(tag);
    if (className !== "")
        element.className = className;
    if (text !== "")
        element.textContent = text;
    return element;
}
export function join(tag, className, ...parts) {
    const element = make(tag, className);
    element.append(...parts);
    return element;
}
export function shape(tag, attributes) {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes))
        element.setAttribute(name, String(value));
    return element;
}
export function link(address, text, className = "") {
    return Object.assign(make("a", className, text), { href: address });
}
export function runLink(id, text, className = "") {
    return link(`#run/${encodeURIComponent(id)}`, text, className);
}
export function boardAddress(name) {
    return `#board/${encodeURIComponent(name)}`;
}
export function downloadLink(id, text = "download", className = "") {
    return Object.assign(link(`data/model?id=${encodeURIComponent(id)}`, text, className), { download: "" });
}
export function alarmsAddress(name) {
    return `#alarms/${encodeURIComponent(name)}`;
}
export function command(words) {
    return join("span", "typed", make("code", "command", words), Object.assign(make("button", "copy"), { type: "button", ariaLabel: "Copy the command" }));
}
export function prose(text, typed = command) {
    return text.split(/((?<!\w)'[^']*'(?!\w)|`[^`]+`)/).map((part, i) => (i % 2 === 1 && part.startsWith("`") ? typed(part.slice(1, -1)) : part));
}
export function setText(element, text) {
    if (element.textContent !== text)
        element.textContent = text;
}
export function setWord(element, mood, text) {
    setText(element, text);
    element.classList.remove("good", "busy", "wait", "bad", "off");
    if (mood !== "")
        element.classList.add(mood);
}
export function keyed(key, element) {
    element.dataset["key"] = key;
    return element;
}
function keyOf(element) {
    return element.getAttribute("data-key");
}
function replace(old, element) {
    const focusable = "a, input, button";
    const focused = [...old.querySelectorAll(focusable)].findIndex((one) => one === document.activeElement);
    old.replaceWith(element);
    if (focused >= 0)
        element.querySelectorAll(focusable)[focused]?.focus({ preventScroll: true });
}
export function update(parent, made) {
    const wanted = new Set(made.map(keyOf));
    for (const old of [...parent.children])
        if (keyOf(old) !== null && !wanted.has(keyOf(old)))
            old.remove();
    const kept = new Map([...parent.children].map((old) => [keyOf(old), old]));
    kept.delete(null);
    made.forEach((element, i) => {
        const [old = null, same] = [parent.children[i], kept.get(keyOf(element))];
        kept.delete(keyOf(element));
        if (same !== undefined) {
            if (same !== old)
                parent.insertBefore(same, old);
            update(same, [...element.children]);
        }
        else if (old === null || keyOf(old) !== null || keyOf(element) !== null)
            parent.insertBefore(element, old);
        else if (!old.isEqualNode(element))
            replace(old, element);
    });
    while (parent.children.length > made.length)
        parent.lastElementChild?.remove();
}
export function tableRow(label, cells) {
    const parts = typeof label === "string" ? (label.match(/[^._]*[._]?/g) ?? []).flatMap((part) => [part, make("wbr")]) : [label];
    const head = join("th", "", ...parts);
    head.setAttribute("scope", "row");
    return join("tr", "", head, ...cells.map((cell) => (typeof cell === "string" ? make("td", "", cell) : cell)));
}
export function table(headings, rows) {
    const first = join("tr", "", ...headings.map((heading) => join("th", "", make("span", "", heading))));
    return join("table", "", join("thead", "", first), join("tbody", "", ...rows));
}
export function showFacts(list, facts) {
    update(list, facts.flatMap(([name, value]) => [make("dt", "", name), make("dd", "", value)]));
}
export function showAnswer(id, mood, word, why) {
    const box = byId(id);
    setWord(child(box, ".word"), mood, word);
    update(child(box, ".why"), why === "" ? [] : [join("span", "", ...prose(why))]);
}
