CREATE DOMAIN amount AS NUMERIC(10,2) DEFAULT 5 CHECK (VALUE >= 0)
CREATE DOMAIN code VARCHAR(5) NOT NULL CONSTRAINT shouted CHECK (upper(VALUE) = VALUE)
fails 42703: CREATE DOMAIN broken AS INT CHECK (other > 0)
CREATE TABLE d (id INT PRIMARY KEY, a amount, b amount DEFAULT 7 CHECK (b < 100), c code)
INSERT INTO d (id, c) VALUES (1, 'A')
> 1 changed
INSERT INTO d VALUES (2, 1.239, NULL, 'B')
> 1 changed
fails 23514: INSERT INTO d VALUES (3, -1, 1, 'C')
fails 23514: UPDATE d SET c = 'x'
fails 23502: INSERT INTO d (id) VALUES (3)
fails 22001: UPDATE d SET c = 'ABCDEFG'
SELECT 1.005::amount, sum(a)::amount, (SELECT 3)::amount FROM d
> amount numeric | sum numeric | ?column? numeric
> 1.01 | 6.24 | 3.00
fails 23514: SELECT (-a)::amount FROM d
fails 23502: SELECT CAST(NULL AS code)
ALTER DOMAIN amount SET DEFAULT 6
ALTER TABLE d ADD e amount
ALTER TABLE d RENAME a TO aa
INSERT INTO d (id, c) VALUES (3, 'C')
> 1 changed
fails 23514: ALTER DOMAIN amount ADD CONSTRAINT small CHECK (VALUE < 7)
fails 23502: ALTER DOMAIN amount SET NOT NULL
ALTER DOMAIN amount ADD CONSTRAINT small CHECK (VALUE < 8)
fails 23514: UPDATE d SET e = 8
ALTER DOMAIN amount DROP CONSTRAINT amount_check
ALTER DOMAIN amount RENAME TO price
ALTER DOMAIN code DROP NOT NULL
ALTER TABLE d ALTER b DROP DEFAULT
INSERT INTO d (id, aa) VALUES (4, -1)
> 1 changed
ALTER DOMAIN price DROP DEFAULT
ALTER TABLE d ALTER c TYPE TEXT
INSERT INTO d (id, c) VALUES (5, 'x')
> 1 changed
SELECT * FROM d ORDER BY id
> id int4 | aa numeric | b numeric | c text | e numeric
> 1 | 5.00 | 7.00 | A | 6.00
> 2 | 1.24 | NULL | B | 6.00
> 3 | 6.00 | 7.00 | C | 6.00
> 4 | -1.00 | 6.00 | NULL | 6.00
> 5 | NULL | NULL | x | NULL
fails 23514: ALTER TABLE d ALTER c TYPE code
ALTER TABLE d ALTER c TYPE code USING upper(c)::code
fails 23514: UPDATE d SET c = 'x'
CREATE TABLE twin (LIKE d)
fails 23514: INSERT INTO twin (id, c) VALUES (1, 'x')
fails 2BP01: DROP DOMAIN price
DROP DOMAIN price CASCADE
SELECT * FROM d ORDER BY id
> id int4 | c varchar
> 1 | A
> 2 | B
> 3 | C
> 4 | NULL
> 5 | X

-- A cast evaluates its operand for each row, and in its own query.
CREATE DOMAIN tally AS BIGINT CHECK (VALUE >= 0)
CREATE DOMAIN token AS UUID NOT NULL
SELECT count(DISTINCT gen_random_uuid()::token) AS n FROM d
> n int8
> 5
SELECT (count(*) + (SELECT 0))::tally AS n FROM d
> n int8
> 5
SELECT row_number() OVER (ORDER BY id)::tally::tally AS n FROM d WHERE id < 3 ORDER BY id
> n int8
> 1
> 2
CREATE VIEW tokens AS SELECT id % 2 AS odd, gen_random_uuid()::token AS t FROM d GROUP BY id % 2
SELECT count(DISTINCT t) AS n FROM tokens
> n int8
> 2
SELECT count(DISTINCT t) AS n
  FROM (SELECT gen_random_uuid()::token AS t FROM d GROUP BY ROLLUP (id % 2)) AS groups
> n int8
> 3
