// The package libsql, which wraps libSQL's Rust client.
import assert from "node:assert/strict";
import { createClient } from "@libsql/client";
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

// This client repeats the previous rowid if a result has none.
const rowidOf = (sql) => db.prepare(sql).run().lastInsertRowid;
assert.equal(rowidOf("INSERT INTO tag SELECT 70, 'selected'"), 70);
assert.equal(rowidOf("INSERT INTO tag VALUES (80, 'returned') RETURNING label"), 80);
assert.equal(rowidOf("INSERT OR IGNORE INTO tag (label) VALUES ('kept')"), 0);

// A result with a warning does not disturb it.
const admin = createClient({ url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN });
await admin.executeMultiple(`ALTER DATABASE SET cascading_drop = on;
  CREATE TABLE tagging (tag INTEGER REFERENCES tag ON DELETE CASCADE);
  INSERT INTO tagging VALUES (1);
  CREATE USER cleaner PASSWORD 'c';
  GRANT CREATE TO cleaner`);
const cleaner = new Database(process.env.WEB_URL, { authToken: "cleaner:c" });
cleaner.prepare("DROP TABLE tag").run();
cleaner.exec("DROP TABLE tagging");
cleaner.close();
db.close();
