// A fleet on this machine, in a folder of its own: a coordinator and its boards.
import { execFile, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync, openSync, closeSync, mkdirSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const programs = process.env.SIGNET_PROGRAMS; // a build folder

export const pause = (ms) => new Promise((done) => setTimeout(done, ms));

/** Waits until `look` gives something that is true, and returns that. */
export async function soon(what, look, seconds = 60) {
  for (const end = Date.now() + 1000 * seconds; ; await pause(100)) {
    const seen = await look();
    if (seen) return seen;
    if (Date.now() > end) throw new Error(`${what}: not within ${seconds} s`);
  }
}

/** A server on a port of this machine, or null if the port is in use. */
function listen(port) {
  return new Promise((done) => {
    const server = createServer().once("error", () => done(null));
    server.listen(port, "127.0.0.1", () => done(server.unref()));
  });
}

async function isFree(port) {
  const server = await listen(port);
  if (server) await new Promise((done) => server.close(done));
  return server !== null;
}

/** The first of three consecutive free ports, which no other test gets while this process runs (see CONTRIBUTING.md). */
export async function freePorts() {
  for (let tries = 0; tries < 1000; tries++) {
    const port = 20000 + 4 * randomInt(3000);
    const reservation = await listen(port + 3);
    if (reservation && (await isFree(port)) && (await isFree(port + 1)) && (await isFree(port + 2))) return port;
    reservation?.close();
  }
  throw new Error("no free ports between 20000 and 32000");
}

/** Points around one corner of a cube for each class. */
function samples(count) {
  const lines = ["a,b,c,label"];
  let seed = 1;
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  for (let i = 0; i < count; i++) {
    const label = i % 3;
    lines.push([0, 1, 2].map((axis) => ((axis === label ? 2 : 0) + 2 * random()).toFixed(3)).join(",") + `,${label}`);
  }
  return lines.join("\n") + "\n";
}

const job = (boards) => `name = "blobs"
data = { format = "csv", classes = 3, label = "label", normalise = "feature" }
model = { input = [3], layers = [{ type = "dense", units = 64 }, { type = "relu" }, { type = "dense", units = 3 }] }
training = { batch = 16, micro_batches = 4 }
stop = { rounds = 1000000 }
evaluate = { every = 50 }
round = { agents = ${boards}, quorum = 1, heartbeat_s = 0.2, silence_s = 2, rejoin_s = 5 }
`;

/** A room that is empty, quiet or busy, `colder` degrees below the others. */
export function roomLog({ seed, colder = 0, co2 = "co2", states = ["empty", "quiet", "busy"] }) {
  const lines = [`temperature,${co2},state`];
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  for (let i = 0; i < 1500; i++) {
    const people = i % states.length;
    const heat = 19 + 1.5 * people + 1.8 * random() - colder;
    lines.push(`${heat.toFixed(2)},${(450 + 60 * people + 400 * random()).toFixed(0)},${states[people]}`);
  }
  return lines.join("\n") + "\n";
}

/** The hourly load of a home. A log of more days begins with the same rows. */
export function loadLog(seed, days) {
  const lines = ["time,kw"];
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  for (let hour = 0; hour < 24 * days; hour++) {
    const time = new Date(Date.UTC(2026, 0, 1, hour)).toISOString().slice(0, 16).replace("T", " ");
    lines.push(`${time},${(2 - Math.cos((Math.PI * hour) / 12) + random()).toFixed(2)}`);
  }
  return lines.join("\n") + "\n";
}

/** A pump from 2026-03-01 on. It is clogged from 14:00 to 14:40 on `clogDay`. A log of more days begins with the same rows. */
export function pumpLog({ seed, level, days = 3, clogDay = 0 }) {
  const lines = ["time,flow,bar"];
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  for (let minute = 0; minute < days * 1440; minute++) {
    const time = new Date(Date.UTC(2026, 2, 1, 0, minute)).toISOString().slice(0, 16).replace("T", " ");
    const sinceClog = minute - 1440 * (clogDay - 1) - 840;
    const change = sinceClog >= 0 && sinceClog < 40 ? 8 : 0;
    lines.push(`${time},${(level - change + 3 * random()).toFixed(2)},${(level + change + 3 * random()).toFixed(2)}`);
  }
  return lines.join("\n") + "\n";
}

/** With the plain majority, which outvotes a board that differs. */
export const roomJob = `name = "room"
data = { format = "csv", label = "state", classes = ["empty", "quiet", "busy"], features = ["temperature", "co2"], distribution = "equal" }
model = { layers = [{ type = "dense", units = 3 }], input = [2] }
stop = { rounds = 1000000 }
evaluate = { every = 50, holdout = 0.2 }
round = { agents = 3, heartbeat_s = 0.2 }
`;

export class Fleet {
  constructor(boards = 3) {
    this.folder = mkdtempSync(join(tmpdir(), "signet-page-"));
    this.boards = boards;
    this.children = [];
    this.pageHost = "127.0.0.1";
    mkdirSync(join(this.folder, "data"));
    writeFileSync(join(this.folder, "data", "train.csv"), samples(900));
    writeFileSync(join(this.folder, "data", "test.csv"), samples(300));
    writeFileSync(join(this.folder, "job.toml"), job(boards));
  }

  /** Sets the coordinator's date back. The first call must come before it starts. Its deadlines stay real. */
  goBack(days) {
    this.write("calendar~", `-${days * 86400}\n`);
    renameSync(join(this.folder, "calendar~"), join(this.folder, "calendar"));
    const library = readdirSync("/usr/lib").map((folder) => `/usr/lib/${folder}/faketime/libfaketimeMT.so.1`).find(existsSync);
    if (library === undefined) throw new Error("this test needs the package libfaketime");
    this.calendar = { LD_PRELOAD: library, FAKETIME_TIMESTAMP_FILE: join(this.folder, "calendar"), FAKETIME_NO_CACHE: "1", FAKETIME_DONT_FAKE_MONOTONIC: "1", FAKETIME_FORCE_MONOTONIC_FIX: "0" };
  }

  start(program, args, log, variables = {}) {
    const out = openSync(join(this.folder, log), "a");
    const child = spawn(program, args, { cwd: this.folder, env: { ...process.env, ...variables }, stdio: ["ignore", out, out] });
    closeSync(out);
    child.ended = new Promise((done) => child.once("exit", done));
    this.children.push(child);
    return child;
  }

  async startCoordinator(words = ["run", "job.toml", "--data", "data", "--state", "run.signet"]) {
    this.port ??= await freePorts();
    this.pagePort ??= await freePorts();
    const pages = () => this.log().split("the status page is at").length;
    this.coordinator = this.start(
      join(programs, "coordinator", "signet-coordinator"),
      [...words, "--listen", `tcp://127.0.0.1:${this.port}`, "--page", `http://${this.pageHost}:${this.pagePort}`, "--progress", "none"],
      "coordinator.log",
      this.calendar,
    );
    this.starts = (this.starts ?? 0) + 1;
    await soon("the page", () => pages() > this.starts);
    this.address = `http://127.0.0.1:${this.pagePort}`;
  }

  startBoard(index) {
    return this.startAgent(`board-${index}`, "--data", "data", "--shard", `${index}/${this.boards}`);
  }

  startAgent(name, ...options) {
    return this.start(
      join(programs, "agent", "signet-agent"),
      ["run", "--name", name, "--coordinator", `tcp://127.0.0.1:${this.port}`, ...options],
      `${name}.log`,
    );
  }

  serveAgent(name, ...options) {
    const words = ["serve", "--name", name, "--coordinator", `tcp://127.0.0.1:${this.port}`, "--data", `${name}.csv`, ...options];
    return this.start(join(programs, "agent", "signet-agent"), words, `${name}.log`);
  }

  /** Starts the agent again whenever it ends, as a service does, until `stop()` of the result. */
  startService(name, program = join(programs, "agent", "signet-agent")) {
    const words = ["run", "--name", name, "--coordinator", `tcp://127.0.0.1:${this.port}`, "--data", `${name}.csv`];
    let child;
    let stopped = false;
    void (async () => {
      for (; !stopped && !this.ending; await pause(300)) await (child = this.start(program, words, `${name}.log`)).ended;
    })();
    return {
      stop: () => {
        stopped = true;
        return this.stop(child);
      },
    };
  }

  write(name, text) {
    writeFileSync(join(this.folder, name), text);
  }

  async signet(...words) {
    return (await promisify(execFile)(join(programs, "cli", "signet"), words, { cwd: this.folder })).stdout;
  }

  async json(...words) {
    return JSON.parse(await this.signet(...words, "--json"));
  }

  log(name = "coordinator.log") {
    return readFileSync(join(this.folder, name), "utf8");
  }

  async run() {
    const answer = await fetch(`${this.address}/data/run`);
    return answer.ok ? answer.json() : null;
  }

  async stop(child, signal = "SIGTERM") {
    child.kill(signal);
    await child.ended;
  }

  async end() {
    this.ending = true;
    for (const child of this.children) if (child.exitCode === null) child.kill("SIGKILL");
    await Promise.all(this.children.map((child) => child.ended));
    // libfaketime leaves its shared memory behind if a program is killed.
    if (this.calendar) for (const name of ["faketime_shm_", "sem.faketime_sem_"]) rmSync(`/dev/shm/${name}${this.coordinator.pid}`, { force: true });
    rmSync(this.folder, { recursive: true });
  }
}
