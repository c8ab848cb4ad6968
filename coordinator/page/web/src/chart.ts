import { join, make, setText, shape } from "./dom.js";

export interface Series {
  /** Rounds or runs, rising. */
  x: number[];
  /** null: not known; the curve has a gap there. */
  y: (number | null)[];
  /** If points are means of several rounds: the first round of each. `x` has the last one. */
  from?: number[];
  /** The figure of the last round by itself. */
  last?: number | null;
  /** If the points are runs: their names for the reader, their dates for the axis, and what they are compared with. */
  runs?: { id: string; day: string; offered: boolean; trivial: number | null }[];
}

const height = 160;
const margin = { left: 50, right: 8, top: 8, bottom: 20 };

/** Round numbers between two values, at least two of them; `least` is their smallest distance. */
export function ticks(low: number, high: number, least = 0): number[] {
  const raw = Math.max(least, (high - low) / 5);
  if (!(raw > 0) || !Number.isFinite(raw)) return [low];
  const power = 10 ** Math.floor(Math.log10(raw));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= raw) ?? raw;
  const marks: number[] = [];
  for (let mark = Math.ceil(low / step); mark * step <= high + step * 1e-9; mark++) marks.push(mark * step);
  return marks;
}

/** One curve over the rounds or the runs. A finger, the mouse or the arrow keys read its values. */
export class Chart {
  readonly element = make("figure", "chart");
  private readonly output = make("output");
  private readonly svg = shape("svg", { role: "img", tabindex: 0 }) as SVGSVGElement;
  private series: Series = { x: [], y: [] };
  private cursor: number | null = null;

  constructor(
    readonly title: string,
    private readonly format: (value: number) => string,
    /** A count has whole numbers from 0 on its axis; a share stays between 0 and 1. */
    private readonly kind: "number" | "count" | "share" = "number",
  ) {
    this.element.append(join("div", "row", make("h3", "", title), this.output), this.svg);
    new ResizeObserver(() => { this.draw(); }).observe(this.svg);
    this.svg.addEventListener("pointermove", (event) => { this.point(event.clientX); });
    this.svg.addEventListener("pointerdown", (event) => { this.point(event.clientX); });
    // A finger leaves at the end of each tap, and its value must stay.
    this.svg.addEventListener("pointerleave", ({ pointerType }) => { if (pointerType === "mouse") this.moveTo(null); });
    this.svg.addEventListener("blur", () => { this.moveTo(null); });
    this.svg.addEventListener("keydown", (event) => { this.key(event); });
  }

  show(series: Series): void {
    this.series = series;
    this.element.hidden = series.y.every((value) => value === null);
    if (this.cursor !== null && this.cursor >= series.x.length) this.cursor = null;
    this.draw();
  }

  private draw(): void {
    const width = this.svg.clientWidth;
    if (this.element.hidden || width === 0) return;
    const known = this.series.y.filter((value): value is number => value !== null);
    const trivial = this.series.runs?.map((run) => run.trivial) ?? [];
    const rivals = trivial.filter((value) => value !== null);
    // One spoiled night must not flatten the others, so its point stays at the upper edge.
    const limit = this.kind === "number" && Math.max(...rivals) > 0 ? 3 * Math.max(...rivals) : Infinity;
    let low = Math.min(...known, ...rivals);
    let high = Math.min(limit, Math.max(...known, ...rivals));
    if (this.kind === "count") [low, high] = [0, Math.ceil(high)];
    if (high - low < 1e-9 * Math.abs(high)) [low, high] = [low - Math.abs(low) / 2, high + Math.abs(high) / 2];
    if (high === low) high = low + 1;
    // Shares are labelled in tenths of a per cent.
    if (this.kind === "share") [low, high] = [Math.min(low, Math.max(0, Math.min(1, high) - 0.005)), Math.min(1, high)];
    const first = this.series.x[0] ?? 0;
    const last = this.series.x.at(-1) ?? 1;
    const right = width - margin.right;
    const bottom = height - margin.bottom;
    const atX = (x: number) => margin.left + ((x - first) / Math.max(1, last - first)) * (right - margin.left);
    const atY = (y: number) => bottom - ((Math.min(y, high) - low) / (high - low)) * (bottom - margin.top);

    this.svg.setAttribute("viewBox", `0 0 ${String(width)} ${String(height)}`);
    const shapes: SVGElement[] = [];
    const label = (text: string, x: number, y: number, anchor: string) => {
      shapes.push(Object.assign(shape("text", { x, y, "text-anchor": anchor }), { textContent: text }));
    };
    for (const mark of ticks(low, high, this.kind === "count" ? 1 : 0)) {
      shapes.push(shape("line", { class: "grid", x1: margin.left, x2: right, y1: atY(mark), y2: atY(mark) }));
      label(this.format(mark), margin.left - 5, atY(mark) + 4, "end");
    }
    label(this.series.runs?.[0]?.day ?? (this.series.from?.[0] ?? first).toLocaleString("en"), margin.left, height - 5, "start");
    label(this.series.runs?.at(-1)?.day ?? `round ${last.toLocaleString("en")}`, right, height - 5, "end");
    shapes.push(shape("path", { class: "trivial", d: this.path(trivial, atX, atY) }), shape("path", { class: "curve", d: this.path(this.series.y, atX, atY) }));
    this.series.runs?.forEach(({ offered }, i) => {
      shapes.push(shape("circle", { class: offered ? "dot" : "dot hollow", cx: atX(this.series.x[i] ?? 0), cy: atY(this.series.y[i] ?? 0), r: 3 }));
    });
    if (this.cursor !== null) {
      const [x, y] = [atX(this.series.x[this.cursor] ?? 0), this.series.y[this.cursor] ?? null];
      shapes.push(shape("line", { class: "cursor", x1: x, x2: x, y1: margin.top, y2: bottom }));
      if (y !== null && this.series.runs === undefined) shapes.push(shape("circle", { class: "dot", cx: x, cy: atY(y), r: 4 }));
    }
    this.svg.replaceChildren(...shapes);
    this.say();
  }

  private path(values: (number | null)[], atX: (x: number) => number, atY: (y: number) => number): string {
    const move = (y: number, i: number) => `${(values[i - 1] ?? null) === null ? "M" : "L"}${atX(this.series.x[i] ?? 0).toFixed(1)} ${atY(y).toFixed(1)}`;
    const path = values.map((y, i) => (y === null ? "" : move(y, i))).join("");
    // A single point has no length to be drawn.
    return path === "" || path.includes("L") ? path : `${path}h8`;
  }

  private readout(): string {
    const { x, y, from, last, runs } = this.series;
    const text = (value: number | null) => (value === null ? "–" : this.format(value));
    if (this.cursor === null && last !== undefined) return `last round: ${text(last)}`;
    const at = this.cursor ?? y.map((value) => value !== null).lastIndexOf(true);
    const [value, run, end] = [text(y[at] ?? null), runs?.[at], x[at] ?? 0];
    if (run !== undefined) return `run ${run.id}: ${value}${run.trivial === null ? "" : `, trivial ${text(run.trivial)}`}`;
    const start = from?.[at] ?? end;
    return `${start === end ? "round " : `mean of rounds ${start.toLocaleString("en")}–`}${end.toLocaleString("en")}: ${value}`;
  }

  private say(): void {
    const said = this.readout();
    setText(this.output, said);
    this.svg.setAttribute("aria-label", `${this.title}, ${said}. Arrow keys read other points.`);
  }

  private moveTo(cursor: number | null): void {
    if (cursor === this.cursor) return;
    this.cursor = cursor;
    this.draw();
  }

  private point(clientX: number): void {
    const box = this.svg.getBoundingClientRect();
    const share = (clientX - box.left - margin.left) / (box.width - margin.left - margin.right);
    const { x } = this.series;
    const wanted = (x[0] ?? 0) + share * ((x.at(-1) ?? 0) - (x[0] ?? 0));
    let nearest = 0;
    x.forEach((one, i) => {
      if (Math.abs(one - wanted) < Math.abs((x[nearest] ?? 0) - wanted)) nearest = i;
    });
    this.moveTo(nearest);
  }

  private key(event: KeyboardEvent): void {
    const end = this.series.x.length - 1;
    const now = this.cursor ?? end;
    const page = Math.max(1, Math.round(end / 10));
    const to = { ArrowLeft: now - 1, ArrowRight: now + 1, PageUp: now - page, PageDown: now + page, Home: 0, End: end }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    this.moveTo(Math.min(end, Math.max(0, to)));
  }
}
