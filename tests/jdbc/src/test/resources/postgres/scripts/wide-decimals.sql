-- A column holds all the digits that it declares.
CREATE TABLE ledger (id INTEGER PRIMARY KEY, a NUMERIC(19,4), b NUMERIC(38,2) CHECK (b >= 0),
  c NUMERIC(38,18) UNIQUE CHECK (c BETWEEN -1000 AND 1000), n NUMERIC, small NUMERIC(10,2), qty INTEGER)
CREATE INDEX ledger_a ON ledger (a)
INSERT INTO ledger VALUES (1, 150000000000.5, 10000000000000, 0.333333333333333333, 1.00000000000000000001, 1, 3),
  (2, -999999999999999.9999, 123456789012345678901234567890123456.78, -0.333333333333333333, 1, 2.5, 1),
  (3, 1, 0.01, 0.5, -1e40, 0.01, 2), (4, NULL, NULL, NULL, NULL, NULL, NULL)
> 4 changed
INSERT INTO ledger VALUES (5, ?, ?, ?, ?, 1, 7)
? decimal -999999999999999.99984
? decimal 9223372036854775807.505
? decimal 0.3333333333333333335
? decimal 0.30000000000000004
> 1 changed
SELECT * FROM ledger ORDER BY id
> id int4 | a numeric | b numeric | c numeric | n numeric | small numeric | qty int4
> 1 | 150000000000.5000 | 10000000000000.00 | 0.333333333333333333 | 1.00000000000000000001 | 1.00 | 3
> 2 | -999999999999999.9999 | 123456789012345678901234567890123456.78 | -0.333333333333333333 | 1 | 2.50 | 1
> 3 | 1.0000 | 0.01 | 0.500000000000000000 | -10000000000000000000000000000000000000000 | 0.01 | 2
> 4 | NULL | NULL | NULL | NULL | NULL | NULL
> 5 | -999999999999999.9998 | 9223372036854775807.51 | 0.333333333333333334 | 0.30000000000000004 | 1.00 | 7
SELECT concat_ws(' ', a, b, c, n) AS text, to_jsonb(ledger)::text AS json FROM ledger WHERE id = 1
> text text | json text
> 150000000000.5000 10000000000000.00 0.333333333333333333 1.00000000000000000001 | {"a": 150000000000.5000, "b": 10000000000000.00, "c": 0.333333333333333333, "n": 1.00000000000000000001, "id": 1, "qty": 3, "small": 1.00}
SELECT data_type::text, numeric_precision, numeric_scale FROM information_schema.columns
  WHERE table_name = 'ledger' AND column_name IN ('a', 'n') ORDER BY column_name
> data_type text | numeric_precision int4 | numeric_scale int4
> numeric | 19 | 4
> numeric | NULL | NULL
fails 22003: INSERT INTO ledger (id, a) VALUES (9, 1000000000000000)
fails 22003: UPDATE ledger SET b = b * 10 WHERE id = 2
fails 22003: UPDATE ledger SET small = b WHERE id = 2
fails 23514: UPDATE ledger SET b = -b WHERE id = 2
fails 23514: UPDATE ledger SET c = 1000.000000000000000001 WHERE id = 2
fails 23505: UPDATE ledger SET c = 1 / 3.0 WHERE id = 2
fails 22P02: UPDATE ledger SET n = 'many' WHERE id = 2
refused 22003: UPDATE ledger SET n = ? WHERE id = 2
? decimal 1E+1000
refused 22003: SELECT ('1' || repeat('0', 1000))::numeric
SELECT 1.0000000000000000000001e100 AS large
> large numeric
> 10000000000000000000001000000000000000000000000000000000000000000000000000000000000000000000000000000

-- Searches and sorts.
SELECT id FROM ledger ORDER BY a, id
> id int4
> 2
> 5
> 3
> 1
> 4
SELECT id FROM ledger ORDER BY c DESC NULLS LAST LIMIT 3
> id int4
> 3
> 5
> 1
SELECT id FROM ledger WHERE a < 0 ORDER BY id
> id int4
> 2
> 5
SELECT id FROM ledger WHERE c > 0.333333333333333333 ORDER BY id
> id int4
> 3
> 5
SELECT id FROM ledger WHERE c BETWEEN ? AND ? ORDER BY id
? decimal -0.333333333333333333
? decimal 0.3333333333333333339
> id int4
> 1
> 2
SELECT id FROM ledger WHERE c = ? OR n IN (?, 7) ORDER BY id
? decimal 0.333333333333333334
? decimal 1.000
> id int4
> 2
> 5
SELECT id FROM ledger WHERE n = ANY ('{1,2}'::numeric[])
> id int4
> 2
SELECT id FROM ledger WHERE c = '0.333333333333333333'
> id int4
> 1
SELECT id FROM ledger WHERE (c, id) > (0.333333333333333333, 0) ORDER BY c, id
> id int4
> 1
> 5
> 3
SELECT x.id, y.id FROM ledger AS x JOIN ledger AS y ON x.n = y.small ORDER BY 1, 2
> id int4 | id int4
> 2 | 1
> 2 | 5
SELECT x.id, y.id FROM ledger AS x LEFT JOIN ledger AS y ON y.n = x.id ORDER BY 1, 2
> id int4 | id int4
> 1 | 2
> 2 | NULL
> 3 | NULL
> 4 | NULL
> 5 | NULL
SELECT id FROM ledger WHERE id IN (SELECT n FROM ledger) OR n > qty::float8 ORDER BY id
> id int4
> 1
SELECT id, n > small AS more, n <> small AS other, n IS NOT DISTINCT FROM small AS same,
  CASE n WHEN small THEN 'same' ELSE 'other' END AS word FROM ledger ORDER BY id
> id int4 | more bool | other bool | same bool | word text
> 1 | t | t | f | other
> 2 | f | t | f | other
> 3 | f | t | f | other
> 4 | NULL | NULL | t | other
> 5 | f | t | f | other

-- Calculations.
SELECT sum(a) AS a, sum(b) AS b, sum(c) AS c, sum(b * qty) AS product, avg(b)::text AS mean, min(a) AS least,
  max(b) AS most, count(b) AS n, sum(n)::text AS plain FROM ledger
> a numeric | b numeric | c numeric | product numeric | mean text | least numeric | most numeric | n int8 | plain text
> -1999849999999998.4997 | 123456789012345688124616604744899264.30 | 0.833333333333333334 | 123456789012345743464868825873554109.37 | 30864197253086422031154151186224816.08 | -999999999999999.9999 | 123456789012345678901234567890123456.78 | 4 | -9999999999999999999999999999999999999997.69999999999999995999
SELECT sum(b) AS b, sum(b) FILTER (WHERE id = 3) AS one, sum(b) FILTER (WHERE id = 4) AS none FROM ledger WHERE id > 2
> b numeric | one numeric | none numeric
> 9223372036854775807.52 | 0.01 | NULL
SELECT id, sum(b) OVER (ORDER BY id ROWS 1 PRECEDING) AS moving, lag(b) OVER (ORDER BY b) AS before FROM ledger ORDER BY id
> id int4 | moving numeric | before numeric
> 1 | 10000000000000.00 | 0.01
> 2 | 123456789012345678901244567890123456.78 | 9223372036854775807.51
> 3 | 123456789012345678901234567890123456.79 | NULL
> 4 | 0.01 | 123456789012345678901234567890123456.78
> 5 | 9223372036854775807.51 | 10000000000000.00
SELECT id, -a AS negated, abs(a) AS size, floor(a) AS low, ceil(c) AS high, round(b) AS whole, trunc(c, 17) AS cut,
  sign(c) AS sign, b % 7 AS rest, c::float8 AS real, c::numeric(5,2) AS short, coalesce(b, 0.00) AS given FROM ledger ORDER BY id
> id int4 | negated numeric | size numeric | low numeric | high numeric | whole numeric | cut numeric | sign numeric | rest numeric | real float8 | short numeric | given numeric
> 1 | -150000000000.5000 | 150000000000.5000 | 150000000000 | 1 | 10000000000000 | 0.33333333333333333 | 1 | 3.00 | 0.3333333333333333 | 0.33 | 10000000000000.00
> 2 | 999999999999999.9999 | 999999999999999.9999 | -1000000000000000 | 0 | 123456789012345678901234567890123457 | -0.33333333333333333 | -1 | 4.78 | -0.3333333333333333 | -0.33 | 123456789012345678901234567890123456.78
> 3 | -1.0000 | 1.0000 | 1 | 1 | 0 | 0.50000000000000000 | 1 | 0.01 | 0.5 | 0.50 | 0.01
> 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 0.00
> 5 | 999999999999999.9998 | 999999999999999.9998 | -1000000000000000 | 1 | 9223372036854775808 | 0.33333333333333333 | 1 | 0.51 | 0.3333333333333333 | 0.33 | 9223372036854775807.51
SELECT x.id, y.b FROM ledger AS x, LATERAL (SELECT b FROM ledger WHERE b > x.b ORDER BY b LIMIT 1) AS y ORDER BY 1
> id int4 | b numeric
> 1 | 9223372036854775807.51
> 3 | 10000000000000.00
> 5 | 123456789012345678901234567890123456.78
UPDATE ledger SET b = b - ? WHERE id IN (2, 3) RETURNING id, b
? decimal 0.01
> id int4 | b numeric
> 2 | 123456789012345678901234567890123456.77
> 3 | 0.00
INSERT INTO ledger (id, c) VALUES (6, 0.333333333333333333) ON CONFLICT (c) DO UPDATE SET n = excluded.c * 3 RETURNING id, n
> id int4 | n numeric
> 1 | 0.999999999999999999

-- Keys, defaults, generated columns and domains.
CREATE TABLE account (number NUMERIC(30) PRIMARY KEY, balance NUMERIC(38,2) DEFAULT 12345678901234567890.12,
  doubled NUMERIC(40,2) GENERATED ALWAYS AS (balance * 2) STORED)
CREATE TABLE posting (account NUMERIC(30) REFERENCES account ON DELETE CASCADE)
INSERT INTO account (number) VALUES (100000000000000000000000001), (100000000000000000000000002), (7)
> 3 changed
INSERT INTO posting SELECT number FROM account
> 3 changed
fails 23503: INSERT INTO posting VALUES (100000000000000000000000003)
DELETE FROM account WHERE number = 100000000000000000000000001
> 1 changed
SELECT number, doubled FROM account JOIN posting ON account = number ORDER BY number DESC FOR UPDATE
> number numeric | doubled numeric
> 100000000000000000000000002 | 24691357802469135780.24
> 7 | 24691357802469135780.24
CREATE DOMAIN share AS NUMERIC(30,25) CHECK (VALUE < 1)
CREATE TABLE holding (part share)
INSERT INTO holding VALUES (0.9999999999999999999999999) RETURNING part
> part numeric
> 0.9999999999999999999999999
fails 23514: INSERT INTO holding VALUES (1.0000000000000000000000001)

-- Copies.
CREATE TABLE copied AS SELECT id, b, c * c AS square, b / 7 AS seventh FROM ledger
SELECT b, square, seventh::text FROM copied WHERE id IN (2, 5) ORDER BY b
> b numeric | square numeric | seventh text
> 9223372036854775807.51 | 0.111111111111111111555555555555555556 | 1317624576693539401.07
> 123456789012345678901234567890123456.77 | 0.111111111111111110888888888888888889 | 17636684144620811271604938270017636.68
CREATE TABLE alike (LIKE ledger)
INSERT INTO alike SELECT * FROM ledger
> 5 changed
SELECT count(*) FROM (SELECT * FROM ledger EXCEPT SELECT * FROM alike) AS rest
> count int8
> 0
CREATE PROCEDURE deposit(amount NUMERIC, INOUT total NUMERIC) LANGUAGE plpgsql AS $$
  DECLARE before account.balance%TYPE;
  BEGIN
    SELECT balance INTO before FROM account WHERE number = 7;
    UPDATE account SET balance = before + amount WHERE number = 7 RETURNING balance INTO total;
  END $$
CALL deposit(?, NULL)
? decimal 10000000000000000000.01
> total numeric
> 22345678901234567890.13

-- A change of type.
CREATE TABLE price (id INTEGER PRIMARY KEY, amount NUMERIC(12,2) UNIQUE CHECK (amount < 100), text TEXT)
INSERT INTO price VALUES (1, 1.5, '12345678901234567890.125'), (2, 50, '2')
> 2 changed
ALTER TABLE price ALTER amount TYPE NUMERIC(38,2)
INSERT INTO price VALUES (3, -123456789012345678901234.56, '3')
> 1 changed
fails 23514: INSERT INTO price VALUES (4, 123456789012345678901234.56, '4')
ALTER TABLE price ALTER text TYPE NUMERIC(30,2) USING text::numeric
ALTER TABLE price ALTER amount TYPE NUMERIC(40,4)
ALTER TABLE price ADD COLUMN added NUMERIC DEFAULT 0.12345678901234567891
SELECT * FROM price ORDER BY amount
> id int4 | amount numeric | text numeric | added numeric
> 3 | -123456789012345678901234.5600 | 3.00 | 0.12345678901234567891
> 1 | 1.5000 | 12345678901234567890.13 | 0.12345678901234567891
> 2 | 50.0000 | 2.00 | 0.12345678901234567891
fails 22003: ALTER TABLE price ALTER amount TYPE NUMERIC(12,2)
ALTER TABLE price ALTER text TYPE TEXT
ALTER TABLE price ALTER added TYPE NUMERIC(4,3)
ALTER TABLE price RENAME amount TO cost
SELECT * FROM price WHERE cost < 2 ORDER BY cost
> id int4 | cost numeric | text text | added numeric
> 3 | -123456789012345678901234.5600 | 3.00 | 0.123
> 1 | 1.5000 | 12345678901234567890.13 | 0.123
