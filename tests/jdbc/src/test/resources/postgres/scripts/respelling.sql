-- SQLite reserves these names.
CREATE TABLE IF NOT EXISTS transaction (id SERIAL PRIMARY KEY, index INT NOT NULL CHECK (index > 0),
  values TEXT, update BOOLEAN, delete BOOLEAN, UNIQUE (values, index))
CREATE TABLE entry (transaction INT REFERENCES transaction(id) ON DELETE CASCADE)
CREATE INDEX by_index ON transaction (index DESC NULLS LAST)
ALTER TABLE ONLY public.transaction ADD COLUMN commit TEXT
ALTER TABLE entry ADD FOREIGN KEY (transaction) REFERENCES transaction
INSERT INTO transaction (values, index) VALUES ('a', 1), ('b', 2)
> 2 changed
UPDATE transaction SET index = index + 10, commit = 'c' WHERE transaction.index = 2
> 1 changed
SELECT t.index, t.values, commit FROM transaction t ORDER BY index
> index int4 | values text | commit text
> 1 | a | NULL
> 12 | b | c
CREATE VIEW last AS SELECT max(index) AS index FROM transaction
ALTER TABLE transaction RENAME index TO place
SELECT index FROM last
> index int4
> 12
DELETE FROM transaction WHERE place = 1
> 1 changed
fails 42601: CREATE TABLE typo (n INT INDEX)
fails 42601: INSERT INTO entry VALUES

-- A string may continue on the next line.
COMMENT ON TABLE transaction IS 'one, '
  'two, '
  'three'
COMMENT ON COLUMN entry.transaction IS E'one\ntwo'
INSERT INTO transaction (place, commit) VALUES (5, 'it''s '
  'long')
> 1 changed
SELECT commit FROM transaction WHERE place = 5
> commit text
> it's long
fails 42601: COMMENT ON TABLE entry IS 'one' 'two'
ALTER TABLE entry ADD n INT, ALTER transaction SET NOT NULL
TRUNCATE entry, transaction
TRUNCATE transaction RESTART IDENTITY CASCADE
SELECT count(*) FROM transaction
> count int8
> 0
DROP TABLE entry, transaction CASCADE

-- An operator with its schema.
SELECT 'a' OPERATOR(pg_catalog.||) 1 + 2, 'a' operator(pg_catalog.~) 'b', 'operator(pg_catalog.||)'
> ?column? text | ?column? bool | ?column? text
> a3 | f | operator(pg_catalog.\|\|)
refused 0AL01: SELECT 1 + 2 OPERATOR(pg_catalog.*) 3
