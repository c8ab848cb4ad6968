// The card of one job: its health, its result night by night, and its boards.
import { Chart } from "./chart.js";
import { isOver, scoreInUse, scoreOf, type Fleet, type Run, type RunResult } from "./data.js";
import { alarmsAddress, byId, child, join, link, make, prose, runLink, setText, setWord, showFacts, update } from "./dom.js";
import { remedyLines } from "./health.js";
import { modelTable, reasons, runOf } from "./models.js";
import { capital, count, falseAlarmCount, figure, findings, measured, number, percent, progress, rate, recallText, runState, wrongOf, type Measured } from "./words.js";

export const listedAtFirst = 12;
const listedPerClick = 100;
const nightsShown = 60;

interface Night {
  run: RunResult;
  score: Measured;
  trivial: number | null;
  offered: boolean;
}

/** A job for faults is followed by its false alarms. */
function scoreOfNight(run: RunResult): Measured | null {
  if (run.is_of_faults && run.false_alarms_in_1000 !== null) return rate(run.false_alarms_in_1000, "false alarms");
  return measured(scoreInUse(run), run.targets, wrongOf(run));
}

/** The finished runs that have the same measure as the last one. */
function nightsOf(runs: RunResult[]): Night[] {
  const nights = runs.flatMap((run) => {
    const [score, trivial] = [scoreOfNight(run), measured(scoreOf(run, "trivial_"), run.targets)];
    if (run.state !== "done" || run.is_untested || score === null) return [];
    return [{ run, score, trivial: trivial?.name === score.name ? trivial.value : null, offered: run.good || run.standing === "declined" }];
  });
  return nights.filter(({ score }) => score.name === nights.at(-1)?.score.name).slice(-nightsShown);
}

function verdictText({ run, score, trivial }: Night): string {
  if (falseAlarmCount(run) !== "") return `has false alarms in ${falseAlarmCount(run)} normal samples${recallText(run)}`;
  if (run.is_of_faults) return `has ${figure(score)} ${score.name}${recallText(run)}`;
  const leads = trivial === null || score.value > trivial === score.isShare;
  if (run.verdict === "") return "has no trivial answer to beat";
  if (run.verdict === "better") return `is better than the trivial answer${leads ? "" : " on at least half of the boards"}`;
  if (run.verdict === "finds_rare_classes") return "finds rare classes, which the trivial answer misses";
  const text = `is ${run.verdict.replace("_", " ")} than the trivial answer`;
  return run.is_of_network && run.good ? `${text} by itself, so the boards blend the two` : text;
}

function verdictLine(run: RunResult, night: Night | undefined, isSick: boolean, hasAlarms: boolean): HTMLElement {
  const subject = runLink(run.id, `Run ${run.id}`);
  if (night === undefined) return join("span", "", subject, run.is_untested ? " is untested, because all held-out samples have one class." : " was not evaluated.");
  if (run.standing === "declined") return join("span", isSick ? "wait" : "", subject, ` ${verdictText(night)}, but the boards have declined it.`);
  if (!night.offered) return join("span", isSick ? "wait" : "", subject, ` ${verdictText(night)}. It was not offered to the boards.`);
  // A warning may doubt the very verdict, so it is not hidden below a green line.
  const isGood = run.warnings.length === 0 && (run.is_of_faults ? !hasAlarms : run.verdict === "better");
  return join("span", isGood ? "good" : "", subject, ` ${verdictText(night)}${run.warnings.length === 0 ? "" : `, but has ${count(run.warnings.length, "warning")} in the notes`}.`);
}

/** What the chart would show of this night. */
function figuresOf({ run, score, trivial }: Night): [string, string][] {
  if (run.is_of_faults) return []; // The verdict has its figure.
  const facts: [string, string][] = [[capital(score.name), figure(score, run.targets)]];
  if (trivial !== null) facts.push(["Trivial answer", figure({ ...score, value: trivial }, run.targets)]);
  return facts;
}

/** The run in progress, or a last one that has not finished. */
function openRunLines(current: Run, job: string, last: RunResult | undefined, isSick: boolean): HTMLElement[] {
  const { status } = current;
  const isOpen = status.job === job && !isOver(status);
  const run = isOpen ? status : last;
  if (run === undefined || run.state === "done") return [];
  const [mood, state] = runState(run);
  const line = join("p", "", runLink(run.id, `Run ${run.id}`), ": ", make("span", isOpen || isSick ? mood : "", state));
  if (!isOpen || status.round === 0 || status.ended !== "") return [line];
  line.append(`, ${progress(current)}`);
  return [line, Object.assign(make("progress"), { max: status.rounds, value: status.round, ariaLabel: "Rounds done" })];
}

export class JobCard {
  readonly element = (byId("job") as HTMLTemplateElement).content.firstElementChild?.cloneNode(true) as HTMLElement;
  /** The number of boards to ask for. */
  listed = listedAtFirst;
  private hasAll = true;
  private chart: Chart | null = null;

  /** The card named "" has the boards that belong to no job yet. */
  constructor(readonly name: string) {
    this.part(".more").addEventListener("click", () => {
      this.listed = this.hasAll ? listedAtFirst : this.listed + listedPerClick;
    });
  }

  /** `runs` are those of this job, by their time; `fleet` has its boards. */
  show(run: Run, runs: RunResult[], fleet: Fleet): void {
    const health = run.status.jobs.find(({ name }) => name === this.name);
    const [nights, isSick] = [nightsOf(runs), health?.healthy === false];
    setText(this.part("h2"), this.name !== "" ? this.name : fleet.boards.some(({ retired_jobs: retired }) => retired.length > 0) ? "Boards without a current job" : "Boards without a model");
    this.element.hidden = this.name === "" && fleet.matching === 0;
    this.element.classList.toggle("sick", isSick);
    setWord(this.part(".state"), isSick ? "wait" : "good", isSick ? "! needs attention" : (health?.good_run ?? "") === "" || fleet.reconnecting ? "" : "✓ training is healthy");
    update(this.part(".alarms"), fleet.alarms.map(({ board, classes }) => join("p", "wait", "Alarms on ", link(alarmsAddress(board), board), `: ${classes.join(", ")}`)));
    const lines = health === undefined ? [] : [make("p", isSick ? "" : "note", capital(health.text))];
    lines.push(...remedyLines(run, [...(health?.problems ?? []), ...(run.status.job === this.name ? run.problems : [])]));
    update(this.part(".health"), this.name === "" ? [] : [...lines, ...openRunLines(run, this.name, runs.at(-1), isSick)]);
    const last = runs.filter(({ state }) => state === "done").at(-1);
    this.showResult(last, nights, isSick, fleet);
    this.showBoards(fleet, last);
  }

  private part(selector: string): HTMLElement {
    return child(this.element, selector);
  }

  /** `last` is the job's last finished run. It is not among the `nights` if it has no result. */
  private showResult(last: RunResult | undefined, nights: Night[], isSick: boolean, { alarms, last_week: lastWeek }: Fleet): void {
    const night = nights.find(({ run }) => run === last);
    const facts = [...(night === undefined || nights.length > 1 ? [] : figuresOf(night)), ...(last === undefined ? [] : findings(last))];
    this.part(".nights").hidden = last === undefined && lastWeek === "";
    this.part(".last-week").hidden = lastWeek === "";
    setText(this.part(".last-week"), lastWeek === "" ? "" : `${capital(lastWeek)}.`);
    update(this.part(".verdict"), last === undefined ? [] : [verdictLine(last, night, isSick, alarms.length > 0)]);
    showFacts(this.part(".facts"), facts);
    this.part(".no-chart").hidden = nights.length !== 1;
    this.showChart(nights);
  }

  /** A single night has no course to draw. */
  private showChart(nights: Night[]): void {
    const last = nights.at(-1);
    this.part(".legend").hidden = nights.length < 2;
    if (last === undefined || nights.length < 2) {
      this.chart?.element.remove();
      this.chart = null;
      return;
    }
    this.part(".rival").hidden = last.run.is_of_faults;
    const title = capital(last.score.name);
    if (this.chart?.title !== title) {
      this.chart?.element.remove();
      this.chart = last.score.isShare ? new Chart(title, (value) => percent(value, 1), "share") : new Chart(title, (value) => number(value));
      this.part(".legend").before(this.chart.element);
    }
    const day = (seconds: number) => (seconds === 0 ? "" : new Date(1000 * seconds).toLocaleDateString(undefined, { month: "short", day: "numeric" }));
    this.chart.show({ x: nights.map((_, i) => i), y: nights.map(({ score }) => score.value), runs: nights.map(({ run, trivial, offered }) => ({ id: run.id, day: day(run.time), offered, trivial })) });
  }

  private showBoards({ boards, matching, in_use: inUse }: Fleet, last: RunResult | undefined): void {
    update(this.part(".table"), boards.length === 0 ? [] : [modelTable(boards, this.name)]);
    this.hasAll = matching <= this.listed;
    this.part(".more").hidden = matching <= listedAtFirst;
    setText(this.part(".more"), this.hasAll ? "Show fewer" : `Show more (${(matching - this.listed).toLocaleString("en")} left)`);
    // A short table says this by itself.
    const models = matching <= listedAtFirst ? [] : inUse.filter(({ job }) => job === this.name);
    update(this.part(".in-use"), models.map((model, i) => join("span", "", i === 0 ? "In use: " : ", ", runOf(model), ` on ${count(model.boards, "board")}`)));
    const notes = [...(last?.warnings ?? []).map((text) => join("p", "note", make("b", "", `Run ${last?.id ?? ""}: `), ...prose(text))), ...reasons(boards, this.name)];
    this.part("details").hidden = notes.length === 0;
    setText(this.part("summary"), `Reasons and notes (${String(notes.length)})`);
    update(this.part("details div"), notes);
  }
}
