// The page in a real browser, at the width of a phone, beside a real run.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Fleet, soon } from "./fleet.mjs";

// From the folder that NODE_PATH names.
const { chromium } = createRequire(import.meta.url)("playwright-core");
const pictures = process.env.SIGNET_PICTURES; // where screenshots go; none: nowhere
const phone = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true };
const laptop = { viewport: { width: 1180, height: 860 } };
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
    if (message.type() === "error" && !message.text().includes("ERR_CONNECTION_REFUSED")) page.errors.push(message.text());
  });
  page.on("pageerror", (error) => page.errors.push(String(error)));
  await page.goto(address);
  await page.waitForSelector("#run:not([hidden])");
  return page;
}

const text = (page, selector) => page.locator(selector).innerText();
const rounds = async (page) => Number((await text(page, "#progress-text")).split(" of ")[0].replaceAll(",", ""));
const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth);

async function picture(page, name) {
  if (pictures) await page.screenshot({ path: join(pictures, `${name}.png`), fullPage: true });
}

test("a phone sees rounds arrive, a silent board, and a coordinator that comes back", async () => {
  const fleet = new Fleet(3);
  try {
    await fleet.startCoordinator();
    const page = await open(fleet.address);
    assert.match(await text(page, "#waiting"), /waiting for 3 more agents/);
    const boards = [0, 1, 2].map((index) => fleet.startBoard(index));
    await soon("rounds", async () => (await rounds(page)) > 100);
    const before = await rounds(page);
    await soon("more rounds", async () => (await rounds(page)) > before);
    await soon("three boards", async () => /3 of 3 boards/.test(await text(page, "#taking-part")));
    await soon("a verdict", async () => !/Too early/.test(await text(page, "#learning")));
    await soon("a comparison", async () => /not behind the trivial answer/.test(await text(page, "#quality")));
    assert.match(await text(page, "#quality"), /Trivial answer\s+33\.3 % \(always '0'\)/);
    assert.ok(await fits(page), "the page is wider than a phone");
    assert.equal(await page.locator(".chart:visible").count(), 5);
    await picture(page, "phone");

    await page.getByRole("link", { name: /board-1/ }).click();
    await page.waitForSelector("#board:not([hidden])");
    await soon("the board's view", async () => /votes/.test(await text(page, "#board-state")));
    assert.match(await text(page, "#board-facts"), /300 samples/);
    assert.ok(await fits(page), "a board's view is wider than a phone");
    await picture(page, "board");
    await page.getByRole("link", { name: /all boards/ }).click();

    await fleet.stop(boards[1], "SIGKILL");
    await soon("a silent board", async () => /1 is silent/.test(await text(page, "#taking-part")));
    assert.match(await text(page, "#boards li:first-child"), /board-1/);

    await fleet.stop(fleet.coordinator, "SIGKILL");
    await soon("a message", () => page.locator("#trouble").isVisible());
    assert.match(await text(page, "#trouble"), /does not answer/);
    const last = await rounds(page);
    await fleet.startCoordinator();
    await soon("the page to go on", async () => !(await page.locator("#trouble").isVisible()) && (await rounds(page)) > last, 90);

    // Complete after a reload: the first rounds come from the state file.
    await page.reload();
    await page.waitForSelector("#run:not([hidden])");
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
    assert.match(await page.locator(".chart:visible output").nth(1).innerText(), /^round \d+: /);
    await chart.blur();
    await picture(page, "laptop");
    assert.deepEqual(page.errors, []);
    const dark = await open(fleet.address, { ...laptop, colorScheme: "dark" });
    await picture(dark, "dark");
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
    assert.ok((await page.locator("#boards li").count()) <= 12);
    const sizes = await page.evaluate(() => performance.getEntries().map((entry) => entry.transferSize ?? 0));
    const loaded = sizes.reduce((sum, size) => sum + size, 0);
    assert.ok(loaded > 10_000 && loaded < 200_000, `${loaded} bytes were loaded`);
    await page.getByRole("searchbox").fill("board-1777");
    assert.equal(await page.locator("#boards li").count(), 1);
    assert.ok(await fits(page), "the page is wider than a phone");
    await page.getByRole("searchbox").fill("");
    await picture(page, "many");
    assert.deepEqual(page.errors, []);
  } finally {
    server.stdin.end();
    server.kill();
  }
});
