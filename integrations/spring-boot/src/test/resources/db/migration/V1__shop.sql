CREATE TABLE artist (
  fame INTEGER NOT NULL,
  id INTEGER PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  version INTEGER NOT NULL
);
CREATE TABLE album (
  id INTEGER PRIMARY KEY,
  title TEXT NOT NULL,
  released DATE,
  price DECIMAL(10, 2),
  available BOOLEAN NOT NULL,
  changed TIMESTAMP,
  recorded TIMESTAMP,
  length TIME,
  announced TIMESTAMP,
  broadcast ${broadcast}
);
CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER NOT NULL);
INSERT INTO counter VALUES (1, 0);
CREATE TABLE entry (id TEXT PRIMARY KEY);
