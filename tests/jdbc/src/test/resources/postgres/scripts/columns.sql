-- Columns are added to a table with rows.
CREATE TABLE p (id bigint PRIMARY KEY)
INSERT INTO p VALUES (1)
> 1 changed
CREATE TABLE t (n int, mail varchar(5), price numeric(5,2) DEFAULT 1.5 CHECK (price * 2 > 0))
CREATE UNIQUE INDEX ON t (lower(mail))
INSERT INTO t VALUES (1, 'a', 1.25), (2, 'b', 2)
> 2 changed
ALTER TABLE t ADD code varchar(9) UNIQUE, ADD p bigint NOT NULL DEFAULT 1 REFERENCES p (id)
ALTER TABLE t ADD twice bigint GENERATED ALWAYS AS (n * 2) STORED
ALTER TABLE t ADD id uuid PRIMARY KEY DEFAULT gen_random_uuid()
ALTER TABLE t ADD ok boolean NOT NULL DEFAULT true, ADD day date DEFAULT '2026-01-31'::date,
  ADD fee numeric(4,1) DEFAULT -1.25, ADD f float8 DEFAULT 2, ADD s varchar(3) DEFAULT '007'
SELECT n, code, p, twice, ok, day, fee, f / 4, s FROM t ORDER BY n
> n int4 | code varchar | p int8 | twice int8 | ok bool | day date | fee numeric | ?column? float8 | s varchar
> 1 | NULL | 1 | 2 | t | 2026-01-31 | -1.3 | 0.5 | 007
> 2 | NULL | 1 | 4 | t | 2026-01-31 | -1.3 | 0.5 | 007
fails 23505: UPDATE t SET code = 'x'
fails 22001: UPDATE t SET s = 'long'
fails 23502: ALTER TABLE t ADD x int NOT NULL
fails 23503: ALTER TABLE t ADD x bigint DEFAULT 2 REFERENCES p
fails 23505: ALTER TABLE t ADD x int DEFAULT 2 UNIQUE
fails 23514: ALTER TABLE t ADD x int DEFAULT 0 CHECK (x > 0)
fails 23514: ALTER TABLE t ADD x int DEFAULT 2 CHECK (x > n)
fails 22001: ALTER TABLE t ADD x varchar(1) DEFAULT 'ab'
fails 42703: SELECT x FROM t
CREATE TABLE c (t uuid REFERENCES t)
ALTER TABLE c ADD x int NOT NULL
-- Types are widened.
ALTER TABLE t ALTER mail TYPE varchar(9), ALTER price TYPE numeric(9,2) USING price::numeric(9,2),
  ALTER s TYPE text, ALTER fee TYPE numeric(9,1)
INSERT INTO t (n, mail, price, s) VALUES (3, '123456789', 1234567.89, 'long')
> 1 changed
fails 22001: ALTER TABLE t ALTER mail TYPE varchar(8)
SELECT mail, price, s, fee FROM t ORDER BY n
> mail varchar | price numeric | s text | fee numeric
> a | 1.25 | 007 | -1.3
> b | 2.00 | 007 | -1.3
> 123456789 | 1234567.89 | long | -1.3
-- Old rows keep their values when a default changes, also in a copy.
CREATE TABLE old (a text)
INSERT INTO old VALUES ('a')
> 1 changed
ALTER TABLE old ADD b text DEFAULT 'first'
CREATE TABLE copy (a text, b text DEFAULT 'first')
INSERT INTO copy SELECT * FROM old
> 1 changed
ALTER TABLE old ALTER b SET DEFAULT 'second'
ALTER TABLE copy ALTER b DROP DEFAULT
SELECT * FROM old, copy
> a text | b text | a text | b text
> a | first | a | first
-- LIKE.
CREATE TABLE bare (first int, LIKE t, last int)
INSERT INTO bare (p, id, ok, price) VALUES (5, '00000000-0000-4000-8000-000000000001', false, -1.005)
> 1 changed
SELECT * FROM bare
> first int4 | n int4 | mail varchar | price numeric | code varchar | p int8 | twice int8 | id uuid | ok bool | day date | fee numeric | f float8 | s text | last int4
> NULL | NULL | NULL | -1.01 | NULL | 5 | NULL | 00000000-0000-4000-8000-000000000001 | f | NULL | NULL | NULL | NULL | NULL
fails 23502: INSERT INTO bare DEFAULT VALUES
CREATE TABLE whole (LIKE t INCLUDING ALL EXCLUDING COMMENTS, last int)
INSERT INTO whole (n, mail, p) VALUES (4, 'A', 9) RETURNING twice, price
> twice int8 | price numeric
> 8 | 1.50
fails 23505: INSERT INTO whole (mail) VALUES ('a')
ALTER TABLE whole DROP CONSTRAINT t_price_check, DROP CONSTRAINT whole_pkey
fails 42P01: CREATE TABLE other (LIKE missing)
-- A dropped column takes its indexes and constraints with it.
ALTER TABLE t ADD CHECK (fee < price), ADD UNIQUE (day, n)
ALTER TABLE t DROP mail, DROP code, DROP p, DROP fee RESTRICT, DROP day, DROP IF EXISTS x CASCADE
fails 2BP01: ALTER TABLE t DROP id
fails 2BP01: ALTER TABLE t DROP n
ALTER TABLE t DROP id CASCADE, DROP n CASCADE
SELECT * FROM t ORDER BY price
> price numeric | ok bool | f float8 | s text
> 1.25 | t | 2 | 007
> 2.00 | t | 2 | 007
> 1234567.89 | t | 2 | long
INSERT INTO c VALUES (gen_random_uuid(), 1)
> 1 changed
