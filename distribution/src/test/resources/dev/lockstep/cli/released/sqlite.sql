-- A database of SQLite's kind.
CREATE TABLE Note (
  NoteId INTEGER PRIMARY KEY AUTOINCREMENT,
  Body TEXT NOT NULL COLLATE NOCASE UNIQUE CHECK (length(Body) > 1),
  Due DATE,
  Anything,
  Written TIMESTAMP DEFAULT CURRENT_TIMESTAMP
);
CREATE TABLE tag (weight INTEGER, NoteId INTEGER REFERENCES Note ON DELETE CASCADE, PRIMARY KEY (NoteId, weight)) WITHOUT ROWID;
CREATE VIRTUAL TABLE note_words USING fts5 (Body);
CREATE INDEX by_month ON Note (strftime('%m', Due));
CREATE VIEW tagged AS SELECT * FROM tag JOIN (SELECT NoteId, Body FROM Note) USING (NoteId);
CREATE VIEW counted AS SELECT count(*), 7 / 2, max(Due) + 7 AS later FROM Note;
CREATE TRIGGER indexing AFTER INSERT ON Note BEGIN
  INSERT INTO note_words (rowid, Body) VALUES (new.NoteId, new.Body);
END;

INSERT INTO Note (Body, Due, Anything, Written) VALUES
  ('Buy milk', '2026-03-15', X'00ff', '2026-07-01 23:30:00'), ('gone', NULL, 1.5, NULL);
DELETE FROM Note WHERE Body = 'gone';
INSERT INTO tag VALUES (40, 1);
