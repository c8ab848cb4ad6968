// The result of a run: quality, model file, classes, and data that differ.
import { hasWorstBoard, isOver, leadsWithAdapted, scoreOf, type ClassResult, type Quality, type Run, type Score, type Status } from "./data.js";
import { byId, child, command, downloadLink, join, make, setText, showAnswer, showFacts, table, tableRow, update } from "./dom.js";
import type { BoardResult } from "./board_results.js";
import { capital, count, falseAlarmCount, figure, fileName, findings, measured, number, percent, recallText, result, signet, wrongOf } from "./words.js";

const classesListed = 20;

/** A result on test data is that of the shared model, and so is a count of false alarms. */
function isOfOwnModels(q: Quality): boolean {
  return q.evaluated_boards > 0 && leadsWithAdapted(q) && falseAlarmCount(q) === "";
}

/** Follows a figure of the shared model, if the run also has results of adapted models. */
export function sharedMark(q: Quality): string {
  return q.adapted_boards > 0 ? " (shared model)" : "";
}

/** True if the download is the model of an earlier round than that of the run's figures, as after a stop. */
function downloadsEarlierModel({ status, download }: Run): boolean {
  return download !== "" && download === status.best_model && !status.quality.is_earlier && (status.best_accuracy ?? status.best_loss) !== null;
}

function headline(run: Run): string {
  const q = run.status.quality;
  if (downloadsEarlierModel(run)) return `Its best model: ${result(scoreOf(run.status, "best_"), q.targets, wrongOf(q))}`;
  if (falseAlarmCount(q) !== "") return `False alarms: ${falseAlarmCount(q)} normal samples${recallText(q)}`;
  if (q.evaluated_boards > 0 && q.classes === 1 && !q.is_of_faults) return "Untested: all held-out samples have one class";
  const source = q.evaluated_boards > 0 ? "held-out samples" : "the test data";
  const score = measured(isOfOwnModels(q) ? scoreOf(q, "adapted_") : q, q.targets, wrongOf(q));
  const model = isOfOwnModels(q) ? " (adapted models)" : sharedMark(q);
  return score === null ? "Check it before you use it" : `${capital(score.name)} on ${source}: ${figure(score, q.targets).replace(" %", "\u00a0%")}${model}${recallText(q)}`;
}

/** For a result without warnings, in which every fault is measured, and found in most of its rows. */
function faultsText({ weakest_recall: recall }: Quality): string {
  return recall === null ? "" : `It finds each fault of this run in ${recall < 1 ? `at least ${String(Math.floor(100 * recall))} %` : "all"} of the measured rows.`;
}

function whyNotEvaluated(status: Status): string {
  if (status.state === "killed") return "The run was interrupted before its last model was evaluated.";
  if (status.holdout_share === null) return `The last model was not evaluated. That needs test data${status.privacy_epsilon === null ? ", or evaluate.holdout = 0.1 in the job" : ""}.`;
  return status.round < status.rounds ? "The run ended before the boards evaluated a model." : "No board evaluated the model. A board needs at least ten held-out samples.";
}

/** As result_model() of the coordinator. */
function resultModel({ quality: q, state, outcome, round, model, best_model: best }: Status): string {
  if (q.is_earlier) return best;
  return ["done", "stopped"].includes(outcome === "" ? state : outcome) && q.evaluated_round === round ? model : "";
}

function showQuality(run: Run, boards: BoardResult[]): void {
  const q = run.status.quality;
  const facts: [string, string][] = q.is_of_faults ? findings(q) : [];
  const add = (name: string, score: Score, about = "") => {
    if (score.accuracy !== null || score.loss !== null) facts.push([name, result(score, q.targets, wrongOf(q)) + (about === "" ? "" : ` (${about})`)]);
  };
  if (downloadsEarlierModel(run)) add("Last evaluation", q, "the other figures belong to it");
  if (isOfOwnModels(q)) add("Shared model", q, `before ${count(q.adapted_boards, "board")} adapted it`);
  else add("Boards' own models", scoreOf(q, "adapted_"), `adapted on ${count(q.adapted_boards, "board")}`);
  if (!q.is_of_faults) add("Trivial answer", scoreOf(q, "trivial_"), q.trivial);
  add("Starting model", scoreOf(q, "start_"));
  if (hasWorstBoard(q)) facts.push(["Worst board", `${q.worst_board}: ${result(scoreOf(q, "worst_"), q.targets, wrongOf(q))}${sharedMark(q)}`]);
  if (!q.is_of_faults) facts.push(...findings(q));
  for (const { name, samples, recall, precision } of q.rare_classes) {
    const right = precision === null ? "" : `, precision ${percent(precision)}`;
    facts.push([`Rare class '${name}'`, `recall ${percent(recall)}${right} (${count(samples, "sample")})`]);
  }
  const evaluated = q.accuracy !== null || q.loss !== null;
  if (evaluated) facts.push(["Evaluated", `after ${count(q.evaluated_round, "round")}`]);
  const file = resultModel(run.status);
  if (evaluated && file !== "") facts.push([downloadsEarlierModel(run) ? "Last model" : "Result of", fileName(file)]);
  if (evaluated && q.is_of_network) facts.push(["Network alone", "predictions are also blended with the trivial answer"]);
  const word = headline(run);
  const weak = boards.filter(({ isWeak }) => isWeak);
  const worse = weak.length === 0 ? [] : [`It is much worse on ${weak.length === 1 ? (weak[0]?.name ?? "") : count(weak.length, "board")} than on the others.`];
  // The reason for a missing offer stands above the figures. Otherwise, warnings are only notes.
  if (evaluated && run.status.standing === "withheld") showAnswer("quality", "off", word, ["These figures cover only the boards and classes that this run had.", ...q.warnings, ...worse].join(" "));
  else if (evaluated && run.status.standing === "not_useful") showAnswer("quality", "bad", word, worse.join(" "));
  else if (q.warnings.length > 0) showAnswer("quality", "", word, [...q.warnings, ...worse].join(" "));
  else if (!evaluated) showAnswer("quality", "off", "Not known", whyNotEvaluated(run.status));
  else if (weak.length > 0) showAnswer("quality", "wait", word, worse.join(" "));
  else if (q.is_of_faults || q.verdict === "better") showAnswer("quality", run.good ? "good" : isOver(run.status) ? "off" : "busy", word, q.is_of_faults ? faultsText(q) : "It is better than the trivial answer.");
  else showAnswer("quality", "off", word, q.verdict === "" ? "There is no trivial answer that it could beat." : "It is not clearly better than the trivial answer.");
  byId("quality").hidden = facts.length + q.warnings.length === 0 && !(isOver(run.status) && run.status.round > 0);
  showFacts(child(byId("quality"), ".facts"), facts);
}

function showPrivacy({ privacy_epsilon: limit, privacy_delta: delta, privacy_spent: spent }: Status): void {
  byId("privacy").hidden = limit === null;
  if (limit === null) return;
  setText(byId("privacy"), `Private training: epsilon ${(spent ?? 0).toFixed(2)} of ${String(limit)} spent, delta ${(delta ?? 0).toExponential()}. Boards send no losses and no sample counts.`);
}

function useOfModel(run: Run): (string | HTMLElement)[] {
  const { id, job, serving, retired_jobs: retired, privacy_epsilon: epsilon } = run.status;
  if (retired.includes(job)) return ["Its job is retired, and the boards keep the models that they have."];
  if (run.good && !run.earlier) return [`It was offered to the boards. ${epsilon === null ? "The fleet's view shows which of them use it." : "Boards do not report which model of a private job they use."}`];
  if (run.users > 0) return [`It is in use on ${count(run.users, "board")}.`];
  if (run.status.standing === "declined") return ["The boards have declined it."];
  if (!run.good) return ["It was not offered to the boards automatically."];
  return serving && /^\d+$/.test(id) ? ["To go back to it: ", command(signet(run, `deploy ${id} --force`))] : [];
}

function modelHint({ model_use: use }: Run): (string | HTMLElement)[] {
  const predict = (options = "") => ["Use it with ", command(`signet predict MODEL DATA${options}`)];
  switch (use) {
    case "direct": return [...predict(), "."];
    case "needs_levels": return [...predict(" --normal LOG"), ", where LOG has rows of the healthy machine. Each board's own file has its levels already."];
    case "only_on_boards": return ["It lacks the scales or layers that each board has for itself, so predict with a board's own file."];
    case "external": return ["Load it into your own program, which knows its layers."];
  }
}

function showModel(run: Run): void {
  const { status, download } = run;
  byId("model").hidden = download === "";
  update(byId("model-use"), [join("p", "note", ...useOfModel(run)), downloadLink(status.id, "Download", "button")]);
  update(byId("model-hint"), [join("span", "", ...modelHint(run), " On the coordinator's machine, this model is:")]);
  setText(byId("model-file"), download);
  const other = download === status.model ? status.best_model : status.model;
  const best = result(scoreOf(status, "best_"), status.quality.targets, wrongOf(status.quality));
  byId("other-text").hidden = byId("other-file").hidden = other === "";
  setText(byId("other-text"), other === status.model ? "This model of an earlier round was chosen over the last one, which is:" : `The best model of an earlier round (${best}) is:`);
  setText(byId("other-file"), other);
}

/** That of a job for faults has only the counts, and no rows for faults that are not held out. */
function confusionTable(classes: ClassResult[], confusion: number[][], isOfFaults: boolean): HTMLElement {
  const rows = classes.flatMap(({ name, samples, accuracy }, label) => {
    if (isOfFaults && samples === 0) return [];
    const cells = (confusion[label] ?? []).map((n, found) => {
      const cell = make("td", found === label ? "right" : "wrong", n === 0 ? "·" : n.toLocaleString("en"));
      cell.style.setProperty("--share", `${(45 * Math.sqrt(n / Math.max(1, samples))).toFixed(0)}%`);
      return cell;
    });
    return tableRow(name, isOfFaults ? cells : [make("td", "figure", percent(accuracy, 1)), ...cells]);
  });
  const matrix = table(["true class", ...(isOfFaults ? [] : ["correct"]), ...classes.map(({ name }) => name)], rows);
  matrix.className = "matrix";
  return matrix;
}

function showClasses(run: Run): void {
  const { test_classes: tested, holdout_classes: held, confusion } = run.status;
  const classes = tested.length > 0 ? tested : held;
  const section = byId("classes");
  section.hidden = classes.length === 0;
  const samples = (tested.length > 0 ? "the test data" : "held-out samples") + sharedMark(run.status.quality);
  const whole = confusion.length === classes.length;
  const worst = [...classes].sort((a, b) => (a.accuracy ?? 1) - (b.accuracy ?? 1)).slice(0, classesListed);
  setText(child(section, ".note"), whole ? `Confusion matrix on ${samples}: each row has the samples of a class, each column a prediction.` : `The worst ${String(worst.length)} of ${String(classes.length)} classes, on ${samples}.`);
  const rows = worst.map((one) => tableRow(one.name, [percent(one.accuracy, 1), one.samples.toLocaleString("en")]));
  update(child(section, ".table"), [whole ? confusionTable(classes, confusion, run.status.quality.is_of_faults) : table(["class", "correct", "samples"], rows)]);
}

function showDifferences({ status: { differences }, model_use: use }: Run): void {
  const advice = use === "needs_levels" ? "Each board subtracts its own level, so the machines may differ in these." : "Check the sensor and its unit; boards in different places may differ for good reason.";
  setText(child(byId("differences"), ".note"), `Means of columns when the run began. ${advice}`);
  byId("differences").hidden = differences.length === 0;
  const rows = differences.map((one) => tableRow(one.board, [one.column, number(one.mean), make("td", "figure", `${number(one.usual_mean)} ± ${number(one.usual_deviation, 2)}`)]));
  update(child(byId("differences"), ".table"), [table(["board", "column", "here", "elsewhere"], rows)]);
}

export function showResults(run: Run, boards: BoardResult[]): void {
  showQuality(run, boards);
  showPrivacy(run.status);
  showModel(run);
  showClasses(run);
  showDifferences(run);
}
