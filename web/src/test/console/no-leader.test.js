/** @file The console after ConsoleIT has stopped two of three nodes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { card, launchBrowser, logIn, openConsole, see } from "./browser.js";

test("login, the cluster page and its runbooks work without a leader", async (context) => {
  const browser = await launchBrowser();
  context.after(() => browser.close());
  const { page, faults } = await openConsole(browser, process.env.CONSOLE_URL);

  await logIn(page, "admin", process.env.PASSWORD);

  await see(page, "Takes no writes");
  await see(card(page, "Problems"), "Only 1 of 3 nodes serve");
  await see(card(page, "Problems"), "n2 does not answer");
  await page.getByRole("img", { name: "n1: no answer, n2: no answer" }).waitFor();

  await card(page, "Problems")
    .getByRole("row", { name: "no-majority" })
    .getByText("Runbook")
    .dispatchEvent("click");
  await page.getByRole("heading", { name: "A database has no leader" }).waitFor();
  await page.getByRole("link", { name: "both ports" }).click();
  await page.locator(":focus", { hasText: /^Ports$/ }).waitFor();
  assert.deepEqual(faults, []);
});
