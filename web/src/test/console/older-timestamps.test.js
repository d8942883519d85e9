/** @file A browser outside UTC, and a database whose timestamps are in UTC. It begins in SQLite's mode. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { connect, launchBrowser, openConsole, runSql, see, visit } from "./browser.js";

const { CONSOLE_URL } = process.env;
const NOTICE = "Times are in UTC here, not in Asia/Tokyo";

await connect(CONSOLE_URL)(
  "CREATE TABLE sale (sold TIMESTAMPTZ)",
  "INSERT INTO sale VALUES ('2026-01-31 23:30:00')",
  "ALTER DATABASE SET sql_mode = standard",
);

const browser = await launchBrowser();
after(() => browser.close());

test("rows and statements stay in UTC until an administrator confirms the timestamps", async () => {
  const { page, faults } = await openConsole(browser, CONSOLE_URL, { timezoneId: "Asia/Tokyo" });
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
  assert.deepEqual(faults, []);
});
