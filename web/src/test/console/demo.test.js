/** @file A newcomer's first minutes with `lockstep dev --nodes 3`, which DevConsoleIT starts. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, afterEach, test } from "node:test";
import {
  card,
  click,
  connect,
  download,
  launchBrowser,
  openConsole,
  see,
  visit,
} from "./browser.js";

const { CONSOLE_URL, JDBC_URL, DRIVER_FILE } = process.env;

const browser = await launchBrowser();
const { page, faults } = await openConsole(browser, CONSOLE_URL);
const demo = card(page, "Try a failover");

after(() => browser.close());
afterEach(() => assert.deepEqual(faults.splice(0), []));

/** Waits until more orders have been checked than are acknowledged now. */
async function seeProgress() {
  const { traffic } = await (await fetch(new URL("api/demo", CONSOLE_URL))).json();
  await page.waitForFunction(
    (before) =>
      Number(document.querySelector(".traffic .good")?.textContent.replace(/\D/g, "")) > before,
    traffic.acknowledged + 1,
    { polling: 200 },
  );
}

test("orders outlive the leader, and a new page knows what has happened", async () => {
  await click(demo, "Start traffic");
  await see(demo, "exactly once");
  await page.getByRole("button", { name: "Traffic", exact: true, pressed: true }).waitFor();
  await click(demo, "Stop the leader");
  const [node] = /n\d/.exec(await demo.getByRole("button", { name: /Start n/ }).textContent());
  await seeProgress();

  await page.reload();
  await see(card(page, "Recent events"), "leads in term");
  // The row may move between pressing and releasing the mouse.
  await card(page, "Nodes")
    .getByRole("row", { name: node })
    .getByText("Start")
    .dispatchEvent("click");
  await see(page, "3 of 3");
  await click(demo, "Stop traffic");
  await see(demo, /All [\d,]+ acknowledged orders are there exactly once/);
});

test("the check notices a lost order and a repeated one", async () => {
  await click(demo, "Start traffic");
  await see(demo, "The first");
  await connect(CONSOLE_URL)("UPDATE sample_order SET order_number = 2 WHERE order_number = 1");
  await see(demo, "1 order missing, 1 row too many");
  await click(demo, "Stop traffic");
});

test("Connect has the URL of the greeting, the driver, and DBeaver's file that names it", async () => {
  await visit(page, "Connect");
  assert.equal(await card(page, "JDBC URL").locator("pre").textContent(), JDBC_URL);
  const driver = await download(page, "Download the driver");
  await driver.saveAs(DRIVER_FILE);
  const definition = await readFile(
    await (await download(page, "Download drivers.xml")).path(),
    "utf8",
  );
  assert.ok(definition.includes(`/${driver.suggestedFilename()}"`));
});
