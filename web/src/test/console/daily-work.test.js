/** @file Schemas, types, the diagram, an index build and users, on a node that has no users yet. */
import assert from "node:assert/strict";
import { after, afterEach, test } from "node:test";
import { card, click, connect, launchBrowser, logIn, openConsole, see, visit } from "./browser.js";

const { CONSOLE_URL, MARKUP } = process.env;
const ODD = `${MARKUP}"';`;
const QUOTED = `"${ODD.replaceAll('"', '""')}"`;
const PASSWORD = "it's \\ {d ?";
const runAs = (token, ...statements) => connect(CONSOLE_URL, token)(...statements);
const run = (...statements) => runAs(undefined, ...statements);

await run(
  "CREATE SCHEMA billing",
  "CREATE SCHEMA unused",
  `CREATE TYPE state AS ENUM ('new', '${MARKUP}')`,
  "ALTER TYPE state ADD VALUE 'draft' BEFORE 'new'",
  "CREATE DOMAIN billing.amount AS numeric(12,2) NOT NULL DEFAULT 0 CHECK (VALUE >= 0)",
  "CREATE TABLE customer (id bigserial PRIMARY KEY, referrer bigint REFERENCES customer)",
  `CREATE TABLE invoice (${QUOTED} text)`,
  `CREATE TABLE billing.invoice (year int, number int, customer bigint REFERENCES customer,
    state state, total billing.amount, PRIMARY KEY (number, year))`,
  `CREATE TABLE billing.${QUOTED} (y int, n int, FOREIGN KEY (n, y) REFERENCES billing.invoice)`,
  "CREATE VIEW billing.unpaid AS SELECT number FROM billing.invoice",
  "CREATE MATERIALIZED VIEW billing.yearly AS SELECT year FROM billing.invoice",
  "CREATE SEQUENCE billing.counter",
  "CREATE FEED billing.changes ON billing.invoice KEEP 1 DAY",
  "CREATE FUNCTION billing.tax(x int) RETURNS int LANGUAGE sql AS 'SELECT x'",
  "CREATE FUNCTION billing.tax(x varchar, y int) RETURNS int LANGUAGE sql AS 'SELECT y'",
);

const browser = await launchBrowser();
const { page, faults } = await openConsole(browser, `${CONSOLE_URL}#/schema`);
const dialog = page.getByRole("dialog");
const rights = card(page, "Rights");

after(() => browser.close());
afterEach(async () => {
  assert.deepEqual(faults.splice(0), []);
  assert.equal(await page.locator("img[onerror]").count(), 0);
});

async function texts(locator) {
  await locator.first().waitFor();
  return (await locator.allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());
}

const group = (name) => page.getByRole("group", { name, exact: true });
const rowsOf = (name) => texts(card(page, name).locator("tbody tr"));

async function confirm(action) {
  await click(dialog, action);
  await dialog.waitFor({ state: "detached" });
}

async function openUser(name) {
  await page.goto(`${CONSOLE_URL}#/users?${new URLSearchParams({ user: name })}`);
  await page.reload();
  await card(page, name).waitFor();
}

async function createUser(name, password) {
  await click(page, "Create a user");
  await dialog.getByLabel("Name").fill(name);
  await dialog.getByLabel("Password").fill(password);
  await confirm("Create");
  await card(page, name).waitFor();
}

async function grant(label, shown = label) {
  await click(rights, "Grant rights");
  await dialog.getByLabel("On", { exact: true }).selectOption({ label });
  await confirm("Grant");
  await see(rights, shown);
}

async function revoke(label) {
  const row = rights.getByRole("row").filter({ hasText: label });
  await click(row, "Revoke");
  await confirm("Revoke");
  await row.waitFor({ state: "detached" });
}

test("each schema lists its objects with their kinds", async () => {
  assert.deepEqual(await texts(group("public").getByRole("link")), [
    "customer",
    "invoice",
    "state enum",
  ]);
  assert.deepEqual(await texts(group("billing").getByRole("link")), [
    ODD,
    "invoice",
    "unpaid view",
    "yearly materialized view",
    "changes feed",
    "counter sequence",
    "amount domain",
    "tax function",
    "tax(text,integer) function",
  ]);
  await see(group("unused"), "0");
  await page.getByRole("link", { name: "changes" }).click();
  await see(card(page, "billing.changes"), "A feed");
  await see(card(page, "Definition"), /^CREATE FEED/);
  await page.getByRole("link", { name: "yearly" }).click();
  await see(card(page, "billing.yearly"), "A materialized view with 1 column");
  await see(card(page, "Definition"), /^CREATE MATERIALIZED VIEW billing.yearly AS SELECT/);
});

test("a column leads to its enum or domain", async () => {
  await group("billing").getByRole("link", { name: "invoice" }).click();
  await card(page, "Columns").getByRole("link", { name: "state" }).click();
  assert.deepEqual(await rowsOf("state"), ["1 draft", "2 new", `3 ${MARKUP}`]);
  await card(page, "Used by").getByRole("link", { name: "billing.invoice" }).click();
  await card(page, "Columns").getByRole("link", { name: "billing.amount" }).click();
  assert.deepEqual(await rowsOf("billing.amount"), [
    "Base type numeric(12,2)",
    "Default 0",
    "Constraint NOT NULL",
    "Constraint CHECK ((VALUE >= 0))",
  ]);
});

test("the diagram has the foreign keys of all tables, of a schema, and of one table", async () => {
  const labels = (role) =>
    page
      .locator(".diagram")
      .getByRole(role)
      .evaluateAll((all) => all.map((each) => each.ariaLabel).sort());
  await visit(page, "Diagram");
  await see(page, "4 tables, 3 foreign keys");
  assert.deepEqual(await labels("img"), [
    `billing.${ODD} (n, y) → billing.invoice (number, year)`,
    "billing.invoice (customer) → customer (id)",
    "customer (referrer) → customer (id)",
  ]);
  assert.equal(
    await page.getByRole("link", { name: "customer" }).locator(".type").first().textContent(),
    "bigint",
  );
  await page.getByRole("link", { name: "billing", exact: true }).click();
  await see(page, "3 tables, 2 foreign keys");
  await page.getByRole("link", { name: "customer" }).click();
  await page.getByRole("link", { name: "Neighbours" }).click();
  await see(page, "2 tables, 2 foreign keys");
  assert.deepEqual(await labels("link"), ["billing.invoice", "customer"]);
});

test("an index build shows its progress until it is cancelled", async () => {
  await run(
    "CREATE TABLE billing.big (id int PRIMARY KEY, v text)",
    "INSERT INTO billing.big SELECT i, 'value ' || i FROM generate_series(1, 100000) i",
  );
  // The costly expression makes the build last for minutes.
  const build = run(
    `CREATE INDEX CONCURRENTLY "i${MARKUP}" ON billing.big (length(replace(repeat(v, 30000), 'v', 'w')))`,
  ).catch((error) => error.message);
  await page.getByRole("link", { name: /Building an index: [1-9]/ }).click();
  const progress = page.getByRole("progressbar", { name: `billing.i${MARKUP}` });
  assert.ok(Number(await progress.getAttribute("value")) > 0);
  await card(page, "Connections")
    .getByRole("row", { name: /active.*CREATE INDEX/ })
    .getByText("Cancel")
    .dispatchEvent("click");
  await confirm("Cancel statement");
  await card(page, "Index builds").waitFor({ state: "detached" });
  assert.match(await build, /57014/);
});

test("the first user is an administrator, and stays logged in after a new password", async () => {
  await visit(page, "Users");
  await click(page, "Create the first user");
  await dialog.getByLabel("Name").fill("boss");
  await dialog.getByLabel("Password").fill("first");
  await click(dialog, "Create");
  await see(page, "Log out boss");
  await assert.rejects(run("SELECT 1"), /password/);
  await click(card(page, "boss"), "Set password");
  await dialog.getByLabel("New password").fill("sesame");
  assert.doesNotMatch(await dialog.textContent(), /sesame/);
  await confirm("Set password");
  await assert.rejects(runAs("boss:first", "SELECT 1"));
  await runAs("boss:sesame", "SELECT 1");
  assert.doesNotMatch(
    await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])),
    /sesame/,
  );
});

test("a refused statement leaves its dialog open", async () => {
  await click(card(page, "boss"), "Drop");
  await click(dialog, "Drop");
  await see(dialog.getByRole("alert"), "SQLSTATE");
  await click(dialog, "Cancel");
});

test("a right is granted on the chosen object only, and revoked", async () => {
  await createUser(ODD, PASSWORD);
  const select = (table) => runAs(`${ODD}:${PASSWORD}`, `SELECT * FROM ${table}`);
  await grant("billing.invoice");
  await assert.rejects(select("billing.invoice"), /42501/);
  await runAs("boss:sesame", "GRANT USAGE ON SCHEMA billing TO PUBLIC");
  await select("billing.invoice");
  await assert.rejects(select("invoice"), /42501/);
  await revoke("billing.invoice");
  await assert.rejects(select("billing.invoice"), /42501/);

  await grant("Existing tables in billing", "billing.unpaid");
  await grant("All tables in public");
  await revoke("All tables in public");
  await select("billing.invoice");
  await assert.rejects(select("invoice"), /42501/);
  for (const name of [ODD, "big", "invoice", "unpaid", "yearly", "changes"])
    await revoke(`billing.${name}`);
  await see(rights, "Nothing is granted");

  const others = [
    `billing.${ODD}`,
    "billing.counter",
    "billing.changes",
    "billing.yearly",
    "billing.tax(integer)",
    "billing.tax(character varying, integer)",
    "Schema billing",
    "New tables in billing",
    "The database",
    "Everything",
  ];
  for (const label of others) await grant(label);
  assert.equal((await rowsOf("Rights")).length, others.length);
  for (const label of others) await revoke(label);
  await see(rights, "Nothing is granted");
});

test("a schema with the user's name does not hide a table of public", async () => {
  await runAs(
    "boss:sesame",
    "INSERT INTO customer VALUES (4711)",
    "CREATE SCHEMA boss",
    "CREATE TABLE boss.customer (id bigint, referrer bigint)",
  );
  await openUser(ODD);
  await grant("customer");
  await runAs(`${ODD}:${PASSWORD}`, "SELECT * FROM public.customer");
  await revoke("customer");
  await page.goto(`${CONSOLE_URL}#/schema?table=customer`);
  await see(card(page, "customer"), "4711");
  await page.getByRole("link", { name: "Query" }).click();
  await see(page, 'FROM "public"."customer"');
  await runAs("boss:sesame", "DROP SCHEMA boss CASCADE");
});

test("a dot in a table's name is not taken for a schema", async () => {
  await runAs("boss:sesame", 'CREATE TABLE "billing.invoice" (x int)');
  await openUser(ODD);
  await grant("billing.invoice");
  await grant('"billing.invoice"');
  await revoke('"billing.invoice"');
  await runAs(`${ODD}:${PASSWORD}`, "SELECT * FROM billing.invoice");
  await assert.rejects(runAs(`${ODD}:${PASSWORD}`, 'SELECT * FROM "billing.invoice"'), /42501/);
  await revoke("billing.invoice");
  await runAs("boss:sesame", 'DROP TABLE "billing.invoice"');
});

test("all rights on a sequence can be revoked", async () => {
  await runAs("boss:sesame", `GRANT ALL ON billing.counter TO ${QUOTED}`);
  await openUser(ODD);
  assert.deepEqual(await rowsOf("Rights"), ["billing.counter sequence SELECT UPDATE USAGE Revoke"]);
  await revoke("billing.counter");
  await see(rights, "Nothing is granted");
});

test("a routine with a type of a schema is listed once", async () => {
  await runAs(
    "boss:sesame",
    `CREATE TYPE billing."Tax Rate" AS ENUM ('low')`,
    `CREATE FUNCTION billing.tax(x billing."Tax Rate") RETURNS int LANGUAGE sql AS 'SELECT 1'`,
  );
  await openUser(ODD);
  await grant('billing.tax(billing."Tax Rate")');
  assert.equal((await rowsOf("Rights")).length, 1);
  await revoke("Tax Rate");
});

test("a routine of public stays there, whatever the schemas of its types", async () => {
  await runAs(
    "boss:sesame",
    "CREATE FUNCTION rate(x int) RETURNS int RETURN 1",
    `CREATE FUNCTION rate(x billing."Tax Rate") RETURNS int RETURN 2`,
  );
  await visit(page, "Schema");
  await see(group("public"), "rate(billing.tax rate)");
});

test("PUBLIC's right to call a routine is shown, revoked and granted", async () => {
  const call = () => runAs(`${ODD}:${PASSWORD}`, "SELECT billing.tax(1)");
  await openUser(ODD);
  await page.getByRole("link", { name: "PUBLIC" }).click();
  await card(page, "PUBLIC").waitFor();
  await revoke("billing.tax(integer)");
  await assert.rejects(call(), /42501/);
  await grant("billing.tax(integer)");
  await call();
});

test("a role that is dropped and created again is shown", async () => {
  await openUser(ODD);
  await createUser("ON", "");
  await click(card(page, "ON"), "Drop");
  await confirm("Drop");
  await card(page, "ON").waitFor({ state: "detached" });
  await createUser("ON", "");
  await grant("Everything");
  await page.goto(`${CONSOLE_URL}#/users?user=nobody`);
  await see(page, "There is no user or role nobody.");
});

test("default privileges are shown and revoked", async () => {
  await runAs(
    "boss:sesame",
    `ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO ${QUOTED}`,
    `ALTER DEFAULT PRIVILEGES IN SCHEMA billing GRANT SELECT ON TABLES TO ${QUOTED}`,
    `ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT INSERT ON TABLES TO ${QUOTED}`,
    `ALTER DEFAULT PRIVILEGES FOR ROLE boss IN SCHEMA billing GRANT ALL ON ROUTINES TO ${QUOTED}`,
  );
  await openUser(ODD);
  await revoke("New sequences in any schema");
  await revoke("New routines of boss in billing");
  await revoke("New tables in billing");
  await revoke("New tables in public");
  await see(rights, "Nothing is granted");
});

test("a member has the rights of its role, until it is dropped", async () => {
  await createUser("clerks", "");
  await grant("customer");
  await openUser(ODD);
  await click(page, "Grant a role");
  await dialog.getByLabel("Role", { exact: true }).selectOption("clerks");
  await confirm("Grant");
  assert.deepEqual(await rowsOf("Rights"), ["customer table SELECT clerks"]);
  await runAs(`${ODD}:${PASSWORD}`, "SELECT * FROM customer");
  await click(card(page, ODD), "Revoke");
  await confirm("Revoke");
  await see(rights, "Nothing is granted");
  await click(card(page, ODD), "Drop");
  await confirm("Drop");
  await card(page, ODD).waitFor({ state: "detached" });
  await assert.rejects(runAs(`${ODD}:${PASSWORD}`, "SELECT 1"));
});

test("a user without rights can change only the own password", async () => {
  await runAs("boss:sesame", "CREATE USER reader PASSWORD 'r' IN ROLE clerks");
  await Promise.all([page.waitForEvent("load"), click(page, "Log out boss")]);
  await logIn(page, "reader", "r");
  await visit(page, "Users");
  await card(page, "reader").waitFor();
  assert.deepEqual(await texts(page.getByRole("main").getByRole("button")), ["Set password"]);
  await visit(page, "Diagram");
  await see(page, "5 tables, 3 foreign keys");
});

test("an owner sees its objects, and can grant rights on only those", async () => {
  await Promise.all([page.waitForEvent("load"), click(page, "Log out reader")]);
  await logIn(page, "boss", "sesame");
  await visit(page, "Users");
  await openUser("clerks");
  const labels = ["Schema unused", "billing.yearly", "billing.counter", "state", "rate(integer)"];
  for (const label of labels) {
    await click(card(page, "Owned objects"), "Make owner");
    await dialog.getByLabel("Of", { exact: true }).selectOption({ label });
    await confirm("Change owner");
    await see(card(page, "Owned objects"), label);
  }

  await Promise.all([page.waitForEvent("load"), click(page, "Log out boss")]);
  await logIn(page, "reader", "r");
  await visit(page, "Users");
  await card(page, "reader").waitFor();
  assert.deepEqual(await rowsOf("Owned objects"), [
    "Schema unused schema CREATE USAGE clerks",
    "billing.counter sequence SELECT UPDATE USAGE clerks",
    "billing.yearly materialized view SELECT INSERT UPDATE DELETE TRUNCATE REFERENCES TRIGGER clerks",
    "state enum clerks",
    "rate(integer) routine EXECUTE clerks",
  ]);
  await openUser("ON");
  await click(rights, "Grant rights");
  assert.deepEqual(await dialog.getByRole("option").allTextContents(), [
    "Existing tables in unused",
    "Existing sequences in unused",
    "Schema unused",
    "billing.counter",
    "billing.yearly",
    "rate(integer)",
  ]);
  await dialog.getByLabel("On", { exact: true }).selectOption({ label: "billing.yearly" });
  await confirm("Grant");
  await see(rights, "billing.yearly");
});
