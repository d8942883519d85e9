// Turso's client, which reads through the cursors of version 3.
import assert from "node:assert/strict";
import { connect } from "@tursodatabase/serverless";

const config = { url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN };
const db = connect(config);

await db.exec("CREATE TABLE note (id INTEGER PRIMARY KEY, body TEXT UNIQUE)");
const insert = await db.prepare("INSERT INTO note (body) VALUES (?)");
assert.equal((await insert.run(["kept"])).lastInsertRowid, 1);
const insertBoth = db.transaction(async (one, other) => {
  await insert.run([one]);
  await insert.run([other]);
});
await assert.rejects(insertBoth("undone", "kept"), /UNIQUE/);
await insertBoth("a", "b");

const rows = await (await db.prepare("SELECT body FROM note ORDER BY id")).all();
assert.equal(rows.map((row) => row.body).join(), "kept,a,b");
await db.close();
