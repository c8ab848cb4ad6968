// The page in a real browser, at the width of a phone, beside a real run.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Fleet, loadLog, pumpLog, roomJob, roomLog, soon } from "./fleet.mjs";

// From the folder that NODE_PATH names.
const { chromium } = createRequire(import.meta.url)("playwright-core");
const pictures = process.env.SIGNET_PICTURES; // where screenshots go; none: nowhere
const phone = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true };
const laptop = { viewport: { width: 1180, height: 860 } };
// A killed coordinator also breaks the request that is under way.
const coordinatorAway = /ERR_(CONNECTION_REFUSED|CONNECTION_RESET|SOCKET_NOT_CONNECTED|EMPTY_RESPONSE)/;
let browser;

before(async () => {
  browser = await chromium.launch({
    executablePath: process.env.SIGNET_CHROMIUM,
    args: ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
      "--disable-component-update", "--disable-sync"],
  });
});
after(() => browser?.close());

/** A page whose console is kept: an error in it fails the test, but for a coordinator that is away. */
async function open(address, options = phone) {
  const page = await (await browser.newContext(options)).newPage();
  page.errors = [];
  page.on("console", (message) => {
    if (message.type() === "error" && !coordinatorAway.test(message.text())) page.errors.push(message.text());
  });
  page.on("pageerror", (error) => page.errors.push(String(error)));
  await page.goto(address);
  await page.waitForSelector("main:not([hidden])");
  return page;
}

const text = (page, selector) => page.locator(selector).innerText();
const rounds = async (page) => Number((await text(page, "#progress-text")).split(" of ")[0].replaceAll(",", ""));
const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth);
const card = (job) => `.job:has(h2:text-is("${job}"))`;
const row = (job, board) => `${card(job)} tbody tr:has(a:text-is("${board}"))`;
/** The texts that are drawn in a shade of green. */
const greenTexts = (page) => page.locator("body *:visible").evaluateAll((all) => all.filter((one) => {
  const [red, green, blue] = getComputedStyle(one).color.match(/\d+/g).map(Number);
  return green > Math.max(red, blue) + 20;
}).map((one) => one.textContent));
const linesOf = (locator) => locator.evaluate((one) => {
  const range = document.createRange();
  range.selectNodeContents(one);
  return range.getClientRects().length;
});
const go = (pages, name) => Promise.all(Object.values(pages).map((page) => page.locator("nav").getByRole("link", { name }).click()));

async function picture(page, name) {
  if (pictures) await page.screenshot({ path: join(pictures, `${name}.png`), fullPage: true });
}

test("a phone sees rounds arrive, a lost board, and a coordinator that comes back", async () => {
  const fleet = new Fleet(3);
  try {
    await fleet.startCoordinator();
    const page = await open(fleet.address);
    assert.match(await text(page, "#waiting"), /Waiting for 3 more boards/);
    assert.equal(await text(page, "h1"), "blobs");
    assert.match(await text(page, "#join"), /signet-agent serve/);
    assert.ok(!(await page.locator("#charts-section").isVisible()));
    const boards = [0, 1, 2].map((index) => fleet.startBoard(index));
    const firstLoss = async () => /from ([\d.]+) to/.exec(await text(page, "#learning"))?.[1];
    await soon("rounds", async () => (await rounds(page)) > 100);
    const before = await rounds(page);
    await soon("more rounds", async () => (await rounds(page)) > before);
    await soon("three boards", async () => /3 of 3 boards/.test(await text(page, "#taking-part")));
    await soon("a verdict", async () => !/Too early/.test(await text(page, "#learning")));
    const startingLoss = await firstLoss();
    await soon("a comparison", async () => /It is better than the trivial answer/.test(await text(page, "#quality")));
    assert.match(await text(page, "#quality"), /Accuracy on the test data: \d/);
    assert.match(await text(page, "#classes"), /Confusion matrix on the test data:/);
    assert.match(await text(page, "#quality"), /Trivial answer\s+accuracy 33\.3 % \(always '0'\)/);
    assert.ok(await fits(page), "the page is wider than a phone");
    assert.ok(await page.locator("#progress").isVisible());
    assert.match(await text(page, "#traffic"), /B for each board \(.*B sent, .*B received\)\. .* 32-bit gradients would take [\d.]+\s.B/);
    assert.equal(await page.locator(".chart:visible").count(), 5);
    assert.equal(await page.locator("#state.good, #waiting .good, #quality .good").count(), 0);
    assert.ok((await page.locator("#charts").boundingBox()).y < 1.5 * phone.viewport.height, "the curves come late");
    await picture(page, "phone");

    await page.locator("#boards").getByRole("link", { name: /board-1/ }).click();
    await page.waitForSelector("#board-view:not([hidden])");
    await soon("the board's view", async () => /voting/.test(await text(page, "#board-state")));
    await soon("the board's facts", async () => /300 samples/.test(await text(page, "#board-facts")));
    assert.ok(await fits(page), "a board's view is wider than a phone");
    await picture(page, "board");
    await go({ page }, "Current run");

    await fleet.stop(boards[1], "SIGKILL");
    await soon("a lost board", async () => /not connected: 1/.test(await text(page, "#taking-part")));
    assert.match(await text(page, "#boards tbody tr:first-child"), /board-1/);
    assert.match(await text(page, "#attention"), /Check the power and network of 'board-1'/);

    for (const target of await page.locator("nav a:visible, .switch:visible").all()) assert.ok((await target.boundingBox()).height >= 44);
    assert.equal(await firstLoss(), startingLoss);

    await fleet.stop(fleet.coordinator, "SIGKILL");
    await soon("a message", () => page.locator("#trouble").isVisible());
    assert.match(await text(page, "#trouble"), /does not answer/);
    const last = await rounds(page);
    await fleet.startCoordinator();
    await soon("the page to go on", async () => !(await page.locator("#trouble").isVisible()) && (await rounds(page)) > last, 90);

    // Complete after a reload: the first rounds come from the state file.
    await page.reload();
    await page.waitForSelector("#run-view:not([hidden])");
    const run = await fleet.run();
    assert.equal(run.rounds.round[0], 0);
    assert.deepEqual(page.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("a laptop shows a run, and the keyboard reads its charts", async () => {
  const fleet = new Fleet(4);
  try {
    await fleet.startCoordinator();
    for (const index of [0, 1, 2, 3]) fleet.startBoard(index);
    const page = await open(fleet.address, laptop);
    await soon("rounds", async () => (await rounds(page)) > 300);
    const chart = page.locator(".chart:visible svg").nth(1);
    await chart.focus();
    await page.keyboard.press("Home");
    assert.match(await page.locator(".chart:visible output").nth(1).innerText(), /^(round |mean of rounds 1–)\d+: /);
    await chart.blur();
    await picture(page, "laptop");
    assert.deepEqual(page.errors, []);
    const dark = await open(fleet.address, { ...laptop, colorScheme: "dark" });
    await picture(dark, "dark");
  } finally {
    await fleet.end();
  }
});

/** Waits until both pages have the text, and looks at their width. */
async function shows(pages, state, selector, pattern) {
  for (const [size, page] of Object.entries(pages)) {
    await soon(`${state}: ${pattern}`, async () => (await page.locator(selector).isVisible()) && pattern.test(await text(page, selector)))
      .catch(async (error) => assert.fail(`${error.message}; ${page.url()} has: ${await text(page, "body")} ${page.errors}`));
    assert.ok(await fits(page), `${state}: the page is wider than a ${size}`);
    await picture(page, `${state}-${size}`);
  }
}

test("a coordinator that serves shows how to begin, the weak board, the result and all runs", async () => {
  const fleet = new Fleet();
  try {
    await fleet.startCoordinator(["serve"]);
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const page = pages.phone;
    await shows(pages, "idle", "#join", new RegExp(`signet-agent serve .*127.0.0.1:${fleet.port}`));
    assert.match(await text(page, "#next"), /Add a board[^]*^signet-agent serve[^]*^signet init .* > job\.toml$[^]*^signet start job\.toml$/m);
    const logs = { attic: { seed: 1 }, cellar: { seed: 2, colder: 5 }, kitchen: { seed: 3 }, shed: { seed: 4, co2: "<b>ppm</b>" } };
    for (const [name, log] of Object.entries(logs)) fleet.write(`${name}.csv`, roomLog(log));
    const startAgent = (name) => fleet.startAgent(name, "--data", `${name}.csv`);
    for (const name of ["attic", "kitchen", "shed"]) startAgent(name);
    await shows(pages, "connected", "#connected", /^3 of 3 boards connected/);

    fleet.write("room.toml", roomJob);
    await fleet.signet("start", "room.toml");
    await shows(pages, "first-run", card("room"), /Run 1: waiting for boards/);
    await go(pages, "Current run");
    await soon("a failed board", async () => /shed\s+✕\sdeclined/.test(await text(page, "#boards tbody tr:first-child")));
    await shows(pages, "waiting", "#waiting", /Waiting for 1 more board/);
    startAgent("cellar");
    await soon("rounds", async () => (await fleet.run()).status.round > 600);
    await shows(pages, "training", "#quality", /Accuracy on held-out samples[^]*much worse on cellar/);
    assert.match(await text(page, "#waiting"), /Running, .* per second\s+Voting rule: majority/);
    assert.deepEqual(await page.locator("#boards .name").allInnerTexts(), ["shed", "cellar", "attic", "kitchen"]);
    assert.equal(await page.locator('#boards tr:has(a:text-is("cellar")) .good').count(), 0);
    assert.match(await text(page, "#differences"), /cellar\s+temperature\s+16\.\d\s+21\.\d/);
    const cells = await page.locator("#classes td.right, #classes td.wrong").allInnerTexts();
    const { confusion } = (await fleet.run()).status;
    const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
    assert.equal(cells.length, 9);
    assert.equal(sum(cells.map((cell) => Number(cell) || 0)), sum(confusion.flat()));

    await go(pages, "Fleet");
    await shows(pages, "fleet-training", card("room"), /Run 1: training, [\d,]+ of 1,000,000 rounds/);
    assert.equal(await page.locator("progress:visible").count(), 1);
    await fleet.signet("stop");
    await shows(pages, "fleet-stopped", card("room"), /Run 1: stopped/);
    assert.equal(await page.locator("progress:visible").count(), 0);
    await go(pages, "Last run");
    await shows(pages, "stopped", "#waiting", /Stopped[^]*signet resume/);
    assert.match(await text(page, "#progress-text"), / of 1,000,000 rounds/);
    assert.equal(await page.locator("progress:visible").count(), 0);
    fleet.write("room.toml", roomJob.replace('"equal"', '"auto"').replace("layers = [", 'layers = [{ type = "dense", units = 16 }, { type = "relu" }, '));
    await fleet.signet("start", "room.toml", "--rounds", "1000");
    await shows(pages, "done", "#model", /runs\/2\/room\.safetensors/);
    await go(pages, "All runs");
    for (const one of Object.values(pages)) {
      await one.getByRole("checkbox", { name: /^1: room/ }).check();
      await one.getByRole("checkbox", { name: /^2: room/ }).check();
    }
    await shows(pages, "compared", "#comparison", /data\.distribution\s+"equal"\s+"auto"[^]*cellar(\s+accuracy \d+\.\d %){2}/);
    assert.ok(await page.locator("#comparison").evaluate((box) => box.scrollWidth <= box.clientWidth), "two runs do not fit a phone");

    await fleet.stop(fleet.coordinator, "SIGKILL");
    await shows(pages, "away", "#last-update", /^Last update: .*20\d\d.* \d+:\d\d:\d\d/);
    await fleet.startCoordinator(["serve", "--encryption", "on"]);
    await go(pages, "Fleet");
    await page.getByText("Add a board").click();
    await shows({ phone: page }, "keys", "#join-with-token", /signet token/);
    assert.equal((await fleet.run()).rounds.round[0], 0);
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("the page shows the fleet's models, opens earlier runs, and downloads their models", async () => {
  const fleet = new Fleet();
  const states = ["empty", "quiet", "occupied", "crowded", "overcrowded"];
  const writeLog = (name, seed) => {
    // Each value of co2 occurs once in each class, so that it tells nothing about the class.
    let row = 0;
    fleet.write(`${name}.csv`, roomLog({ seed, states }).replace(/,\d+,/g, () => `,${400 + Math.floor(row++ / states.length)},`));
  };
  const train = (name, features, rounds = "300") => {
    fleet.write("job.toml", `name = "${name}"
data = { format = "csv", label = "state", classes = ${JSON.stringify(states)}, features = ["${features}"] }
model = { layers = [{ type = "dense", units = 5 }], input = [1] }
evaluate = { every = 50, holdout = 0.2 }
round = { agents = 2, heartbeat_s = 0.2 }
`);
    return fleet.signet("start", "job.toml", "--rounds", rounds);
  };
  try {
    await fleet.startCoordinator(["serve"]);
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const page = pages.phone;
    const services = ["attic", "cellar", "kitchen"].map((name, i) => {
      writeLog(name, i + 1);
      return fleet.startService(name);
    });
    await shows(pages, "no-model", card("Boards without a model"), /(no model\s+connected[^]*){3}/);

    await train("room", "temperature");
    await shows(pages, "good", card("room"), /(run 1[^\n]*\d+\.\d %\s+connected[^]*){3}/);
    assert.ok(!(await page.locator(card("Boards without a model")).isVisible()));
    await shows(pages, "first-run", `${card("room")} .nights`, /^Run 1 is better[^]*Accuracy\s+\d+\.\d %\s+Trivial answer\s+2\d\.\d %\s+Weakest class\s+'\w+': recall .*, measured on [23] boards\s+A chart/);
    assert.equal(await page.locator(`${card("room")} :is(.chart, .legend):visible`).count(), 0);
    await go(pages, "Last run");
    await shows(pages, "good-run", "#state.good", /finished/);
    assert.ok(await page.locator("#classes .table").evaluate((box) => box.scrollWidth <= box.clientWidth), "five classes do not fit a phone");
    const result = await text(page, "#quality .word");
    const matrix = await text(page, "#classes table");

    await train("room", "co2", "50");
    await shows(pages, "useless", "#waiting", /No useful model[^]*The boards keep their models/);
    assert.equal(await page.locator("#state.good, #waiting .good, #quality .good").count(), 0);
    assert.match(await text(page, "#attention"), /^This model was not offered[^]*trivial answer[^]*Give the boards more data/);

    await go(pages, "Fleet");
    await shows(pages, "useless-job", "#state", /^1 job needs attention$/);
    assert.match(await text(page, `${card("room")} .verdict`), /^Run 2 is \w+ better than the trivial answer. It was not offered/);
    assert.deepEqual(await page.locator(`${card("room")} circle`).evaluateAll((dots) => dots.map((dot) => dot.classList.contains("hollow"))), [false, true]);

    await fleet.signet("deploy", "2", "cellar");
    await shows(pages, "declined", row("room", "cellar"), /run 1[^]*declined run 2/);
    assert.doesNotMatch(await text(page, card("room")), /Declined run 2: /);
    await page.locator(`${card("room")} summary`).click();
    assert.match(await text(page, card("room")), /cellar: Declined run 2: /);
    await page.locator(card("room")).getByRole("link", { name: "cellar" }).click();
    await shows({ phone: page }, "declined-board", "#board-models", /signet \d[^]*Declined run 2: /);
    await go({ page }, "Fleet");
    await services[2].stop();
    await train("heat", "temperature");
    await shows(pages, "two-jobs", card("heat"), /✓ training is healthy[^]*\(run 3\); 2 boards connected[^]*attic\s+run 3/);
    await shows(pages, "health", ".job:first-child", /^room\s+! needs attention\s+Last good run .* ago \(run 1\); run 2 gave no useful model; missing: 'kitchen'[^]*signet forget kitchen/);
    assert.equal(await text(page, "#state"), "1 of 2 jobs needs attention");
    assert.match(await text(page, `${card("room")} tbody tr:first-child`), /^kitchen[^]*not connected$/);
    assert.match(await text(page, `${card("room")} details`), /kitchen: Last contact .*\d:\d\d/, "the reasons have closed");
    await page.locator(card("room")).getByRole("link", { name: "kitchen" }).click();
    await shows({ phone: page }, "absent-board", "#board-models", /heat\s+no model\s+Run 3 is offered\s+room\s+run 1/);

    await page.locator("#board-models").getByRole("link", { name: "run 1" }).click();
    await go({ laptop: pages.laptop }, "All runs");
    await pages.laptop.locator("#run-list").getByRole("link", { name: "1: room" }).click();
    await page.reload();
    await shows(pages, "earlier", "h1", /Run 1: room/);
    assert.equal(await text(page, "#quality .word"), result);
    assert.match(await text(page, "#model"), /It is in use on 3 boards/);
    assert.doesNotMatch(await text(page, "#run-view"), /is an earlier run|go back/);
    assert.equal(await text(page, "#classes table"), matrix);
    assert.match(await page.locator("#charts .chart:visible svg").last().textContent(), /round 300/);
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#model").getByRole("link", { name: "Download" }).click()]);
    assert.equal(download.suggestedFilename(), "room-run-1.safetensors");
    assert.ok(readFileSync(await download.path()).equals(readFileSync(join(fleet.folder, "runs/1/offered"))), "boards got another file");

    const metrics = await (await fetch(`${fleet.address}/metrics`)).text();
    assert.match(metrics, /^signet_job_last_run_good{training="room"} 0$/m);
    assert.match(metrics, /^signet_job_problem{training="room",problem="absent"} 1$/m);
    assert.match(metrics, /^signet_board_model_state{board="cellar",training="room",state="declined"} 1$/m);

    // A run can continue while a browser shows it.
    await fleet.signet("resume", "1", "--rounds", "400");
    await shows({ phone: page }, "resumed", "#progress-text", /^400 of 400/);
    await soon("its end", async () => (await fleet.run()).status.state === "done");
    const [{ votes }] = (await fleet.json("runs", "1")).runs[0].boards;
    assert.ok(votes > 300 && votes <= 400, `${votes} votes are not those of both parts of the run`);
    await train("heat", "temperature");
    await go(pages, "Fleet");
    await shows(pages, "nights", `${card("heat")} .chart`, /^Accuracy\s+run 4: /);
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);

    await page.goto(`${fleet.address}/#run/2`);
    await shows({ phone: page }, "earlier-useless", "#state", /no useful model/);
    rmSync(join(fleet.folder, "runs/2"), { recursive: true });
    await shows({ phone: page }, "deleted", "#trouble", /^There is no run '2'; it may have been deleted$/);
    assert.ok(!(await page.locator("#run-view").isVisible()) && !existsSync(join(fleet.folder, "runs/2")));
    await page.getByRole("link", { name: "Fleet" }).click();
    await soon("the fleet", () => page.locator(card("room")).isVisible());
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("a declined run, a stalled one and a retired job are shown as what they are", async () => {
  const fleet = new Fleet();
  const names = ["attic", "cellar"];
  const train = (...options) => fleet.signet("start", "job.toml", "--wait", ...options);
  try {
    fleet.write("job.toml", roomJob.replace("agents = 3", "agents = 2, quorum = 2"));
    await fleet.startCoordinator(["serve"]);
    const agents = names.map((name, i) => {
      fleet.write(`${name}.csv`, roomLog({ seed: i + 1 }));
      return fleet.serveAgent(name);
    });
    await train("--rounds", "300");
    const pages = { phone: await open(`${fleet.address}/#run/1`) };
    const page = pages.phone;
    await shows(pages, "not-declined", "#state.good", /finished/);
    await rewrite(page, "run?*", (run) => {
      Object.assign(run, { good: false, earlier: true, users: 0 });
      Object.assign(run.status, { standing: "declined", good: false, declined_by: names, jobs: [] });
    });
    await shows(pages, "declined-run", "#attention", /^The boards have declined this model\s+It was declined by attic, cellar/);
    assert.equal(await text(page, "#state.wait"), "declined");
    assert.doesNotMatch(await text(page, "#run-view"), /--force|Finished/);
    await page.unrouteAll({ behavior: "ignoreErrors" });

    await rewrite(page, "runs*", ({ runs }) => runs[0].warnings.push("The class 'a`b' may be no better. Check it with `signet evaluate`."));
    await go(pages, "Fleet");
    await shows(pages, "warned", `${card("room")} .verdict`, /but has \d warnings? in the notes/);
    assert.equal(await page.locator(`${card("room")} .verdict .good`).count(), 0);
    const summary = page.locator(`${card("room")} summary`);
    assert.ok((await summary.boundingBox()).height >= 44);
    await summary.click();
    await shows(pages, "warning", `${card("room")} details`, /The class 'a`b' may be no better\. Check it with signet evaluate\./);
    await page.unrouteAll({ behavior: "ignoreErrors" });

    await fleet.signet("resume", "1", "--rounds", "1000000");
    await page.goto(`${fleet.address}/#run`);
    await shows(pages, "time-left", "#progress-text", /left/);
    await fleet.stop(agents[1], "SIGKILL");
    await shows(pages, "stalled", "#progress-text", /of training$/);
    const { status, boards } = await fleet.run();
    assert.ok(boards.votes[0] > status.round - 20, "the votes do not count from the run's start");
    await fleet.signet("stop");

    await fleet.signet("retire", "room");
    await go(pages, "Fleet");
    await shows(pages, "retired", card("Boards without a current job"), /attic\s+of the retired job room/);
    assert.deepEqual(page.errors, []);
  } finally {
    await fleet.end();
  }
});

test("the page of a single run leads to its fleet after the coordinator has ended", async () => {
  const fleet = new Fleet(2);
  try {
    await fleet.startCoordinator(["run", "job.toml", "--data", "data", "--state", "run.signet", "--rounds", "200"]);
    const page = await open(fleet.address);
    for (const index of [0, 1]) fleet.startBoard(index);
    await shows({ phone: page }, "single-run", "#state", /finished/);
    await fleet.coordinator.ended;
    await go({ page }, "Fleet");
    await shows({ phone: page }, "single-run-fleet", "#fleet-view", /at the end of the run[^]*board-1/);
  } finally {
    await fleet.end();
  }
});

test("healthy pumps get no warning on the page, night after night", async () => {
  const fleet = new Fleet();
  const names = ["east", "north", "west"];
  try {
    execFileSync("python3", [fileURLToPath(new URL("../../examples/pumps/make_data.py", import.meta.url))], { cwd: fleet.folder });
    fleet.write("job.toml", await fleet.signet("init", "boards", "--label", "state", "--name", "pumps"));
    await fleet.startCoordinator(["serve"]);
    const page = await open(fleet.address, laptop);
    for (let daysShort = 4; daysShort >= 0; daysShort--) {
      for (const name of names) {
        const lines = fleet.log(`boards/${name}.csv`).trimEnd().split("\n");
        fleet.write(`${name}.csv`, lines.slice(0, lines.length - 144 * daysShort).join("\n") + "\n");
        if (daysShort === 4) fleet.serveAgent(name);
      }
      assert.match(await fleet.signet("start", "job.toml", "--wait"), /^pumps: last good run/m);
    }
    await shows({ laptop: page }, "healthy", card("pumps"), /✓ training is healthy[^]*\(run 5\); 3 boards connected[^]*Run 5 is better than the trivial answer/);
    await shows({ laptop: page }, "healthy", "#state.good", /No problems/);
    assert.deepEqual(await page.locator(".bad:visible").allInnerTexts(), []);
    assert.deepEqual(page.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

/** Changes the coordinator's answers on a route before the page reads them. */
function rewrite(page, route, change) {
  return page.route(`**/data/${route}`, async (request) => {
    const json = await (await fetch(request.request().url())).json();
    change(json, new URL(request.request().url()).searchParams);
    await request.fulfill({ json });
  });
}

test("a forecast and a classifier each have their own nights, boards and verdicts", async () => {
  const fleet = new Fleet();
  const names = ["ash", "birch", "cedar", "elm"];
  const grow = (night) => names.forEach((name, i) => {
    fleet.write(`${name}.csv`, roomLog({ seed: i + 1 }).split("\n").slice(0, 600 + 150 * night).join("\n") + "\n");
    fleet.write(`${name}-load.csv`, loadLog(i + 1, 36 + night));
  });
  try {
    grow(0);
    const init = async (job, ...words) => fleet.write(`${job}.toml`, await fleet.signet("init", ...words, "--name", job, "--agents", "4"));
    await init("load", "ash-load.csv", "--forecast", "kw", "--ahead", "1h..6h");
    await init("room", "ash.csv", "--label", "state");
    fleet.goBack(3);
    await fleet.startCoordinator(["serve"]);
    const agents = names.map((name) => {
      fleet.write(`${name}.toml`, `data.paths = { load = "${fleet.folder}/${name}-load.csv" }\n`);
      return fleet.serveAgent(name, "--config", `${name}.toml`);
    });
    for (let night = 0; night < 4; night++) {
      grow(night);
      fleet.goBack(3 - night);
      for (const job of ["load", "room"]) await fleet.signet("start", `${job}.toml`, "--wait", "--rounds", "200");
    }
    const pages = { phone: await open(fleet.address, { ...phone, viewport: { width: 390, height: 740 } }), laptop: await open(fleet.address, { viewport: { width: 1280, height: 860 } }) };
    const page = pages.laptop;
    await shows(pages, "jobs", "#state.good", /^No problems$/);
    assert.equal(await page.title(), "No problems – Your fleet – Signet");
    assert.equal(await page.locator(".bad:visible, .wait:visible, progress:visible").count(), 0);
    const { runs } = await (await fetch(`${fleet.address}/data/runs`)).json();
    for (const [job, measure] of [["load", "mean_error"], ["room", "accuracy"]]) {
      const own = runs.filter((run) => run.job === job);
      assert.equal(await page.locator(`${card(job)} circle`).count(), 4);
      const [first, last] = (await page.locator(`${card(job)} svg text`).allTextContents()).slice(-2);
      assert.notEqual(first, last, "the nights have one date");
      assert.equal((await page.locator(`${card(job)} .trivial`).getAttribute("d")).split("L").length, 4);
      assert.equal(await text(page, `${card(job)} .verdict`), `Run ${own[3].id} is better than the trivial answer.`);
      assert.deepEqual(await page.locator(`${card(job)} th`).allInnerTexts(), ["board", "model", measure.replace("_", " "), "state", ...names]);
      assert.ok(await pages.phone.locator(`${card(job)} .table`).evaluate((box) => box.scrollWidth <= box.clientWidth), "a table does not fit a phone");
      await page.locator(`${card(job)} svg`).press("Home");
      const shown = (value) => (measure === "accuracy" ? `${(100 * value).toFixed(1)} %` : Number(value.toPrecision(3)));
      assert.equal(await text(page, `${card(job)} output`), `run ${own[0].id}: ${shown(own[0][`adapted_${measure}`] ?? own[0][measure])}, trivial ${shown(own[0][`trivial_${measure}`])}`);
      await page.locator(`${card(job)} svg`).blur();
    }

    // The boards adapt the forecast, so all views lead with the error of their own models.
    const inUse = new RegExp(String(Number(runs[6].adapted_mean_error.toPrecision(4))));
    await go({ page }, "All runs");
    await shows({ laptop: page }, "adapted-list", "#run-list", inUse);
    await page.locator("#run-list").getByRole("link", { name: "7: load" }).click();
    await shows({ laptop: page }, "adapted-run", "#quality .word", inUse);
    // The other figures of that view are those of the shared model.
    assert.match(await text(page, "#quality .word"), /\(adapted models\)$/);
    assert.match(await text(page, "#quality .facts"), /Worst board\s+\w+: .*\(shared model\)/);
    assert.equal(await text(page, "#charts-heading"), "Training curves (shared model)");
    assert.match(await text(page, "#agreement"), /^Results are those of the shared model, before the boards adapt it\./);
    await page.goto(`${fleet.address}/#runs/5/7`);
    await shows({ laptop: page }, "adapted-compared", "#comparison", /Result(\s+mean error [^\t]*, adapted){2}[^]*ash(\s+mean error [\d.]+ kw shared, [\d.]+ kw adapted){2}/);
    await go({ page }, "Fleet");

    // Short runs on made-up data do not give these figures reliably.
    const other = { phone: await open(fleet.address, { ...phone, viewport: { width: 390, height: 740 } }) };
    const balanced = { balanced_accuracy: 0.712, trivial_balanced_accuracy: 0.5 };
    const blended = { verdict: "no_better", is_of_network: true, warnings: ["The model is no better than <b>yesterday's value</b>."] };
    let blamed = "";
    await rewrite(other.phone, "runs?*", (json) => {
      for (const run of json.runs) Object.assign(run, run.job === "room" ? balanced : blended);
      json.runs[2].mean_error = json.runs[2].adapted_mean_error = 100;
      Object.assign(json.runs[7], { normal_class: "empty", false_alarms_in_1000: 2.75, normal_samples: 4000, new_classes: ["<i>emtpy"], finds_all_classes: true });
    });
    await rewrite(other.phone, "run?*", ({ status }) => Object.assign(status.quality, status.job === "room" ? balanced : blended));
    await rewrite(other.phone, "fleet?*", (json, query) => {
      if (blamed !== "") json.problems = [{ problem: "inaccurate", boards: 1 }];
      for (const board of json.boards) {
        Object.assign(board.models[0], { live_error: 0.39, live_trivial_error: 0.3, problems: ["inaccurate"] });
        board.models[1].balanced_accuracy = 0.689;
        if (board.name === blamed && query.get("job") === "load") board.problems = ["inaccurate"];
      }
    });
    await other.phone.reload();
    await shows(other, "notes", card("room"), /Balanced accuracy\s+run 8: 71\.2 %, trivial 50\.0 %[^]*balanced accuracy[^]*ash\s+run \d\s+68\.9 %/);
    assert.match(await text(other.phone, `${card("room")} .facts`), /^False alarms\s+2\.8 in 1,000 held-out samples of 'empty'.*\s+New classes\s+'<i>emtpy', which/);
    assert.match(await text(other.phone, card("load")), /Run 7 is no better than the trivial answer by itself[^]*0\.39 \/ 0\.3/);
    assert.match(await other.phone.locator(`${card("load")} details`).textContent(), /<b>yesterday's value<\/b>/);
    assert.equal(await other.phone.locator(".bad:visible, .wait:visible").count(), 0);
    const axis = (await other.phone.locator(`${card("load")} svg text`).allTextContents()).map(Number).filter(Number.isFinite);
    assert.ok(axis.length >= 2 && Math.max(...axis) < 2, "a spoiled night flattens the chart");
    blamed = "elm";
    await shows(other, "blamed", `${row("load", "elm")} .bad`, /^0\.39 \/ 0\.3$/);
    assert.equal(await other.phone.locator(".bad:visible").count(), 1);
    await shows(other, "blamed", "#state.wait", /1 of 4 boards needs attention/);
    await other.phone.locator(`${card("load")} .verdict a`).click();
    await shows(other, "blended-run", "#quality", /Mean error[^]*no better than <b>/);
    assert.equal(await other.phone.locator(".bad:visible").count(), 0);
    await other.phone.goto(`${fleet.address}/#run/8`);
    await shows(other, "balanced-run", "#quality", /Balanced accuracy on held-out samples: 71\.2\s%[^]*Trivial answer\s+balanced accuracy 50\.0 %/);
    assert.deepEqual(other.phone.errors, []);
    await other.phone.unrouteAll({ behavior: "wait" });

    // One board names the wrong log for the forecast, which does not affect the classifier.
    await fleet.stop(agents[2]);
    fleet.write("cedar.toml", `data.paths = { load = "${fleet.folder}/cedar.csv" }\n`);
    fleet.serveAgent("cedar", "--config", "cedar.toml");
    fleet.write("load.toml", fleet.log("load.toml").replace(/agents = 4/, "agents = 3"));
    await fleet.signet("start", "load.toml", "--wait", "--rounds", "200").catch(() => {});
    await shows(pages, "jobs-problem", "#state", /^1 of 2 jobs needs attention$/);
    await shows(pages, "jobs-problem", card("load"), /cedar\s+run \d[^\n]*unfit data\s+ash\s+run 9/);
    assert.match(await text(page, row("room", "cedar")), /\tconnected$/);
    assert.equal(await page.locator(`${card("room")} :is(.bad, .wait)`).count(), 0);
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

const bytesIn = (words) => [...words.matchAll(/([\d.]+)\s(k|M|)B/g)].map(([, figure, unit]) => figure * { "": 1, k: 1e3, M: 1e6 }[unit]);
const trafficOf = ({ bytes_up_per_agent: up, bytes_down_per_agent: down }) => [up + down, up, down];
/** The page rounds to a tenth of its unit. */
const isRounded = (shown, exact) => exact > 0 && Math.abs(shown - exact) <= (exact < 1e6 ? 500 : 50_000);

/** Compares the view of a finished run with the answers of the commands. It must be the coordinator's last run. */
async function compareWithCommands(fleet, pages, state) {
  const status = await fleet.json("status");
  const listing = async () => (await fleet.json("runs", status.id)).runs[0];
  await soon("the boards' decisions", async () => (await listing()).standing !== "in_review");
  const listed = await listing();
  for (const page of Object.values(pages)) await page.goto(`${fleet.address}/#run/${status.id}`);
  await shows(pages, state, "#run-view", new RegExp(`${status.round.toLocaleString("en")} of ${status.rounds.toLocaleString("en")} rounds[^]*took part`));
  for (const page of Object.values(pages)) {
    assert.equal(await text(page, "h1"), `Run ${listed.id}: ${listed.job}`);
    await soon("the page's next look", async () => (await text(page, "#state")) !== "in review");
    assert.equal(await text(page, "#state"), listed.good ? "finished" : "withheld");
    assert.ok((await text(page, "#waiting")).includes(`Voting rule: ${status.rule}`));
    for (const [title, value, digits] of [["Learning rate", status.rate, 3], ["Training loss", status.train_loss, 4]]) {
      const [, shown] = /^last round: (.*)$/.exec(await text(page, `.chart:has(h3:text-is("${title}")) output`));
      assert.equal(Number(shown), Number(value.toPrecision(digits)), title);
    }
    // It grows until the boards have fetched the model.
    await soon("the traffic of the command", async () => {
      const shown = bytesIn(await text(page, "#traffic"));
      return trafficOf(await fleet.json("status")).every((exact, i) => isRounded(shown[i], exact));
    });
    const alarms = Math.round((listed.false_alarms_in_1000 * listed.normal_samples) / 1000);
    assert.equal(await text(page, "#quality .word"), `False alarms: ${alarms} of ${listed.normal_samples.toLocaleString("en")} normal samples, weakest recall ${Math.floor(100 * listed.weakest_recall)}\u00a0%`);
    assert.ok(listed.boards.filter(({ votes }) => votes > status.round / 2).length >= 2);
    for (const { name, votes, mismatch } of listed.boards.filter((board) => board.votes !== null)) {
      const cell = await text(page, `#boards tr:has(.name:text-is("${name}")) td:last-child`);
      const [, shownVotes, agree] = /^([\d,]+)\s+(\d+) % agree$/.exec(cell);
      assert.equal(shownVotes, votes.toLocaleString("en"));
      assert.ok(Math.abs(agree - 100 * (1 - mismatch)) < 0.51, cell);
    }
  }
  return [status, listed];
}

test("the page says what the commands say of a finished, a rotated and a withheld run, and knows when it is out of date", async () => {
  const fleet = new Fleet();
  const names = ["east", "workshop", "west"];
  try {
    execFileSync("python3", [fileURLToPath(new URL("../../examples/pumps/make_data.py", import.meta.url))], { cwd: fleet.folder });
    const job = await fleet.signet("init", "logs", "--boards", "--faults", "--name", "pumps-of-the-plant");
    fleet.write("job.toml", `round.wait_s = 6\n${job}`);
    fleet.write("rotated.toml", `vote.feedback = "rotated"\n${fleet.log("job.toml")}`);
    await fleet.startCoordinator(["serve"]);
    const agents = names.map((name) => {
      for (const kind of ["csv", "labels"]) fleet.write(`${name}.${kind}`, fleet.log(`logs/${name === "workshop" ? "north" : name}.${kind}`));
      return fleet.serveAgent(name);
    });
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const page = pages.phone;
    await fleet.signet("start", "job.toml", "--wait", "--rounds", "1200");
    await compareWithCommands(fleet, pages, "same-finished");
    assert.ok(!(await page.locator("#attention").isVisible()));
    assert.equal(await linesOf(page.locator("#boards").getByText("workshop")), 1);
    const chart = page.locator('.chart:has(h3:text-is("Training loss"))');
    await chart.locator("svg").tap();
    assert.match(await chart.locator("output").innerText(), /^mean of rounds \d+–\d+: \d/);
    await picture(page, "tapped");

    await fleet.signet("start", "rotated.toml", "--wait", "--rounds", "300");
    const [rotated] = await compareWithCommands(fleet, pages, "same-rotated");
    assert.equal(rotated.rule, "rotated votes");

    // A board is killed during a run. It alone has the class "bearing".
    await fleet.signet("start", "job.toml", "--rounds", "1000000");
    await soon("rounds", async () => (await fleet.run()).status.state === "collecting" && (await fleet.run()).status.round > 10);
    await fleet.stop(agents[2], "SIGKILL");
    await go(pages, "Latest run");
    await shows(pages, "same-killed", "#boards", /west\s+▲\snot connected/);
    assert.doesNotMatch(await text(page, "#run-view"), /is connected|too slow/);
    assert.equal((await fleet.json("agents")).agents.find(({ name }) => name === "west").state, "lost");
    const missing = (await fleet.json("status")).jobs[0].problems.find(({ problem }) => problem === "absent");
    const remedy = `${missing.remedy}: ${missing.command}`;
    assert.ok((await text(page, "#attention")).includes(remedy));
    await page.locator("#boards").getByRole("link", { name: "west" }).click();
    await shows({ phone: page }, "same-killed-board", "#state", /^not connected$/);
    assert.ok((await text(page, "#board-models")).includes(remedy));
    await go(pages, "Fleet");
    await shows(pages, "same-killed-fleet", row("pumps-of-the-plant", "west"), /not connected$/);
    assert.ok((await text(page, "#jobs")).includes(remedy));
    await fleet.signet("stop");

    await assert.rejects(fleet.signet("start", "job.toml", "--wait", "--rounds", "600"));
    const [{ jobs: [health] }, withheld] = await compareWithCommands(fleet, pages, "same-withheld");
    assert.match(withheld.withheld, /'west'.*'bearing'/);
    assert.equal((await text(page, "#attention .reason")).toLowerCase(), `${withheld.withheld}.`);
    assert.equal(health.losses, "'west' and the class 'bearing'");
    assert.equal(await text(page, "#attention .losses"), `Deploying it would give up ${health.losses}.`);
    assert.ok((await text(page, "#attention")).includes(remedy));
    assert.ok((await page.locator("#attention").boundingBox()).y < (await page.locator("#waiting").boundingBox()).y);
    assert.doesNotMatch(await text(page, "#run-view"), /signet deploy|finds each fault/);
    assert.deepEqual(await greenTexts(page), []);

    // The comparison outlasts a reload, and the runs outlast a restart.
    await go(pages, "All runs");
    for (const one of Object.values(pages)) for (const id of [1, 2, 4]) await one.locator(`#run-list input[value="${id}"]`).click();
    assert.equal(await linesOf(page.locator("#run-list .name").first()), 1);
    await page.getByRole("button", { name: "Compare 3 runs" }).tap();
    assert.ok((await page.locator("#comparison").boundingBox()).y < phone.viewport.height / 2, "the comparison is not in view");
    rmSync(join(fleet.folder, "runs/4/pumps-of-the-plant.safetensors"));
    await page.reload();
    await shows(pages, "same-compared", "#comparison", /Model\s+download\s+download\s+–/);
    const { runs, differing_keys: keys } = await fleet.json("runs", "1", "2", "4");
    const cells = (await page.locator("#comparison tbody tr").evaluateAll((rows) => rows.map((one) => [...one.children].map((cell) => cell.textContent))));
    const section = (title, next) => cells.slice(cells.findIndex(([label]) => label === title) + 1, next && cells.findIndex(([label]) => label === next));
    assert.deepEqual(section("Keys that differ", "By board"), keys.map(({ key, values }) => [key, ...values.map((value) => value ?? "–")]));
    assert.deepEqual(keys.find(({ key }) => key === "vote.feedback").values, [null, '"rotated"', null]);
    assert.deepEqual(section("Votes")[0].map((cell) => cell.split(" ")[0]), ["east", ...runs.map(({ boards }) => boards[0].votes.toLocaleString("en"))]);
    const traffic = bytesIn(cells.find(([label]) => label === "Traffic of a board").join(" "));
    assert.ok(runs.every((run, i) => isRounded(traffic[i], trafficOf(run)[0])), String(traffic));
    assert.ok(cells.some((one) => one[3] === withheld.withheld));
    assert.ok(await page.locator("#comparison").evaluate((box) => box.scrollWidth <= box.clientWidth), "three runs do not fit a phone");

    await page.locator("#run-list").getByRole("link", { name: "2: pumps" }).click();
    await shows({ phone: page }, "same-earlier", "#run-view", /rotated votes[^]*32-bit gradients[^]*\d % agree/);
    assert.ok(isRounded(bytesIn(await text(page, "#traffic"))[0], trafficOf(runs[1])[0]));

    agents[2] = fleet.serveAgent("west");
    await fleet.signet("start", "job.toml", "--wait", "--rounds", "600");
    await go(pages, "Fleet");
    await shows(pages, "same-healthy", "#state.good", /^No problems/);
    const before = await fleet.json("runs", "5");
    await fleet.stop(fleet.coordinator);
    await shows(pages, "same-outdated", "#state", /^Out of date$/);
    for (const one of Object.values(pages)) {
      assert.equal(await one.title(), "Out of date – Your fleet – Signet");
      assert.deepEqual(await greenTexts(one), []);
      assert.doesNotMatch(await text(one, "body"), /No problems|is healthy|of 3 boards connected/);
    }
    assert.deepEqual(await fleet.json("runs", "5"), before);
    await go(pages, "Last run");
    await shows(pages, "same-outdated-run", "#boards", new RegExp(`east.*\\t${before.runs[0].boards[0].votes}\\s`));
    assert.deepEqual(await greenTexts(page), []);
    assert.equal(await page.locator("a[download]:visible").count(), 0);
    await page.locator("#votes-section").scrollIntoViewIfNeeded();
    const notice = await page.locator("#notice").boundingBox();
    assert.ok(notice.y >= 0 && notice.y < 50 && (await page.evaluate(() => window.scrollY)) > 500, "the notice has scrolled away");

    // The boards are held up, so that the page sees the moment before they return.
    for (const agent of agents) agent.kill("SIGSTOP");
    await go(pages, "Fleet");
    await fleet.startCoordinator(["serve"]);
    await shows({ phone: page }, "same-restarted", "#state", /^Boards are reconnecting$/);
    assert.doesNotMatch(await text(page, "#jobs"), /Check the power|not connected/);
    for (const agent of agents) agent.kill("SIGCONT");
    await shows(pages, "same-healthy", "#state.good", /^No problems/);
    await compareWithCommands(fleet, pages, "same-finished-again");

    // The web server of a coordinator that hangs repeats its last snapshot.
    await rewrite(page, "run?*", (json) => (json.snapshot = 1));
    await shows({ phone: page }, "same-hangs", "#notice", /sends no new figures/);
    await page.unrouteAll({ behavior: "wait" });
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("a job for faults has its false alarms and its boards' alarms, and no accuracy", async () => {
  const fleet = new Fleet();
  try {
    await fleet.startCoordinator(["serve"]);
    fleet.write("east.csv", pumpLog({ seed: 1, level: 20, clogDay: 1 }));
    fleet.write("east.labels", "from,to,label\n2026-03-01 14:00,2026-03-01 14:40,<b>clog\n");
    fleet.write("west.csv", pumpLog({ seed: 2, level: 30 }));
    fleet.write("pumps.toml", await fleet.signet("init", "east.csv", "--faults", "--agents", "2", "--name", "pumps"));
    for (const name of ["east", "west"]) fleet.serveAgent(name);
    for (let night = 0; night < 2; night++) await fleet.signet("start", "pumps.toml", "--wait", "--rounds", "300");
    const { normal_samples: samples, false_alarms_in_1000: rate } = (await fleet.run()).status.quality;
    const counted = `${Math.round((rate * samples) / 1000)} of ${samples.toLocaleString("en")}`;
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const page = pages.laptop;
    const hasNoAccuracy = async () => assert.doesNotMatch(await text(page, "main:not([hidden])"), /untested|trivial|accuracy|(?<!recall )100\.0/i);
    await shows(pages, "faults", card("pumps"), new RegExp(`✓ training is healthy[^]*Run 2 has false alarms in ${counted} normal samples[^]*Weakest class\\s+'<b>clog'[^]*False alarms in 1,000`));
    await shows(pages, "faults", "#state.good", /^No problems$/);
    await hasNoAccuracy();
    await go(pages, "Last run");
    await shows(pages, "faults-run", "#quality .word", new RegExp(`^False alarms: ${counted} normal samples, weakest recall \\d+\\s%$`));
    await hasNoAccuracy();
    assert.match(await text(page, "#differences"), /subtracts its own level/);
    assert.doesNotMatch(await text(page, "#run-view"), /its unit|is around/);
    const words = (await text(page, "#model-hint code")).replace("MODEL", await text(page, "#model-file")).replace(/DATA|LOG/g, "west.csv");
    assert.match(await fleet.signet(...words.split(" ").slice(1)), /^normal,/m);
    await go(pages, "All runs");
    for (const one of Object.values(pages)) await one.locator("#run-list input").first().check();
    await shows(pages, "faults-runs", "#comparison", new RegExp(`Result\\s+false alarms ${counted}, weakest recall \\d+\\s%`));
    await hasNoAccuracy();

    // The fault comes back on the other pump. The name of its class is the owner's text.
    fleet.write("west.csv", pumpLog({ seed: 2, level: 30, days: 5, clogDay: 4 }));
    const said = await fleet.signet("start", "pumps.toml", "--wait", "--rounds", "300");
    assert.match(said, /left out: 20 % on 'west'/);
    // The watcher reports the alarm, which may take longer than the run.
    await soon("the alarm", async () => /needs attention: .*'<b>clog' on 'west' \(1 alarm\)/.test(await fleet.signet("status")));
    assert.match(await (await fetch(`${fleet.address}/metrics`)).text(), /^signet_board_unanswered_alarms\{board="west",training="pumps",class="<b>clog"\} 1/m);
    await go(pages, "Fleet");
    await shows(pages, "alarms", card("pumps"), /needs attention[^]*'<b>clog' on 'west'[^]*signet alarms[^]*west\s+run 3[^\n]*unanswered alarms/);
    await shows(pages, "alarms", card("pumps"), /^pumps\s+! needs attention\s+Alarms on west: <b>clog\n[^]*names a fault in 0\.6 % of the last week's rows on 'west' \(including real faults[^]*Run 3 has false alarms/);
    const heading = await page.locator(`${card("pumps")} .alarms`).boundingBox();
    for (const green of await page.locator(".good:visible").all()) assert.ok((await green.boundingBox()).y > heading.y);
    assert.equal(await page.locator(`${card("pumps")} .verdict .good`).count(), 0);
    await rewrite(page, "fleet?*", ({ boards }) => {
      for (const board of boards) if (board.name === "east") Object.assign(board.models[0], { alarms: null, alarms_unknown: true });
    });
    await page.locator(`${card("pumps")} summary`).click();
    await shows({ laptop: page }, "alarms-notes", `${card("pumps")} details`, /west: 1 unanswered alarm of '<b>clog'.*It leaves out 20 %[^]*east: Its alarms may be missing/);
    await page.locator(`${row("pumps", "west")} a.name`).click();
    await shows({ laptop: page }, "alarms-board", "#board-models", /Its alarms \(1 unanswered\)[^]*signet alarms[^]*'<b>clog'/);
    await hasNoAccuracy();
    await page.unrouteAll({ behavior: "wait" });
    await page.reload();
    await shows({ laptop: page }, "alarms-count", "#to-alarms", /^Alarms \(1\)$/);
    await page.getByRole("link", { name: /^Its alarms/ }).click();
    await shows({ laptop: page }, "alarms-from-board", "h1", /^Alarms of west$/);
    await pages.phone.locator(`${card("pumps")} .alarms a`).click();
    await shows({ phone: pages.phone }, "alarms-from-card", "h1", /^Alarms of west$/);
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("a phone shows each board's week of alarms, and the command that answers one", async () => {
  const fleet = new Fleet();
  try {
    await fleet.startCoordinator(["serve"]);
    fleet.write("east.csv", pumpLog({ seed: 1, level: 20, clogDay: 1 }));
    fleet.write("east.labels", "from,to,label\n2026-03-01 14:00,2026-03-01 14:40,<b>clog\n");
    fleet.write("west.csv", pumpLog({ seed: 2, level: 30 }));
    fleet.write("pumps.toml", await fleet.signet("init", "east.csv", "--faults", "--agents", "2", "--name", "pumps"));
    fleet.write("west.toml", 'share_readings = "yes"\n');
    const agents = [fleet.serveAgent("east"), fleet.serveAgent("west", "--config", "west.toml")];
    await fleet.signet("start", "pumps.toml", "--wait", "--rounds", "300");
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const page = pages.phone;
    await go(pages, "Fleet");
    for (const one of Object.values(pages)) await one.locator("#upgrades summary").click();
    await shows(pages, "versions", "#upgrades", /west\s+\d+\.\d+\S*\s+Cannot be upgraded: its agent is not the service of a Debian package[^]*signet upgrade FOLDER/);
    await go(pages, "Alarms");
    await shows(pages, "week-quiet", "#alarm-boards", /^east\s+No alarms\s+west\s+No alarms$/);
    await fleet.stop(agents[0]);
    const dayOfLog = (day, clogDay) => pumpLog({ seed: 2, level: 30, days: day, clogDay }).split("\n").slice(1 + 1440 * (day - 1)).join("\n");
    appendFileSync(join(fleet.folder, "west.csv"), [4, 5, 6, 7, 8, 9].map((day) => dayOfLog(day, day % 2 === 0 ? 0 : day)).join(""));
    await shows(pages, "week", "#alarm-boards", /west\s+3 of 3 alarms unanswered[^]*<b>clog\s+unanswered\s+2026-03-09 14:00:00 to 14:39:01 · 40 rows/);
    assert.equal(await page.locator("#alarm-boards b, #alarms-view form").count(), 0);
    await shows(pages, "week-silent", "#silences", /\seast: Not connected/);
    for (const [column, direction, usual, mean] of [["flow", "low", 31, 23], ["bar", "high", 31, 39]]) {
      const figure = page.locator(".alarm-list li").first().locator(".readings figure", { hasText: `${column} ${direction}` });
      assert.match(await figure.innerText(), new RegExp(`${mean}(\\.\\d+)? in the alarm, usually ${usual}`));
      const [before, during] = [await figure.locator(".before").boundingBox(), await figure.locator(".during").boundingBox()];
      assert.ok(before.width > 50 && during.width > 50 && before.x < during.x, column);
      assert.equal(during.y > before.y + before.height / 2, direction === "low", column);
    }
    // Each bar lies above the name of its day.
    const bars = await page.locator(".week .unanswered").all();
    assert.equal(bars.length, 3);
    for (const [i, day] of ["Thu 5", "Sat 7", "Mon 9"].entries()) {
      const [bar, label] = [await bars[i].boundingBox(), await page.locator(".week span", { hasText: day.replace(" ", "") }).boundingBox()];
      assert.ok(bar.width >= 2 && label.x < bar.x && bar.x + bar.width < label.x + label.width, day);
    }

    const typed = await page.locator("#alarm-boards .command").first().innerText();
    assert.equal(typed, "signet label west '2026-03-09 14:00:00' '2026-03-09 14:39:01' '<b>clog'");
    await fleet.signet(...typed.match(/'[^']*'|\S+/g).slice(1).map((word) => word.replaceAll("'", "")));
    await shows(pages, "week-answered", "#alarm-boards", /2 of 3 alarms unanswered[^]*answered: <b>clog\n[^]*signet label west '2026-03-07/);
    assert.equal(await page.locator(".week .answered").count(), 1);
    for (const one of Object.values(pages)) await one.locator("#alarm-boards .all").click();
    await shows(pages, "week-board", "#alarm-boards", /'2026-03-07 14:39:01' normal[^]*'2026-03-05 14:39:01' normal/);
    assert.equal(await text(page, "h1"), "Alarms of west");
    await go(pages, "Fleet");
    await shows(pages, "week-fleet", "#state.wait", /^1 job needs attention$/);
    assert.equal(await text(page, "#to-alarms"), "Alarms (2)");
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

/** What the clipboard holds, as the owner would paste it. */
async function pasted(page) {
  const other = await page.context().newPage();
  await other.setContent("<textarea></textarea>");
  await other.locator("textarea").press("ControlOrMeta+V");
  const words = await other.locator("textarea").inputValue();
  await other.close();
  return words;
}

test("an answered alarm stays beside an unanswered one, as the manual's picture shows", async () => {
  const fleet = new Fleet();
  try {
    await fleet.startCoordinator(["serve"]);
    fleet.write("east.labels", "from,to,label\n2026-03-01 14:00,2026-03-01 14:40,clog\n");
    fleet.write("east.csv", pumpLog({ seed: 1, level: 20, clogDay: 1 }));
    fleet.write("west.csv", pumpLog({ seed: 2, level: 30 }));
    fleet.write("pumps.toml", await fleet.signet("init", "east.csv", "--faults", "--agents", "2", "--name", "pumps"));
    fleet.write("west.toml", 'share_readings = "yes"\n');
    fleet.serveAgent("east");
    fleet.serveAgent("west", "--config", "west.toml");
    await fleet.signet("start", "pumps.toml", "--wait", "--rounds", "300");
    const pages = { laptop: await open(fleet.address, laptop) };
    await go(pages, "Alarms");
    await shows(pages, "manual-quiet", "#alarm-boards", /^east\s+No alarms\s+west\s+No alarms$/);
    const dayOfLog = (day) => pumpLog({ seed: 2, level: 30, days: day, clogDay: day % 4 === 1 ? day : 0 }).split("\n").slice(1 + 1440 * (day - 1)).join("\n");
    appendFileSync(join(fleet.folder, "west.csv"), [4, 5, 6, 7, 8, 9].map(dayOfLog).join(""));
    await shows(pages, "manual-unanswered", "#alarm-boards", /2 of 2 alarms unanswered/);
    await fleet.signet("label", "west", "2026-03-05 14:00", "2026-03-05 14:40", "clog");
    await shows(pages, "manual", "#alarm-boards", /1 of 2 alarms unanswered/);
    assert.deepEqual(pages.laptop.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("another machine opens the page with its key, and the keyboard copies each command exactly", async () => {
  const fleet = new Fleet();
  const fault = "blocked  valve";
  const paste = (words) => execFileSync("sh", ["-c", words], { cwd: fleet.folder, env: { PATH: `${process.env.SIGNET_PROGRAMS}/cli:${process.env.PATH}` } });
  const addDay = (day) => appendFileSync(join(fleet.folder, "west.csv"), pumpLog({ seed: 2, level: 30, days: day, clogDay: day }).split("\n").slice(1 + 1440 * (day - 1)).join("\n"));
  try {
    fleet.pageHost = "0.0.0.0"; // Such a page trusts no connection without the key.
    await fleet.startCoordinator(["serve"]);
    assert.equal((await fetch(fleet.address)).status, 401);
    const [key] = /\?key=\w+/.exec(await fleet.signet("page"));
    const page = await open(`${fleet.address}/${key}`, laptop);
    const pages = { laptop: page };
    assert.doesNotMatch(page.url(), /key/);
    await page.locator("#start-command + .copy").press("Enter");
    assert.equal(await pasted(page), "signet start job.toml");
    await page.goto(`${fleet.address}/#runs`);
    await shows(pages, "no-runs", "#no-runs", /There is no run yet\. Begin with the first steps/);
    await go(pages, "Alarms");
    await shows(pages, "no-boards", "#no-alarms", /No board has joined yet/);
    assert.equal(await text(page, "#state.off"), "No boards yet");

    fleet.write("east.csv", pumpLog({ seed: 1, level: 20, clogDay: 1 }));
    fleet.write("east.labels", `from,to,label\n2026-03-01 14:00,2026-03-01 14:40,${fault}\n`);
    fleet.write("west.csv", pumpLog({ seed: 2, level: 30 }));
    for (const name of ["east", "west"]) fleet.serveAgent(name);
    await shows(pages, "no-job", "#no-alarms", /signet init logs --boards --anomalies[^]*signet start job\.toml/);
    await page.goto(`${fleet.address}/#alarms/south`);
    await shows(pages, "no-such-board", "#no-alarms", /No board has such a name\. Fleet lists all boards/);

    fleet.write("pumps.toml", await fleet.signet("init", "east.csv", "--faults", "--agents", "2", "--name", "pumps"));
    await fleet.signet("start", "pumps.toml", "--wait", "--rounds", "300");
    await page.goto(`${fleet.address}/#alarms/west`);
    await shows(pages, "watched", "#state.good", /No alarms/);
    addDay(4);
    await shows(pages, "one-alarm", "#alarm-boards", /14:39:01 · 40 rows/);
    const confirm = `signet label west '2026-03-04 14:00:00' '2026-03-04 14:39:01' '${fault}'`;
    assert.equal(await page.locator("#alarm-boards .command").first().innerText(), confirm);
    await page.locator("h1").focus();
    const hasFocus = () => page.evaluate(() => document.activeElement.matches("#alarm-boards .copy"));
    for (let presses = 0; presses < 10 && !(await hasFocus()); presses++) await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    assert.equal(await text(page, "#copied"), "The command is copied.");

    addDay(5);
    await shows(pages, "two-alarms", "#alarm-boards", /2 of 2 alarms unanswered[^]*To answer all without judging them/);
    assert.equal(await page.evaluate(() => String(getSelection())), confirm);
    assert.ok(await hasFocus());
    assert.equal(await pasted(page), confirm);

    await fleet.signet("label", "west", "2026-03-04 13:50", "2026-03-04 14:05", "normal");
    paste(confirm);
    await shows(pages, "refused", "#alarm-boards", /unanswered: mark refused[^]*refused the last mark: it overlaps a period with another class/);
    await page.locator(".for-all .copy").click();
    paste(await pasted(page));
    await shows(pages, "left-out", "#state.good", /^2 alarms, answered$/);

    await page.setViewportSize(phone.viewport);
    await page.evaluate(() => (document.documentElement.style.fontSize = "200%"));
    assert.ok(await fits(page), "large text is wider than a phone");
    assert.deepEqual(page.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("a spent privacy budget is shown, and no view advises another run", async () => {
  const fleet = new Fleet(1);
  try {
    fleet.write("job.toml", `name = "private"
data = { format = "csv", classes = 3, label = "label" }
model.layers = [{ type = "dense" }]
privacy = { epsilon = 3, ranges = { a = [0, 4], b = [0, 4], c = [0, 4] } }
stop.rounds = 200
round.agents = 1
`);
    fleet.write("attic.csv", fleet.log("data/train.csv"));
    fleet.write("agent.toml", 'privacy = { epsilon_max = 4, ledger = "ledger" }\n');
    await fleet.startCoordinator(["serve"]);
    fleet.serveAgent("attic", "--config", "agent.toml");
    await fleet.signet("start", "job.toml", "--wait");
    const pages = { phone: await open(fleet.address) };
    await shows(pages, "budget", card("private"), /✓ training is healthy[^]*Run 1 was not evaluated[^]*epsilon left[^]*2\.\d+ of 4/);
    await go(pages, "Last run");
    await shows(pages, "private-model", "#model", /Boards do not report which model of a private job they use/);
    await fleet.signet("start", "job.toml", "--wait");
    await shows(pages, "spent-run", "#attention", /privacy budget is spent: 'attic'[^]*signet retire private/);
    assert.doesNotMatch(await text(pages.phone, "#run-view"), /signet start/);
    await go(pages, "Fleet");
    await shows(pages, "spent", card("private"), /needs attention[^]*0(\.\d+)? of 4\s+spent budget/);
    await pages.phone.locator(`${row("private", "attic")} a.name`).click();
    await shows(pages, "spent-board", "#board-models", /Privacy budget: epsilon 0(\.\d+)? of 4 is left/);
    assert.deepEqual(pages.phone.errors, []);
  } finally {
    await fleet.end();
  }
});

test("a late board, a stopped run and a retired job are worded as they are", async () => {
  const fleet = new Fleet();
  const addBoard = (name) => {
    fleet.write(`${name}.csv`, roomLog({ seed: name.length }));
    return fleet.serveAgent(name);
  };
  try {
    fleet.write("job.toml", roomJob.replace("agents = 3", "agents = 2"));
    await fleet.startCoordinator(["serve"]);
    for (const name of ["attic", "cellar"]) addBoard(name);
    await fleet.signet("start", "job.toml", "--wait", "--rounds", "300");
    addBoard("greenhouse");
    const page = await open(fleet.address);
    const pages = { phone: page };
    await shows(pages, "late-board", card("room"), /2 boards connected, and 1 more that only uses the model/);
    await go(pages, "Last run");
    await shows(pages, "without-late-board", "#boards", /attic/);
    assert.doesNotMatch(await text(page, "#run-view"), /greenhouse|not in this run/);

    const trainLong = async (id) => {
      await fleet.signet("start", "job.toml", "--fresh");
      await soon("rounds", async () => (await fleet.run()).status.id === id && (await fleet.run()).status.round > 120);
    };
    await trainLong("2");
    await fleet.signet("stop");
    await page.goto(`${fleet.address}/#run/2`);
    await shows(pages, "stopped", "#waiting", /Continue it with: signet resume 2/);
    await rewrite(page, "run?*", (run) => {
      run.download = run.status.best_model = "best.safetensors";
      Object.assign(run.status, { best_accuracy: 0.987, best_balanced_accuracy: null });
      run.status.quality.is_earlier = false;
    });
    await shows(pages, "stopped-result", "#quality", /Its best model: accuracy 98\.7 %[^]*Last evaluation/);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await trainLong("3");
    await shows(pages, "stopped-and-busy", "#waiting", /It can be continued when run 3 is over/);
    await fleet.signet("stop");

    await rewrite(page, "runs*", ({ runs }) => Object.assign(runs[0], { standing: "declined", declined_by: ["attic", "cellar"] }));
    await go(pages, "All runs");
    await shows(pages, "declined-by", "#run-list", /declined · by attic, cellar/);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    const { x, y, width, height } = await page.locator("#run-list li:last-child .name").boundingBox();
    assert.ok(height >= 44);
    await page.touchscreen.tap(x + width - 2, y + height - 2);
    await shows(pages, "tapped", "h1", /^Run 1: room$/);
    await rewrite(page, "run?*", (run) => {
      run.good = false;
      run.status.standing = "declined";
      run.users = 1;
    });
    await shows(pages, "declined-in-use", "#model", /It is in use on 1 board\./);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await fleet.signet("retire", "room");
    await shows(pages, "retired-run", "#model", /Its job is retired/);
    assert.deepEqual(page.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("the first screen of thirty boards has the health, one remedy, and the board that is gone", async () => {
  const fleet = new Fleet();
  const names = Array.from({ length: 30 }, (_, i) => `room-${i + 10}`);
  try {
    await fleet.startCoordinator(["serve"]);
    const services = names.map((name, i) => {
      fleet.write(`${name}.csv`, roomLog({ seed: i + 1 }));
      return fleet.startService(name);
    });
    const job = await fleet.signet("init", `${names[0]}.csv`, "--label", "state", "--name", "rooms", "--agents", "30");
    fleet.write("job.toml", `round.wait_s = 6\n${job}`);
    const pages = { phone: await open(fleet.address, { ...phone, viewport: { width: 390, height: 740 } }), laptop: await open(fleet.address, { viewport: { width: 1280, height: 860 } }) };
    await shows(pages, "thirty-idle", "#connected", /^30 of 30 boards connected/);
    await fleet.signet("start", "job.toml", "--wait", "--rounds", "100");
    await shows(pages, "thirty", card("rooms"), /✓ training is healthy[^]*In use: run 1 on 30 boards/);
    await services[20].stop();
    await assert.rejects(fleet.signet("start", "job.toml", "--wait", "--rounds", "100"));
    await shows(pages, "thirty-sick", `${card("rooms")} .health`, /^Last good run .* is withheld: .*\s+Check the power .*signet forget room-30$/);
    for (const page of Object.values(pages)) {
      const first = page.locator(`${card("rooms")} tbody tr:first-child`);
      assert.match(await first.innerText(), /^room-30\s.*not connected$/);
      // The row is replaced whenever the age of its model changes.
      assert.ok((await soon("its place", () => first.boundingBox())).y < page.viewportSize().height, "the board is not on the first screen");
      const all = await text(page, "body");
      assert.equal(all.split("signet forget").length, 2);
      assert.doesNotMatch(all, /`/);
      assert.deepEqual(page.errors, []);
    }
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("the page shows a job without sizes, its failure, a regression, many classes and a run that cannot go on", async () => {
  const fleet = new Fleet();
  try {
    await fleet.startCoordinator(["serve"]);
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const rows = Array.from({ length: 2000 }, (_, i) => `${(i % 40) + Math.sin(i) / 4},${2 * (i % 40)},on,kind ${i % 40}`);
    fleet.write("log.csv", ["x,y,state,kind", ...rows, ""].join("\n"));
    let every = 50;
    const start = (data, model, ...options) => {
      fleet.write("open.toml", `name = "open"
data = { format = "csv", features = ["x"], ${data} }
model = { ${model} layers = [{ type = "dense", units = 32 }, { type = "relu" }, { type = "dense" }] }
evaluate = { holdout = 0.2, every = ${every} }
round = { agents = 1, heartbeat_s = 0.2 }
`);
      return fleet.signet("start", "open.toml", ...options);
    };
    await start('label = "state"', "");
    await go(pages, "Current run");
    await shows(pages, "starting", "#waiting", /1 more board/);
    const board = fleet.startAgent("attic", "--data", "log.csv");
    await shows(pages, "failed", "#waiting", /data\.classes: the boards have only 'on'/);

    await start('targets = ["y"]', 'loss = "mean_squared_error",', "--rounds", "300");
    await board.ended;
    await shows(pages, "regression", "#quality", /Mean error on held-out samples: [\d.]+ y[^]*Trivial answer\s+mean error [\d.]+ y/);
    assert.match(await text(pages.phone, "#boards"), /mean error[^]*attic.*\t\d[\d.]*/);
    assert.ok(await pages.phone.locator("#boards").evaluate((box) => box.scrollWidth <= box.clientWidth), "the error is cut off");

    fleet.startAgent("attic", "--data", "log.csv");
    every = 1000000;
    await start('label = "kind"', "", "--rounds", "1000000");
    await soon("rounds", async () => (await fleet.run()).status.state === "collecting" && (await fleet.run()).status.round > 0);
    await fleet.signet("stop");
    await shows(pages, "not-evaluated", "#quality", /The run ended before the boards evaluated a model/);

    every = 50;
    await start('label = "kind"', "", "--rounds", "1000000");
    await shows(pages, "many-classes", "#classes", /kind \d+/);

    await fleet.stop(fleet.coordinator, "SIGKILL");
    fleet.write("runs/4/job.toml", "damaged");
    await fleet.startCoordinator(["serve"]);
    await shows(pages, "problem", "body", /open\.toml/);
    for (const one of Object.values(pages)) assert.deepEqual(one.errors, []);
  } catch (error) {
    console.error(fleet.log());
    throw error;
  } finally {
    await fleet.end();
  }
});

test("the page keeps the result of a run whose coordinator has ended", async () => {
  const fleet = new Fleet(2);
  try {
    await fleet.startCoordinator(["run", "job.toml", "--data", "data", "--rounds", "300"]);
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    const watcher = await open(fleet.address);
    for (const index of [0, 1]) fleet.startBoard(index);
    await watcher.goto(`${fleet.address}/#board/board-0`);
    await fleet.coordinator.ended;
    await shows(pages, "ended", "#notice", /the coordinator has exited/);
    assert.match(await text(pages.phone, "#model"), /blobs\.safetensors/);
    assert.match(await text(pages.phone, "#taking-part"), /took part: 2/);
    assert.equal(await pages.phone.locator("a[download]:visible, .bad:visible").count(), 0);
    assert.equal(await pages.phone.title(), "Coordinator has exited – blobs – Signet");
    await shows({ phone: watcher }, "ended-board", "#board-state", /took part/);
  } finally {
    await fleet.end();
  }
});

test("a private run shows its epsilon, also after a restart, and no loss", async () => {
  const fleet = new Fleet(2);
  fleet.write("job.toml", `name = "private"
data = { format = "csv", classes = 3, label = "label" }
model.layers = [{ type = "dense" }]
privacy = { epsilon = 3, sample_rate = 0.01, ranges = { a = [0, 4], b = [0, 4], c = [0, 4] } }
stop.rounds = 100000
round = { agents = 2, heartbeat_s = 0.2 }
`);
  try {
    await fleet.startCoordinator();
    const pages = { phone: await open(fleet.address), laptop: await open(fleet.address, laptop) };
    for (const index of [0, 1]) fleet.startBoard(index);
    await soon("rounds", async () => (await rounds(pages.phone)) > 200);
    await fleet.stop(fleet.coordinator, "SIGKILL");
    const before = await rounds(pages.phone);
    await fleet.startCoordinator();
    await soon("more rounds", async () => (await rounds(pages.phone)) > before + 200);
    await shows(pages, "private", "#privacy", /epsilon (?!0\.00)\d\.\d\d of 3 spent, delta 1e-5/);
    assert.doesNotMatch(await text(pages.laptop, "#run-view"), /Training loss|Is it learning|\b0 samples/);
  } finally {
    await fleet.end();
  }
});

test("a thousand boards and a million rounds are quick to load and to search", async () => {
  const server = spawn(process.env.SIGNET_MANY_BOARDS, ["[served]"], { stdio: ["pipe", "pipe", "inherit"] });
  try {
    const address = await new Promise((done) => server.stdout.on("data", (part) => {
      const found = /http:\/\/\S+/.exec(String(part));
      if (found) done(found[0]);
    }));
    const page = await open(address);
    assert.equal(await page.locator("#map a").count(), 1000);
    assert.ok((await page.locator("#boards .name").count()) <= 12);
    const sizes = await page.evaluate(() => performance.getEntries().map((entry) => entry.transferSize ?? 0));
    const loaded = sizes.reduce((sum, size) => sum + size, 0);
    assert.ok(loaded > 10_000 && loaded < 200_000, `${loaded} bytes were loaded`);
    await page.locator("#find").fill("board-1777");
    assert.equal(await page.locator("#boards .name").count(), 1);
    await go({ page }, "Fleet");
    const rows = page.locator(`${card("room")} tbody tr`);
    await soon("the job's boards", async () => (await rows.count()) === 12);
    assert.deepEqual((await rows.locator(".name").allInnerTexts()).slice(0, 3), ["board-1900", "board-1800", "board-1000"]);
    assert.equal(await text(page, "#state"), "2 of 1,000 boards need attention");
    assert.match(await rows.nth(1).innerText(), /mean error 12\.5\s+31 \/ 20\s+worse than the trivial answer/);
    await page.locator(`${card("room")} summary`).click();
    assert.match(await text(page, `${card("room")} details`), /board-1900: Could not take run 1: <b>the board's disk is full<\/b>/);
    await picture(page, "many");
    await page.locator(`${card("room")} button`).click();
    await soon("more boards", async () => (await rows.count()) === 112);
    await page.locator("#fleet-find").fill("board-1777");
    await soon("one board", async () => (await rows.count()) === 1);
    assert.ok(await fits(page), "the page is wider than a phone");
    assert.deepEqual(page.errors, []);
  } finally {
    server.stdin.end();
    server.kill();
  }
});
