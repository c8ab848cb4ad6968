export function byId(id) {
    const found = document.getElementById(id);
    if (found === null)
        throw new Error(`index.html has no #${id}`);
    return found;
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
export function link(address, text, className = "") {
    const element = make("a", className, text);
    element.setAttribute("href", address);
    return element;
}
export function runLink(id, text, className = "") {
    return link(`#run/${encodeURIComponent(id)}`, text, className);
}
export function downloadLink(id, text = "download", className = "") {
    const element = link(`data/model?id=${encodeURIComponent(id)}`, text, className);
    element.setAttribute("download", "");
    return element;
}
export function command(words) {
    return make("code", "command", words);
}
export function setText(element, text) {
    if (element.textContent !== text)
        element.textContent = text;
}
export function setMood(element, mood) {
    element.classList.remove("good", "busy", "wait", "bad", "off");
    if (mood !== "")
        element.classList.add(mood);
}
export function update(parent, made) {
    made.forEach((element, i) => {
        const old = parent.children[i];
        if (old === undefined)
            parent.append(element);
        else if (!old.isEqualNode(element)) {
            const focused = old.contains(document.activeElement);
            old.replaceWith(element);
            if (focused)
                element.querySelector("a, input")?.focus();
        }
    });
    while (parent.children.length > made.length)
        parent.lastElementChild?.remove();
}
export function tableRow(label, cells) {
    const row = make("tr");
    const head = make("th");
    for (const part of label.match(/[^._]*[._]?/g) ?? [])
        head.append(part, make("wbr"));
    head.setAttribute("scope", "row");
    row.append(head, ...cells.map((cell) => (typeof cell === "string" ? make("td", "", cell) : cell)));
    return row;
}
export function table(headings, rows) {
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
export function showFacts(list, facts) {
    update(list, facts.flatMap(([name, value]) => [make("dt", "", name), make("dd", "", value)]));
}
export function showAnswer(id, mood, word, why) {
    const box = byId(id);
    setText(child(box, ".word"), word);
    setMood(child(box, ".word"), mood);
    setText(child(box, ".why"), why);
}
