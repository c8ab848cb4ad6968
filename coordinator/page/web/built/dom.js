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
export function setText(element, text) {
    if (element.textContent !== text)
        element.textContent = text;
}
export function setMood(element, mood) {
    element.classList.remove("good", "wait", "bad", "off");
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
    const head = make("th", "", label);
    head.setAttribute("scope", "row");
    row.append(head, ...cells.map((cell) => (typeof cell === "string" ? make("td", "", cell) : cell)));
    return row;
}
export function table(headings, rows) {
    const [whole, head, first, body] = [make("table"), make("thead"), make("tr"), make("tbody")];
    first.append(...headings.map((heading) => make("th", "", heading)));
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
