// The result of a run: quality, model file, classes, and data that differ.
import { isOver, type ClassResult, type Run, type Status } from "./data.js";
import { byId, child, make, setText, showAnswer, showFacts, table, tableRow, update } from "./dom.js";
import type { Standing } from "./standing.js";
import { count, number, percent, result } from "./words.js";

const classesListed = 20;

/** Without test data, the quality is that which the boards found. */
function source({ status }: Run): string {
  return status.holdout_loss !== null && status.holdout_loss === status.quality.loss ? "held-out samples" : "the test data";
}

function showQuality(run: Run, boards: Standing[]): void {
  const q = run.status.quality;
  const facts: [string, string][] = [];
  const add = (name: string, accuracy: number | null, loss: number | null, about = "") => {
    if (accuracy !== null || loss !== null) facts.push([name, result(accuracy, loss) + (about === "" ? "" : ` (${about})`)]);
  };
  add("Trivial answer", q.trivial_accuracy, q.trivial_loss, q.trivial);
  add("Starting model", q.start_accuracy, q.start_loss);
  if (q.worst_board !== "") facts.push(["Worst board", `${q.worst_board}: ${result(q.worst_accuracy, q.worst_loss)}`]);
  for (const { name, samples, recall, precision } of q.rare_classes) {
    const right = precision === null ? "" : `, precision ${percent(precision)}`;
    facts.push([`Rare class '${name}'`, `recall ${percent(recall)}${right} (${count(samples, "sample")})`]);
  }
  const evaluated = q.accuracy !== null || q.loss !== null;
  if (evaluated) facts.push(["Evaluated", `after ${count(q.evaluated_round, "round")}`]);
  const figure = q.accuracy === null ? `Loss on ${source(run)}: ${number(q.loss)}` : `Accuracy on ${source(run)}: ${percent(q.accuracy, 1)}`;
  const weak = boards.filter(({ resultMood }) => resultMood === "bad");
  const outvoted = run.status.rule === "majority" ? ' The majority may outvote boards that differ: try vote.feedback = "carry".' : "";
  const worse = weak.length === 0 ? [] : [`It is much worse on ${weak.length === 1 ? (weak[0]?.name ?? "") : count(weak.length, "board")} than on the others.${outvoted}`];
  if (q.warnings.length > 0) showAnswer("quality", "bad", evaluated ? figure : "Check it before you use it", [...q.warnings, ...worse].join(" "));
  else if (!evaluated && run.status.state === "killed") showAnswer("quality", "off", "Not known", "The run was interrupted before its last model was evaluated.");
  else if (!evaluated) showAnswer("quality", "off", "Not known", `The last model was not evaluated. That needs test data${run.status.privacy_epsilon === null ? ", or evaluate.holdout = 0.1 in the job" : ""}.`);
  else if (weak.length > 0) showAnswer("quality", "wait", figure, worse.join(" "));
  else if (q.trivial === "") showAnswer("quality", "off", figure, "There is no trivial answer to compare with.");
  else showAnswer("quality", "good", figure, "It is at least as good as the trivial answer.");
  byId("quality").hidden = facts.length + q.warnings.length === 0 && !(isOver(run.status) && run.status.round > 0);
  showFacts(child(byId("quality"), ".facts"), facts);
}

function showPrivacy({ privacy_epsilon: limit, privacy_delta: delta, privacy_spent: spent }: Status): void {
  byId("privacy").hidden = limit === null;
  if (limit === null) return;
  setText(byId("privacy"), `Private training: epsilon ${(spent ?? 0).toFixed(2)} of ${String(limit)} spent, delta ${(delta ?? 0).toExponential()}. Boards send no losses and no sample counts.`);
}

function showModel(status: Status): void {
  byId("model").hidden = !isOver(status) || status.model === "";
  setText(byId("model-file"), status.model);
  byId("best-text").hidden = byId("best-file").hidden = status.best_model === "";
  setText(byId("best-text"), `An earlier model was better (${result(status.best_accuracy, status.best_loss)}):`);
  setText(byId("best-file"), status.best_model);
}

function confusionTable(classes: ClassResult[], confusion: number[][]): HTMLElement {
  const rows = classes.map(({ name, samples, accuracy }, label) => {
    const cells = (confusion[label] ?? []).map((n, found) => {
      const cell = make("td", found === label ? "right" : "wrong", n === 0 ? "·" : n.toLocaleString("en"));
      cell.style.setProperty("--share", `${(45 * Math.sqrt(n / Math.max(1, samples))).toFixed(0)}%`);
      return cell;
    });
    return tableRow(name, [make("td", "figure", percent(accuracy, 1)), ...cells]);
  });
  return table(["true class", "correct", ...classes.map(({ name }) => name)], rows);
}

function showClasses(run: Run): void {
  const { test_classes: tested, holdout_classes: held, confusion } = run.status;
  const classes = tested.length > 0 ? tested : held;
  const section = byId("classes");
  section.hidden = classes.length === 0;
  const samples = tested.length > 0 ? "the test data" : "held-out samples";
  const whole = confusion.length === classes.length;
  const worst = [...classes].sort((a, b) => (a.accuracy ?? 1) - (b.accuracy ?? 1)).slice(0, classesListed);
  setText(child(section, ".note"), whole ? `Confusion matrix on ${samples}: each row has the samples of a class, each column a prediction.` : `The worst ${String(worst.length)} of ${String(classes.length)} classes, on ${samples}.`);
  const rows = worst.map((one) => tableRow(one.name, [percent(one.accuracy, 1), one.samples.toLocaleString("en")]));
  update(child(section, ".table"), [whole ? confusionTable(classes, confusion) : table(["class", "correct", "samples"], rows)]);
}

function showDifferences({ differences }: Status): void {
  byId("differences").hidden = differences.length === 0;
  const rows = differences.map((one) => tableRow(one.board, [one.column, number(one.mean), make("td", "figure", `${number(one.usual_mean)} ± ${number(one.usual_deviation, 2)}`)]));
  update(child(byId("differences"), ".table"), [table(["board", "column", "here", "elsewhere"], rows)]);
}

export function showResults(run: Run, boards: Standing[]): void {
  showQuality(run, boards);
  showPrivacy(run.status);
  showModel(run.status);
  showClasses(run);
  showDifferences(run.status);
}
