-- The class Script describes the format of these files.
CREATE TABLE item (id SERIAL PRIMARY KEY, name VARCHAR(5) UNIQUE, price NUMERIC(6,2),
  sold BOOLEAN, seen TIMESTAMPTZ)
INSERT INTO item (name, price, sold, seen) VALUES ('pen', 1.505, TRUE, '2026-01-31 23:30+01')
> 1 changed
fails 23505: INSERT INTO item (name) VALUES ('pen')
fails 22001: UPDATE item SET name = 'pencil'
BEGIN
DELETE FROM item
> 1 changed
ROLLBACK
SELECT *, price > 1 FROM item
> id serial | name varchar | price numeric | sold bool | seen timestamptz | ?column? bool
> 1 | pen | 1.51 | t | 2026-01-31 22:30:00+00 | t
Berlin> id serial | name varchar | price numeric | sold bool | seen timestamptz | ?column? bool
Berlin> 1 | pen | 1.51 | t | 2026-01-31 23:30:00+01 | t
Los Angeles> id serial | name varchar | price numeric | sold bool | seen timestamptz | ?column? bool
Los Angeles> 1 | pen | 1.51 | t | 2026-01-31 14:30:00-08 | t
