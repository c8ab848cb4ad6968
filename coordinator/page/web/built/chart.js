import { make, setText } from "./dom.js";
const svgNames = "http://www.w3.org/2000/svg";
const height = 160;
const margin = { left: 50, right: 8, top: 8, bottom: 20 };
function shape(tag, attributes) {
    const element = document.createElementNS(svgNames, tag);
    for (const [name, value] of Object.entries(attributes))
        element.setAttribute(name, String(value));
    return element;
}
export function ticks(low, high, least = 0) {
    const raw = Math.max(least, (high - low) / 5);
    if (!(raw > 0) || !Number.isFinite(raw))
        return [low];
    const power = 10 ** Math.floor(Math.log10(raw));
    const step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= raw) ?? raw;
    const marks = [];
    for (let mark = Math.ceil(low / step); mark * step <= high + step * 1e-9; mark++)
        marks.push(mark * step);
    return marks;
}
export class Chart {
    title;
    format;
    kind;
    step;
    element = make("figure", "chart");
    output = make("output");
    svg = shape("svg", { role: "img", tabindex: 0 });
    series = { x: [], y: [] };
    cursor = null;
    constructor(title, format, kind = "number", step = "round") {
        this.title = title;
        this.format = format;
        this.kind = kind;
        this.step = step;
        this.element.style.margin = "0";
        const heading = make("div", "row");
        heading.append(make("h3", "", title), this.output);
        this.element.append(heading, this.svg);
        this.svg.addEventListener("pointermove", (event) => { this.point(event.clientX); });
        this.svg.addEventListener("pointerdown", (event) => { this.point(event.clientX); });
        this.svg.addEventListener("pointerleave", () => { this.moveTo(null); });
        this.svg.addEventListener("blur", () => { this.moveTo(null); });
        this.svg.addEventListener("keydown", (event) => { this.key(event); });
    }
    show(series) {
        this.series = series;
        this.element.hidden = series.y.every((value) => value === null);
        if (this.cursor !== null && this.cursor >= series.x.length)
            this.cursor = null;
        this.draw();
    }
    draw() {
        const width = this.svg.clientWidth;
        if (this.element.hidden || width === 0)
            return;
        const known = this.series.y.filter((value) => value !== null);
        let low = Math.min(...known);
        let high = Math.max(...known);
        if (this.kind === "count")
            [low, high] = [0, Math.ceil(high)];
        if (high - low < 1e-9 * Math.abs(high))
            [low, high] = [low - Math.abs(low) / 2, high + Math.abs(high) / 2];
        if (high === low)
            high = low + 1;
        if (this.kind === "share")
            [low, high] = [Math.min(low, Math.max(0, Math.min(1, high) - 0.005)), Math.min(1, high)];
        const first = this.series.x[0] ?? 0;
        const last = this.series.x.at(-1) ?? 1;
        const right = width - margin.right;
        const bottom = height - margin.bottom;
        const atX = (x) => margin.left + ((x - first) / Math.max(1, last - first)) * (right - margin.left);
        const atY = (y) => bottom - ((y - low) / (high - low)) * (bottom - margin.top);
        this.svg.setAttribute("viewBox", `0 0 ${String(width)} ${String(height)}`);
        const shapes = [];
        const label = (text, x, y, anchor) => {
            const element = shape("text", { x, y, "text-anchor": anchor });
            element.textContent = text;
            shapes.push(element);
        };
        for (const mark of ticks(low, high, this.kind === "count" ? 1 : 0)) {
            shapes.push(shape("line", { class: "grid", x1: margin.left, x2: right, y1: atY(mark), y2: atY(mark) }));
            label(this.format(mark), margin.left - 5, atY(mark) + 4, "end");
        }
        label(first.toLocaleString("en"), margin.left, height - 5, "start");
        label(`${this.step} ${last.toLocaleString("en")}`, right, height - 5, "end");
        shapes.push(shape("path", { class: "curve", d: this.path(atX, atY) }));
        this.drawCursor(shapes, atX, atY, bottom);
        this.svg.replaceChildren(...shapes);
        this.say(known);
    }
    path(atX, atY) {
        let path = "";
        let pen = "M";
        this.series.y.forEach((y, i) => {
            if (y === null) {
                pen = "M";
                return;
            }
            path += `${pen}${atX(this.series.x[i] ?? 0).toFixed(1)} ${atY(y).toFixed(1)}`;
            pen = "L";
        });
        return path.includes("L") ? path : `${path}h1`;
    }
    drawCursor(shapes, atX, atY, bottom) {
        if (this.cursor === null)
            return;
        const x = atX(this.series.x[this.cursor] ?? 0);
        const y = this.series.y[this.cursor] ?? null;
        shapes.push(shape("line", { class: "cursor", x1: x, x2: x, y1: margin.top, y2: bottom }));
        if (y !== null)
            shapes.push(shape("circle", { class: "dot", cx: x, cy: atY(y), r: 4 }));
    }
    say(known) {
        const value = this.cursor === null ? (known.at(-1) ?? null) : (this.series.y[this.cursor] ?? null);
        const text = value === null ? "–" : this.format(value);
        const at = this.cursor === null ? "" : `${this.step} ${(this.series.x[this.cursor] ?? 0).toLocaleString("en")}: `;
        setText(this.output, at + text);
        this.svg.setAttribute("aria-label", `${this.title}, ${at}${text}. Arrow keys read other ${this.step}s.`);
    }
    moveTo(cursor) {
        if (cursor === this.cursor)
            return;
        this.cursor = cursor;
        this.draw();
    }
    point(clientX) {
        const box = this.svg.getBoundingClientRect();
        const share = (clientX - box.left - margin.left) / (box.width - margin.left - margin.right);
        const { x } = this.series;
        const wanted = (x[0] ?? 0) + share * ((x.at(-1) ?? 0) - (x[0] ?? 0));
        let nearest = 0;
        x.forEach((one, i) => {
            if (Math.abs(one - wanted) < Math.abs((x[nearest] ?? 0) - wanted))
                nearest = i;
        });
        this.moveTo(nearest);
    }
    key(event) {
        const end = this.series.x.length - 1;
        const now = this.cursor ?? end;
        const page = Math.max(1, Math.round(end / 10));
        const to = { ArrowLeft: now - 1, ArrowRight: now + 1, PageUp: now - page, PageDown: now + page, Home: 0, End: end }[event.key];
        if (to === undefined)
            return;
        event.preventDefault();
        this.moveTo(Math.min(end, Math.max(0, to)));
    }
}
