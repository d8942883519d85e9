-- What only Lockstep has.
CREATE TABLE Album (
  AlbumId INTEGER PRIMARY KEY AUTOINCREMENT, Title NVARCHAR(20) COLLATE NOCASE, Added DATETIME,
  Liked BOOLEAN DEFAULT 0, Twice BIGINT AS (AlbumId * 2), Cover BLOB, Anything,
  Noted TEXT DEFAULT (strftime('%Y', 'now')), Rating REAL
);
INSERT INTO Album (AlbumId, Title, Cover, Anything, Noted, Rating) VALUES
  (5000000000, 'One', X'00FF', 1, 'x', 0.123456789012), (2, 'Two', X'', '1', 'x', NULL),
  (3, 'Three', NULL, 1.0, 'x', NULL), (4, 'Four', NULL, X'31', 'x', NULL);
CREATE TABLE pair (a TEXT, b INTEGER, PRIMARY KEY (a, b) ON CONFLICT IGNORE) STRICT, WITHOUT ROWID;
INSERT INTO pair VALUES ('a', 5000000000);
CREATE VIEW Titles AS SELECT Title AS AlbumTitle, count(*) FROM Album GROUP BY Title;
CREATE VIEW listed AS SELECT group_concat(a) AS names FROM pair;
CREATE VIRTUAL TABLE search USING fts5(body);
INSERT INTO search (rowid, body) VALUES (7, 'it''s a
\endif word');
CREATE VIRTUAL TABLE titles_search USING fts5(Title, content=Album, content_rowid=AlbumId);
INSERT INTO titles_search (titles_search) VALUES ('rebuild');
CREATE TRIGGER paired AFTER INSERT ON album BEGIN
  INSERT INTO pair VALUES (new.title, 1);
END;
CREATE FEED changes ON album KEEP 2 DAYS;
CREATE VIEW latest AS SELECT max(position) AS position FROM changes;
CREATE SEQUENCE countdown START WITH 5 INCREMENT BY -1;
CREATE TABLE page (code TEXT PRIMARY KEY);
INSERT INTO page (rowid, code) VALUES (1, 'other'), (7, 'found');
-- To psql, brackets quote nothing, comments nest, and two slashes begin none.
CREATE TRIGGER odd AFTER DELETE ON page BEGIN // don't
  SELECT 1 AS [a
\endif
\q
]; END;
CREATE VIEW commented AS SELECT code /* a /* b */ FROM page;
-- A @Lob keeps its bytes or its text in an OID.
CREATE TABLE attachment (id INT GENERATED ALWAYS AS IDENTITY, name TEXT, content OID, plain OID);
INSERT INTO attachment (name, content, plain) VALUES
  ('it''s a \ name', X'00ff', 7), (NULL, 'a \ text', NULL), ('none', NULL, NULL);
