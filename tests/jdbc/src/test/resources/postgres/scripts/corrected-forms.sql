-- Forms that SQLite would read otherwise than PostgreSQL.
CREATE TABLE a (id int, x int)
CREATE TABLE b (id int PRIMARY KEY, y int)
CREATE TABLE c (id int, z int)
INSERT INTO a VALUES (1, 10), (2, 20)
> 2 changed
INSERT INTO b VALUES (1, 100), (3, 300)
> 2 changed
INSERT INTO c VALUES (1, 7), (4, 8)
> 2 changed

-- A comma binds less tightly than JOIN.
SELECT * FROM a, b RIGHT JOIN c ON c.id = b.id ORDER BY x, z
> id int4 | x int4 | id int4 | y int4 | id int4 | z int4
> 1 | 10 | 1 | 100 | 1 | 7
> 1 | 10 | NULL | NULL | 4 | 8
> 2 | 20 | 1 | 100 | 1 | 7
> 2 | 20 | NULL | NULL | 4 | 8
SELECT a.id, b.*, z FROM a, b FULL JOIN c ON c.id = b.id WHERE x > 10 ORDER BY y, z
> id int4 | id int4 | y int4 | z int4
> 2 | 1 | 100 | 7
> 2 | 3 | 300 | NULL
> 2 | NULL | NULL | 8
SELECT count(*) FROM a, b RIGHT JOIN c ON c.id = b.id, b d FULL JOIN (SELECT 9 AS n) e ON n = d.id, a f
> count int8
> 24
SELECT x, y, count(*) FROM a, b RIGHT JOIN c ON c.id = b.id GROUP BY ROLLUP (x, y) ORDER BY 1, 2, 3
> x int4 | y int4 | count int8
> 10 | 100 | 1
> 10 | NULL | 1
> 10 | NULL | 2
> 20 | 100 | 1
> 20 | NULL | 1
> 20 | NULL | 2
> NULL | NULL | 4
SELECT * FROM (SELECT x FROM a) s, b RIGHT JOIN c USING (id) ORDER BY x, id
> x int4 | id int4 | y int4 | z int4
> 10 | 1 | 100 | 7
> 10 | 4 | NULL | 8
> 20 | 1 | 100 | 7
> 20 | 4 | NULL | 8
CREATE VIEW pairs AS SELECT x, y, z FROM a, b RIGHT JOIN c ON c.id = b.id
ALTER TABLE b RENAME COLUMN y TO w
SELECT * FROM pairs ORDER BY x, z
> x int4 | y int4 | z int4
> 10 | 100 | 7
> 10 | NULL | 8
> 20 | 100 | 7
> 20 | NULL | 8

SELECT INTERVAL '1:30' MINUTE = INTERVAL '90 minutes' AS a, INTERVAL '1:30' MINUTE TO SECOND = INTERVAL '90 seconds' AS b
> a bool | b bool
> t | t

SELECT replace('pen', '', NULL) AS a, replace('pen', '', 'x') AS b, replace(x::text, left('1', id - 1), nullif(id, 1)::text) AS c FROM a ORDER BY id
> a text | b text | c text
> NULL | pen | NULL
> NULL | pen | 20
SELECT replace(?, ?, ?) AS replaced, ? AS next
? text pen
? text e
? text i
? integer 4
> replaced text | next int4
> pin | 4

-- A bound text beside a floating-point number must be a number.
refused 22P02: SELECT x::float8 * ? FROM a
? text 12abc
SELECT x::float8 * ? AS a, ? / x::float8 AS b FROM a ORDER BY 1
? decimal 1.5
? integer 5
> a float8 | b float8
> 15 | 0.5
> 30 | 0.25
