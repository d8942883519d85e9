/** @file A browser outside UTC, and a database that leaves SQLite's mode with timestamps in UTC. */
import assert from "node:assert/strict";
import { after, afterEach, test } from "node:test";
import {
  card,
  click,
  connect,
  launchBrowser,
  logIn,
  openConsole,
  runSql,
  see,
  visit,
} from "./browser.js";

const { CONSOLE_URL } = process.env;
const NOTICE = "Times are in UTC here, not in Asia/Tokyo";

const run = connect(CONSOLE_URL, "admin:a");
await run(
  "CREATE TABLE sale (id INTEGER PRIMARY KEY, sold TIMESTAMPTZ)",
  "CREATE TABLE voucher (sale INTEGER REFERENCES sale (id))",
  "INSERT INTO sale VALUES (1, '2026-01-31 23:30:00')",
  "CREATE USER guest PASSWORD 'g'",
);

const browser = await launchBrowser();
const { page, faults } = await openConsole(browser, CONSOLE_URL, { timezoneId: "Asia/Tokyo" });
after(() => browser.close());
afterEach(() => assert.deepEqual(faults.splice(0), []));

test("SQL, Diagram and Users work in SQLite's mode", async () => {
  await logIn(page, "admin", "a");
  await see(page, "SQL mode: sqlite");
  await visit(page, "SQL");
  await runSql(page, "SELECT unhex('00ff')");
  await see(card(page, "1 row"), "x'00ff'");
  await visit(page, "Diagram");
  await page
    .getByRole("img", { name: "voucher (sale) → sale (id)" })
    .waitFor({ state: "attached" });
  await visit(page, "Users");
  await page.getByRole("link", { name: "guest" }).click();
  await card(page, "guest").waitFor();
  await click(page, "Grant rights");
  await click(page.getByRole("dialog"), "Grant");
  await see(card(page, "Rights"), "All tables in public");
});

test("rows and statements stay in UTC until an administrator confirms the timestamps", async () => {
  await run("ALTER DATABASE SET sql_mode = standard");

  await visit(page, "Schema");
  await see(page, "2026-01-31 23:30:00+00");
  await see(page, NOTICE);

  await visit(page, "SQL");
  await runSql(page, "SELECT 'day ' || sold::date FROM sale");
  await see(page, "day 2026-01-31");
  await see(page, NOTICE);

  await runSql(page, "ALTER DATABASE SET timestamps = local");
  await see(page, "0 rows affected");
  await runSql(page, "SELECT 'day ' || sold::date FROM sale");
  await see(page, "day 2026-02-01");
  assert.equal(await page.getByText(NOTICE).count(), 0);
});
