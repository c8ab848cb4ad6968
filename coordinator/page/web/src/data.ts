// The answers of the coordinator: coordinator/page/page_json.hpp and fleet_json.hpp. null is "not known".
// The types have only the keys that the page reads.

/** The keys of a model's result, each after a prefix such as "trivial_". Only jobs that balance their classes have a balanced accuracy. */
export type Score<Prefix extends string = ""> = Record<`${Prefix}${"accuracy" | "loss" | "mean_error"}`, number | null> & Partial<Record<`${Prefix}balanced_accuracy`, number | null>>;

export function scoreOf<Prefix extends string>(figures: Score<NoInfer<Prefix>>, prefix: Prefix): Score {
  const figure = (key: string) => (figures as Partial<Record<string, number | null>>)[prefix + key] ?? null;
  return { accuracy: figure("accuracy"), balanced_accuracy: figure("balanced_accuracy"), loss: figure("loss"), mean_error: figure("mean_error") };
}

/** As leads_with_adapted() of the coordinator. */
export function leadsWithAdapted(result: Score & Score<"adapted_">): boolean {
  return (result.adapted_accuracy !== null || result.adapted_loss !== null) && (result.balanced_accuracy ?? null) === null;
}

/** The result of the models that the boards get or adapt. */
export function scoreInUse(result: Score & Score<"adapted_">): Score {
  return leadsWithAdapted(result) ? scoreOf(result, "adapted_") : result;
}

export type Verdict = "" | "better" | "finds_rare_classes" | "hardly_better" | "no_better";

/** What a classifier finds. */
export interface Findings {
  weakest_class: string;
  weakest_recall: number | null;
  weakest_on_trained_rows: boolean;
  weakest_boards: number;
  finds_all_classes: boolean;
  normal_class: string;
  false_alarms_in_1000: number | null;
  normal_samples: number;
  new_classes: string[];
  is_of_faults: boolean;
}

export interface Quality extends Findings, Score, Score<"trivial_">, Score<"worst_">, Score<"start_">, Score<"adapted_"> {
  adapted_boards: number;
  evaluated_round: number;
  evaluated_boards: number;
  classes: number;
  is_earlier: boolean;
  is_of_network: boolean;
  targets: string[];
  verdict: Verdict;
  trivial: string;
  rare_classes: { name: string; samples: number; recall: number; precision: number | null }[];
  worst_board: string;
  warnings: string[];
}

export interface ClassResult {
  name: string;
  samples: number;
  accuracy: number | null;
}

export interface Difference {
  board: string;
  column: string;
  mean: number;
  usual_mean: number;
  usual_deviation: number;
}

/** How a state looks: the name of a class in page.css. */
export type Mood = "good" | "wait" | "bad" | "off";

/** The state of a board, as the coordinator words it. */
export interface Condition {
  text: string;
  mood: Mood;
}

export interface Problem {
  problem: string;
  text: string;
  needs_action: boolean;
  remedy: string;
  command: string;
}

export interface JobHealth {
  name: string;
  healthy: boolean;
  text: string;
  good_run: string;
  last_run: string;
  /** What a deployment of that run would give up. */
  losses: string;
  problems: Problem[];
}

/** The bytes that a run has cost one board. */
export interface Traffic {
  bytes_up_per_agent: number | null;
  bytes_down_per_agent: number | null;
}

export function trafficOf({ bytes_up_per_agent: up, bytes_down_per_agent: down }: Traffic): number | null {
  return up === null || down === null ? null : up + down;
}

/** What has become of a run's model; the coordinator decides it. "": the run has not finished. */
export interface Judged {
  standing: "" | "failed" | "nothing_to_learn" | "not_useful" | "withheld" | "in_review" | "declined" | "good";
  good: boolean;
  withheld: string;
  /** What a deployment would give up. */
  losses: string;
  declined_by: string[];
}

export interface Status extends Judged, Traffic, Score<"best_"> {
  id: string;
  serving: boolean;
  problem: string;
  jobs: JobHealth[];
  retired_jobs: string[];
  unknown_boards: string[];
  slow_boards: string[];
  rule: string;
  job: string;
  state: string;
  waiting: string;
  round: number;
  rounds: number;
  agents_wanted: number;
  agents_known: number;
  agents_live: number;
  rate: number | null;
  train_loss: number | null;
  training_s: number;
  ended: string;
  outcome: string;
  continued: string;
  quality: Quality;
  holdout_share: number | null;
  holdout_classes: ClassResult[];
  test_classes: ClassResult[];
  confusion: number[][];
  differences: Difference[];
  model: string;
  best_model: string;
  privacy_epsilon: number | null;
  privacy_delta: number | null;
  privacy_spent: number | null;
}

type Column = (number | null)[];

/** Columns of equal length: one entry for each round, or for several rounds in a row. */
export interface Rounds {
  round: number[];
  last: number[];
  loss: Column;
  rate: Column;
  margin: Column;
  voters: Column;
  elapsed_s: number[];
}

export interface Run {
  status: Status;
  /** Changes about once a second; null: it is final. */
  snapshot: number | null;
  /** An early end lowers `status.rounds`, but not these. */
  planned_rounds: number;
  /** Those of its boards, while it trains. */
  problems: Problem[];
  good: boolean;
  /** The path of the model that can be downloaded, or "". */
  download: string;
  /** What `signet predict` needs for that file. */
  model_use: "direct" | "needs_levels" | "only_on_boards" | "external";
  /** It is not the coordinator's current run. */
  earlier: boolean;
  /** The number of boards that use its model. */
  users: number;
  /** The coordinator's current run, unless that is over. */
  open_run: string;
  as_service: boolean;
  learning: { state: string; text: string };
  seconds_left: number | null;
  /** The number of parameters; 0: not known. */
  dimension: number;
  disk: { written: number; per_day: number } | null;
  has_keys: boolean;
  address: string;
  runs: number;
  boards: { name: string[]; state: string[]; mood: Mood[]; votes: number[]; agreement: Column; accuracy: Column; loss: Column; mean_error: Column; held_out: number[]; loses_to_trivial: number[]; remark: string[] };
  rounds: Rounds;
  newest: Rounds;
  evaluations: { round: number[]; accuracy: Column; loss: Column };
}

export interface Agent extends Score<"holdout_">, Score<"adapted_"> {
  name: string;
  state: string;
  heard_s: number | null;
  samples: number;
  votes: number;
  abstentions: number;
  late: number;
  last_abstention: string;
  refused: Record<string, number>;
  resyncs: number;
  response_s: number | null;
  mismatch: number | null;
  wrong_signs: number | null;
  weight: number;
  heat_c: number | null;
  load: number | null;
  holdout_samples: number;
}

/** Counts for each stretch of time, the last one ending now. */
export interface Strip {
  every_s: number;
  rounds: number[];
  votes: number[];
  abstentions: number[];
  late: number[];
}

export interface Board {
  agent: Agent;
  strip: Strip | null;
}

/** An entry of `signet runs --json`; the last two keys only come in a comparison. */
export interface RunResult extends Judged, Findings, Traffic, Score, Score<"trivial_">, Score<"worst_">, Score<"adapted_"> {
  id: string;
  job: string;
  state: string;
  ended: string;
  outcome: string;
  continued: string;
  time: number;
  round: number;
  training_s: number;
  rule: string;
  targets: string[];
  verdict: Verdict;
  warnings: string[];
  worst_board: string;
  model: string;
  result_model: string;
  is_untested: boolean;
  is_of_network: boolean;
  boards?: BoardResult[];
  classes?: ClassResult[];
}

export interface BoardResult extends Score, Score<"adapted_"> {
  name: string;
  votes: number | null;
  mismatch: number | null;
}

/** As `signet runs 1 2 --json`. */
export interface Comparison {
  runs: RunResult[];
  differing_keys: { key: string; values: (string | null)[] }[];
}

/** See coordinator/control/model_alarms.hpp. */
export interface ModelAlarms {
  left_out_percent: number | null;
  classes: { name: string; count: number }[];
  unanswered_in_1000: number | null;
}

export interface FleetModel extends Score {
  job: string;
  state: string;
  reason: string;
  offered: string;
  id: string;
  listed: boolean;
  since: number | null;
  live_error: number | null;
  live_trivial_error: number | null;
  live_forecasts: number;
  alarms: ModelAlarms | null;
  alarms_unknown: boolean;
  is_of_faults: boolean;
  problems: string[];
}

export interface FleetBoard {
  name: string;
  software: string;
  connected: boolean;
  heard: number | null;
  epsilon_max: number | null;
  epsilon_left: number | null;
  failure: string;
  /** Those whose models it still has. */
  retired_jobs: string[];
  /** Those that need action, the worst first. */
  problems: string[];
  /** One for each of those, or else one for its connection. */
  states: [Condition, ...Condition[]];
  /** Only if the board was asked for by its name. */
  remedies?: Problem[];
  models: FleetModel[];
}

export interface Upgrades {
  coordinator: string;
  matching: number;
  boards: { name: string; version: string; target: string; state: string; text: string }[];
}

export interface Fleet {
  upgrades: Upgrades;
  total: number;
  matching: number;
  connected: number;
  reconnecting: boolean;
  problems: { problem: string; boards: number }[];
  /** These two are of the job that was asked for, and include boards that are not listed. */
  alarms: { board: string; classes: string[] }[];
  last_week: string;
  in_use: { job: string; id: string; listed: boolean; boards: number }[];
  boards: FleetBoard[];
}

/** As in `signet alarms --json`. */
export interface Readings {
  usual: number;
  mean: number | null;
  before: (number | null)[];
  during: (number | null)[];
}

export interface Cause {
  column: string;
  direction: string;
  readings: Readings | null;
}

export interface Alarm {
  job: string;
  from: string;
  to: string;
  rows: number;
  group: string;
  class: string;
  causes: Cause[];
  open: boolean;
  summary: boolean;
  answered: boolean;
  state: string;
  refusal: string;
  confirm: string;
  confirms_as: string;
  dismiss: string;
  leave_out: string;
}

export interface BoardAlarms {
  name: string;
  total: number;
  unanswered: number;
  first_day: string;
  hours: string;
  older: number;
  leave_out: string[];
  alarms: Alarm[];
}

/** See coordinator/page/alarm_view.hpp. */
export interface Alarms {
  total: number;
  unanswered: number;
  known: number;
  found: number;
  lacks_job: boolean;
  matching: number;
  boards: BoardAlarms[];
  silences: { reason: string; count: number; boards: string[] }[];
}

/** Without a mistake, no board is the worst. */
export function hasWorstBoard({ worst_board: board, worst_accuracy: accuracy }: Quality | RunResult): boolean {
  return board !== "" && (accuracy ?? 0) < 1 - 1e-9;
}

export function isOver({ state }: Status): boolean {
  return ["ended", "done", "stopped", "failed", "killed", "unreadable"].includes(state);
}

/** Why there is no answer, in words for the person who looks. */
export class NoAnswer extends Error {
  constructor(
    message: string,
    /** That of HTTP, if the coordinator has refused the question; otherwise 0. */
    readonly status: number,
  ) {
    super(message);
  }
}

/** Milliseconds that the page waits for an answer. */
export const patience = 10_000;

async function ask(path: string): Promise<unknown> {
  let response: Response;
  let text: string;
  try {
    response = await fetch(path, { signal: AbortSignal.timeout(patience) });
    text = await response.text();
  } catch {
    throw new NoAnswer("The coordinator does not answer.", 0);
  }
  // These come from a proxy.
  if ([502, 504].includes(response.status)) throw new NoAnswer("The coordinator does not answer.", 0);
  if (!response.ok) throw new NoAnswer(text, response.status);
  return JSON.parse(text);
}

/** The run with this id; null: the current one. */
// A coordinator that ends with its run waits until each open page has seen the result.
const viewer = Math.random().toString(36).slice(2);

export async function askRun(id: string | null): Promise<Run> {
  return (await ask(id === null ? `data/run?viewer=${viewer}` : `data/run?id=${encodeURIComponent(id)}`)) as Run;
}

export async function askFleet(selection: { job: string; find: string; count: string } | { name: string }): Promise<Fleet> {
  return (await ask(`data/fleet?${new URLSearchParams(selection).toString()}`)) as Fleet;
}

export async function askAlarms(selection: { find: string; count: string } | { name: string }): Promise<Alarms> {
  return (await ask(`data/alarms?${new URLSearchParams(selection).toString()}`)) as Alarms;
}

export async function askBoard(name: string): Promise<Board> {
  return (await ask(`data/board?name=${encodeURIComponent(name)}`)) as Board;
}

export async function askRuns(): Promise<RunResult[]> {
  return ((await ask("data/runs?id=")) as { runs: RunResult[] }).runs;
}

export async function askComparison(ids: string[]): Promise<Comparison> {
  return (await ask(`data/runs?id=${encodeURIComponent(ids.join("/"))}`)) as Comparison;
}
