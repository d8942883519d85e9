/** @file The console after ConsoleIT has created the database billing. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { card, click, launchBrowser, logIn, openConsole, runSql, see, visit } from "./browser.js";

test("an administrator switches databases, and another user must log in", async (context) => {
  const browser = await launchBrowser();
  context.after(() => browser.close());
  const { page, faults } = await openConsole(browser, process.env.CONSOLE_URL);
  const selector = page.getByRole("combobox", { name: "Database" });

  await logIn(page, "admin", process.env.PASSWORD);
  await see(card(page, "Databases"), "billing");
  await click(card(page, "Databases"), "billing");
  await page.waitForURL("**/db/billing/");
  await visit(page, "SQL");
  await runSql(page, "SELECT 'in ' || name FROM lockstep.databases");
  await see(page, "in billing");

  await selector.selectOption("shop");
  await page.waitForURL("**/db/shop/#/sql");
  await click(page, "Log out admin");
  await logIn(page, "reader", process.env.PASSWORD);
  await selector.selectOption("billing");
  await see(page, "Log in as a user of the database billing.");
  assert.deepEqual(faults, []);
});
