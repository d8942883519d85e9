-- ComparedScript describes the format of these files.
CREATE TABLE item (id SERIAL PRIMARY KEY, name VARCHAR(5) UNIQUE, price NUMERIC(6,2),
  sold BOOLEAN, seen TIMESTAMPTZ)
INSERT INTO item (name, price, sold, seen) VALUES ('pen', 1.505, TRUE, '2026-01-31 23:30+01')
fails 23505: INSERT INTO item (name) VALUES ('pen')
fails 22001: UPDATE item SET name = 'pencil'
BEGIN
DELETE FROM item
ROLLBACK
SELECT *, price > 1 FROM item
