// The causes of an alarm, with a small chart for each column whose readings the board shares.
import type { Cause, Readings } from "./data.js";
import { join, make, shape } from "./dom.js";

const half = 50;
const height = 24;

function numberText(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 5 });
}

/** The samples before the alarm fill the left half, and the alarm the right one, however long it is. */
function chart(column: string, { usual, before, during }: Readings): SVGElement {
  const known = [usual, ...before, ...during].filter((value) => value !== null);
  const [low, high] = [Math.min(...known), Math.max(...known)];
  const y = (value: number): number => (high > low ? 2 + ((height - 4) * (high - value)) / (high - low) : height / 2);
  const steps = (values: (number | null)[], left: number): string => values.map((value, i) => {
    if (value === null) return "";
    const [from, to] = [left + (half * i) / values.length, left + (half * (i + 1)) / values.length];
    return `${(values[i - 1] ?? null) === null ? "M" : "L"}${from.toFixed(1)} ${y(value).toFixed(1)}H${to.toFixed(1)}`;
  }).join("");
  const picture = shape("svg", { viewBox: `0 0 ${String(2 * half)} ${String(height)}`, preserveAspectRatio: "none", role: "img", "aria-label": `${column} before and during the alarm` });
  picture.append(
    shape("rect", { x: half, width: half, height }),
    shape("line", { class: "usual", x1: 0, x2: 2 * half, y1: y(usual), y2: y(usual) }),
    shape("path", { class: "before", d: steps(before, 0) }),
    shape("path", { class: "during", d: steps(during, half) }));
  return picture;
}

function nameOf({ column, direction }: Cause): HTMLElement {
  return join("span", "", make("bdi", "", column), direction === "" ? "" : ` ${direction}`);
}

function figureOf(cause: Cause): HTMLElement {
  const { column, readings } = cause;
  const figure = join("figure", "", join("figcaption", "", nameOf(cause)));
  if (readings === null) return figure;
  const mean = readings.mean === null ? "" : `${numberText(readings.mean)} in the alarm, `;
  figure.append(chart(column, readings), make("p", "note", `${mean}usually ${numberText(readings.usual)}`));
  return figure;
}

export function causeLines(causes: Cause[]): HTMLElement[] {
  if (causes.some(({ readings }) => readings !== null)) return [join("div", "readings", ...causes.map(figureOf))];
  return causes.length === 0 ? [] : [join("p", "causes", "Causes: ", ...causes.flatMap((cause, i) => (i === 0 ? [nameOf(cause)] : [", ", nameOf(cause)])))];
}
