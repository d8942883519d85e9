/**
 * @file Drives every page against the cluster that ConsoleIT has prepared. Buttons in live tables
 * get `dispatchEvent`, because their rows may move between pressing and releasing the mouse.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, afterEach, test } from "node:test";
import {
  card,
  click,
  connect,
  download,
  launchBrowser,
  logIn,
  openConsole,
  runSql,
  see,
  typeSql,
  visit,
} from "./browser.js";

const { CONSOLE_URL, PASSWORD, MARKUP, BACKUP_FILE } = process.env;
const NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)";

const browser = await launchBrowser();
const { page, faults } = await openConsole(browser, CONSOLE_URL);
const dialog = page.getByRole("dialog");
const alert = page.getByRole("alert");

after(() => browser.close());
afterEach(async () => {
  assert.deepEqual(faults.splice(0), []);
  assert.equal(await page.locator("img[onerror]").count(), 0);
});

test("only the right password opens the console", async () => {
  await logIn(page, "admin", "wrong");
  await see(alert, "password");
  await logIn(page, "admin", PASSWORD);
  await see(page, "3 of 3");
  await see(card(page, "Recent events"), "no events");
  assert.equal(await card(page, "Try a failover").count(), 0);
});

test("Activity shows who waits for whom, and terminates the blocker", async () => {
  await visit(page, "Activity");
  const waits = card(page, "Who waits for whom");
  await see(card(page, "Named locks"), MARKUP);
  await waits
    .getByRole("row", { name: /the waiter.*stock.*the holder <img/ })
    .getByText("Terminate blocker")
    .dispatchEvent("click");
  await click(dialog, "Terminate");
  await see(waits, "Nobody waits");
  await see(page, "No named lock is held");
});

test("Schema shows names, keys, indexes and rows as text", async () => {
  await visit(page, "Schema");
  await see(card(page, MARKUP), "A table with 2 columns");
  for (const name of ["Columns", "Indexes", "Definition"]) await see(card(page, name), MARKUP);
  await see(card(page, MARKUP).locator("tbody"), MARKUP);
  await page.getByRole("link", { name: "→ stock.id" }).click();
  await card(page, "stock").waitFor();
  await see(card(page, "Columns"), "primary key");
});

test("a link fills the editor, and does not run", async () => {
  await page.goto(`${CONSOLE_URL}#/sql?q=DELETE+FROM+stock`);
  await see(page.locator(".editor"), "DELETE FROM stock");
  await runSql(page, "SELECT count(*) || ' in stock' FROM stock");
  await see(card(page, "1 row"), "1 in stock");
});

test("values are shown and exported exactly", async () => {
  await runSql(
    page,
    `SELECT 9223372036854775807 a, NULL b, '\\x00ff'::bytea c, '=1' d, '${MARKUP}' e`,
  );
  await see(card(page, "1 row"), MARKUP);
  assert.deepEqual(await page.getByRole("cell").allTextContents(), [
    "9223372036854775807",
    "NULL",
    "\\x00ff",
    "=1",
    MARKUP,
  ]);
  const csv = await readFile(await (await download(page, "Export CSV")).path(), "utf8");
  assert.equal(csv, `\uFEFFa,b,c,d,e\r\n9223372036854775807,,\\x00ff,'=1,${MARKUP}\r\n`);
});

test("an error is marked, and ends the script and its transaction", async () => {
  await runSql(
    page,
    `BEGIN; INSERT INTO stock VALUES (2, 0); SELECT * FROM "no ${MARKUP}"; COMMIT`,
  );
  await see(alert, /Statement 3 of 4: .*no <img/);
  await see(alert, "rolled back");
  await page.locator(".error-mark").waitFor();
  await runSql(page, "SELECT count(*) || ' in stock' FROM stock");
  await see(card(page, "1 row"), "1 in stock");
});

test("an error names its line in the editor", async () => {
  await runSql(page, "SELECT 1;\nSELECT missing FROM stock");
  await see(alert, '(at "missing", line 2, column 8)');
  await typeSql(page, "\n\nSELECT absent FROM stock");
  await click(page, "Explain");
  await see(alert, '(at "absent", line 3, column 8)');
});

test("a warning is shown", async () => {
  await runSql(
    page,
    `ALTER DATABASE SET cascading_drop = on;
    CREATE TABLE shelf (id INTEGER PRIMARY KEY);
    CREATE TABLE book (shelf INTEGER REFERENCES shelf ON DELETE CASCADE);
    INSERT INTO shelf VALUES (1); INSERT INTO book VALUES (1);
    DROP TABLE shelf; DROP TABLE book`,
  );
  await see(page.locator(".notice.warn"), "shelf");
});

test("an endless result stops at the limit", async () => {
  await runSql(page, `${NUMBERS} SELECT i FROM n`);
  await click(card(page, "The first 10,000 rows"), "Next");
  await see(page, "Rows 101 to 200 of 10,000");
});

test("an endless query can be cancelled", async () => {
  await runSql(page, `${NUMBERS} SELECT count(*) FROM n`);
  await click(page, "Cancel");
  await see(alert, "57014");
});

test("names are completed, and the plan is a tree", async () => {
  await typeSql(page, "SELECT * FROM ");
  await page.keyboard.press("Control+Space");
  await see(page.locator(".ace_autocomplete"), "<img");
  await page.keyboard.press("Escape");
  await typeSql(page, "SELECT (SELECT max(id + 1) FROM stock) FROM stock ORDER BY quanti");
  await page.keyboard.press("Control+Space");
  await see(page.locator(".ace_autocomplete"), "quantity");
  await page.keyboard.press("Enter");
  await see(page.locator(".editor"), "ORDER BY quantity");
  await click(page, "Explain");
  await see(page.locator(".tree li li"), "stock");
  await see(card(page, "In the cluster"), "tables read");
});

test("the history omits passwords", async () => {
  await runSql(page, "CREATE USER guest PASSWORD 'open sesame'");
  await see(page, "1 statement ran");
  await see(card(page, "History"), "in stock");
  assert.doesNotMatch(
    await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])),
    /sesame/,
  );
});

test("Statements shows totals and slow requests, with plans and without literals", async () => {
  // Without the column item, SQLite would read only the unique index.
  await runSql(
    page,
    `${NUMBERS} SELECT sum(i), count(item) FROM (SELECT i FROM n LIMIT 500000), "${MARKUP}"`,
  );
  await see(page, "125000250000");
  await visit(page, "Statements");
  await page.getByLabel("Filter statements").fill("sum(i)");
  await card(page, "Totals").getByRole("row").nth(2).waitFor({ state: "detached" });
  await card(page, "Totals").getByText(`LIMIT ?), "${MARKUP}"`).dispatchEvent("click");
  await see(dialog.locator(".tree"), `Seq Scan on ${MARKUP}`);
  await see(dialog, "without the parameters");
  await page.keyboard.press("Escape");
  await card(page, "Slow requests").getByRole("button").first().dispatchEvent("click");
  await see(dialog, "Slow request of n");
  await page.keyboard.press("Escape");
});

test("Feeds shows earlier and new changes exactly, until the feed is dropped", async () => {
  const run = connect(CONSOLE_URL, `admin:${PASSWORD}`);
  await run(
    "CREATE TABLE note (id BIGINT PRIMARY KEY, body TEXT)",
    `CREATE FEED "of ${MARKUP}" ON note KEEP 1 DAY`,
    "INSERT INTO note VALUES (9007199254740993, 'draft')",
  );
  await visit(page, "Feeds");
  const changes = card(page, `of ${MARKUP}`);
  await see(changes, "id 9007199254740993");
  await run(`UPDATE note SET body = '${MARKUP}'`);
  await see(changes.locator("ins"), MARKUP);
  assert.deepEqual(await changes.locator("del").allTextContents(), ["'draft'"]);
  await run(`DROP FEED "of ${MARKUP}"`);
  await see(alert, MARKUP);
});

test("Diagram shows a key, and Users grants a right", async () => {
  await visit(page, "Diagram");
  await page
    .getByRole("img", { name: `${MARKUP} (item) → stock (id)` })
    .waitFor({ state: "attached" });
  await visit(page, "Users");
  await page.getByRole("link", { name: "guest" }).click();
  await card(page, "guest").waitFor();
  await click(page, "Grant rights");
  await click(dialog, "Grant");
  await see(card(page, "Rights"), "All tables in public");
});

test("Equality shows equal checkpoints, and compares everything", async () => {
  await visit(page, "Equality");
  await see(page, "equal on 3 of 3");
  await click(page, "Compare everything");
  await see(page, /The content is the same at index \d+ on n1, n2, n3/);
});

test("Backups shows the archive, and downloads a backup", async () => {
  await visit(page, "Backups");
  await see(card(page, "Archive"), "archiving");
  await see(card(page, "Restore"), "lockstep restore --archive");
  const outcome = card(page, "Backup").locator(".notice").textContent();
  const [file] = await Promise.all([
    download(page, "Download a backup"),
    outcome.then((text) => assert.match(text, /has the database/)),
  ]);
  assert.match(file.suggestedFilename(), /^shop-\d+\.zip$/);
  await file.saveAs(BACKUP_FILE);
});

test("Cluster makes another node the leader", async () => {
  await visit(page, "Cluster");
  await page.getByRole("button", { name: "Make leader" }).first().dispatchEvent("click");
  const [node] = /n\d/.exec(await dialog.getByRole("heading").textContent());
  await click(dialog, "Make leader");
  await page.getByRole("img", { name: `${node}: leader` }).waitFor();
});

test("the dark theme outlasts a reload, and the page fits a phone", async () => {
  await click(page, "Switch between light and dark");
  await page.setViewportSize({ width: 390, height: 800 });
  await page.reload();
  await see(page, "3 of 3");
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), "dark");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

test("a user without rights sees the cluster, but not what others do", async () => {
  await Promise.all([page.waitForEvent("load"), click(page, "Log out admin")]);
  await logIn(page, "reader", PASSWORD);
  await see(page, "Has a leader");
  await see(page, "SQL mode: standard");
  await see(alert, "Only administrators see faults");
  for (const name of ["Equality", "Backups"]) {
    await visit(page, name);
    await see(alert, "Only administrators see this page");
  }
  await visit(page, "Activity");
  await see(alert, "42501");
});
