// The answers of the coordinator: coordinator/page/page_json.hpp. null is "not known".

export interface Quality {
  round: number;
  accuracy: number | null;
  loss: number | null;
  trivial: string;
  trivial_accuracy: number | null;
  trivial_loss: number | null;
  rare_classes: { name: string; samples: number; recall: number; precision: number | null }[];
  worst_board: string;
  worst_accuracy: number | null;
  worst_loss: number | null;
  start_accuracy: number | null;
  start_loss: number | null;
  warnings: string[];
}

export interface Status {
  job: string;
  run: string;
  state: string;
  waiting: string;
  round: number;
  rounds: number;
  agents_wanted: number;
  agents_live: number;
  agents_ready: number;
  votes: number;
  quorum: number;
  rate: number | null;
  train_loss: number | null;
  test_accuracy: number | null;
  bytes_up: number;
  bytes_down: number;
  training_s: number;
  uptime_s: number;
  ended: string;
  quality: Quality;
}

type Column = (number | null)[];

/** Columns of equal length: one entry for each round, or for several rounds in a row. */
export interface Rounds {
  round: number[];
  count: number[];
  loss: Column;
  rate: Column;
  margin: Column;
  voters: Column;
  elapsed_s: number[];
}

export interface Run {
  status: Status;
  learning: { state: string; text: string };
  seconds_left: number | null;
  float32_up: number;
  float32_down: number;
  disk: { written: number; per_day: number } | null;
  agreement: number | null;
  boards: { name: string[]; state: string[]; agreement: Column; remark: string[] };
  rounds: Rounds;
  newest: Rounds;
  evaluations: { round: number[]; accuracy: Column; loss: Column };
}

export interface Agent {
  name: string;
  key: string;
  state: string;
  heard_s: number | null;
  samples: number;
  votes: number;
  abstentions: number;
  last_abstention: string;
  late: number;
  refused: Record<string, number>;
  resyncs: number;
  response_s: number | null;
  mismatch: number | null;
  wrong_signs: number | null;
  weight: number;
  remark: string;
  heat_c: number | null;
  load: number | null;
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

/** Why there is no answer, in words for the person who looks. */
export class NoAnswer extends Error {
  constructor(
    message: string,
    /** The coordinator answered, and refuses. */
    readonly refused: boolean,
  ) {
    super(message);
  }
}

async function ask(path: string): Promise<unknown> {
  let response: Response;
  try {
    response = await fetch(path, { signal: AbortSignal.timeout(10_000) });
  } catch {
    throw new NoAnswer("The coordinator does not answer.", false);
  }
  if (!response.ok) throw new NoAnswer(await response.text(), response.status < 500);
  return response.json();
}

export async function askRun(): Promise<Run> {
  return (await ask("data/run")) as Run;
}

export async function askBoard(name: string): Promise<Board> {
  return (await ask(`data/board?name=${encodeURIComponent(name)}`)) as Board;
}
