// The package libsql, which wraps libSQL's Rust client.
import assert from "node:assert/strict";
import Database from "libsql";

const db = new Database(process.env.WEB_URL, { authToken: process.env.WEB_TOKEN });

db.exec("CREATE TABLE tag (id INTEGER PRIMARY KEY, label TEXT UNIQUE)");
const insert = (label) => db.prepare("INSERT INTO tag (label) VALUES (?)").run(label);
assert.equal(insert("kept").lastInsertRowid, 1);
const insertAll = db.transaction((...labels) => labels.forEach(insert));
assert.throws(() => insertAll("undone", "kept"), /UNIQUE/);
insertAll("a", "b");

const rows = db.prepare("SELECT label FROM tag ORDER BY id").all();
assert.equal(rows.map((row) => row.label).join(), "kept,a,b");
db.close();
