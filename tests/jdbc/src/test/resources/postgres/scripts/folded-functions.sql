-- Functions inside queries, writes and views.
CREATE TABLE item (id serial PRIMARY KEY, name text, price numeric(8,2), kind int, code text)
INSERT INTO item (name, price, kind) VALUES ('pen', 1.50, 1), ('ink', 12.25, 1), (NULL, NULL, 2)
> 3 changed
CREATE FUNCTION plus(a int, b int DEFAULT 10) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT a + $2'
SELECT plus(id), plus(id, plus(kind, 1)) * 2, plus(b => 1, a => id) FROM item ORDER BY plus(-id)
> plus int4 | ?column? int4 | plus int4
> 13 | 12 | 4
> 12 | 8 | 3
> 11 | 6 | 2
SELECT plus(kind), plus(count(*)::int, max(id)) FROM item GROUP BY plus(kind) ORDER BY 1
> plus int4 | plus int4
> 11 | 4
> 12 | 4
SELECT plus((row_number() OVER w)::int) FROM item WINDOW w AS (ORDER BY id)
> plus int4
> 11
> 12
> 13
SELECT s.plus FROM (SELECT plus(id) FROM item) s ORDER BY 1
> plus int4
> 11
> 12
> 13
fails 22003: SELECT plus(id, 2147483647) FROM item
fails 42883: SELECT plus(1, 2, 3) FROM item
CREATE FUNCTION gross(net numeric) RETURNS numeric RETURN round(net * 1.19, 2)
SELECT gross(price), gross(price) || ' EUR' FROM item ORDER BY id
> gross numeric | ?column? text
> 1.79 | 1.79 EUR
> 14.58 | 14.58 EUR
> NULL | NULL
CREATE FUNCTION shout(s text) RETURNS text STRICT LANGUAGE sql AS $$SELECT concat(upper(s), '!')$$
SELECT shout(name) FROM item ORDER BY id
> shout text
> PEN!
> INK!
> NULL

-- An argument keeps its meaning inside a body that has the same names.
CREATE FUNCTION name_of(int) RETURNS text LANGUAGE sql AS 'SELECT name FROM item WHERE id = $1'
SELECT name_of(id - 1), name_of(item.id + 1), name_of(plus(id, 0)) FROM item ORDER BY id
> name_of text | name_of text | name_of text
> NULL | ink | pen
> pen | NULL | ink
> ink | NULL | NULL
SELECT name_of(i.id - 1), name_of(2) FROM item i ORDER BY id
> name_of text | name_of text
> NULL | ink
> pen | ink
> ink | ink
SELECT name_of(kind), count(*) FROM item GROUP BY name_of(kind) ORDER BY 1
> name_of text | count int8
> ink | 1
> pen | 2
SELECT name_of(kind), count(*) FROM item GROUP BY kind ORDER BY 1
> name_of text | count int8
> ink | 1
> pen | 2
refused 0AL01: SELECT name_of(count(*)::int) FROM item
refused 0AL01: SELECT name_of((row_number() OVER w)::int) FROM item WINDOW w AS (ORDER BY id)
refused 0AL01: WITH item AS (SELECT 1 AS id, 'x' AS name) SELECT name_of(id) FROM item
CREATE FUNCTION typo() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN kind; END'
fails 42703: SELECT typo() FROM item

-- Branches, variables and errors.
CREATE FUNCTION describe(wanted int) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE r item%ROWTYPE; s record; short varchar(3); n int := 0;
  BEGIN
    SELECT * INTO r FROM item WHERE id = wanted;
    IF NOT FOUND THEN RETURN 'none'; ELSIF r.price > 10 THEN n := n + 1; END IF;
    SELECT count(*) AS peers, max(price) AS top INTO s FROM item WHERE kind = r.kind;
    CASE r.kind WHEN 1, 5 THEN short := r.name; ELSE short := '?'; END CASE;
    RETURN concat(short, n, '/', s.peers, '/', s.top);
  END $$
SELECT describe(g) FROM generate_series(0, 3) g
> describe text
> none
> pen0/2/12.25
> ink1/2/12.25
> ?0/1/
CREATE FUNCTION risky(n int) RETURNS int LANGUAGE plpgsql AS $$
  DECLARE unused int; short varchar(2);
  BEGIN
    ASSERT n > 0;
    CASE n
    WHEN 1 THEN RAISE 'bad % % % %', n, 1.0 / 3, n > 0, ARRAY[n] USING HINT = 'none';
    WHEN 2 THEN RAISE unique_violation;
    WHEN 3 THEN unused := 1 / (n - 3);
    WHEN 4 THEN short := n || 'abc';
    WHEN 5 THEN SELECT id INTO STRICT unused FROM item;
    WHEN 6 THEN SELECT id INTO STRICT unused FROM item WHERE id = n;
    WHEN 7 THEN NULL;
    WHEN 8 THEN RETURN 8;
    END CASE;
  END $$
fails P0004: SELECT 1 + risky(0)
fails P0001: SELECT 1 + risky(1)
fails 23505: SELECT 1 + risky(2)
fails 22012: SELECT 1 + risky(3)
fails 22001: SELECT 1 + risky(4)
fails P0003: SELECT 1 + risky(5)
fails P0002: SELECT 1 + risky(6)
fails 2F005: SELECT 1 + risky(7)
fails 20000: SELECT 1 + risky(9)
SELECT CASE WHEN id > 5 THEN risky(1) ELSE risky(8) END FROM item
> risky int4
> 8
> 8
> 8
SELECT risky(1) FROM item WHERE id < 0
> risky int4

-- A volatile value is drawn once for each call.
CREATE FUNCTION token() RETURNS text LANGUAGE plpgsql AS $$
  DECLARE u uuid := gen_random_uuid(); BEGIN RETURN u || '/' || u; END $$
CREATE FUNCTION nested_token() RETURNS text LANGUAGE sql AS 'SELECT token()'
CREATE FUNCTION pick() RETURNS int LANGUAGE sql AS 'SELECT id FROM item ORDER BY random()'
CREATE FUNCTION zero(x float8) RETURNS float8 LANGUAGE sql AS 'SELECT x - x'
SELECT count(DISTINCT t), bool_and(left(t, 36) = right(t, 36)) FROM (SELECT token() t FROM item) s
> count int8 | bool_and bool
> 3 | t
SELECT count(DISTINCT nested_token()), count(DISTINCT pick()), max(abs(zero(random())))
  FROM generate_series(1, 200) g
> count int8 | count int8 | max float8
> 200 | 3 | 0
UPDATE item SET code = token()
> 3 changed
SELECT count(DISTINCT code) FROM item
> count int8
> 3

-- Writes.
UPDATE item SET code = name_of(kind) RETURNING shout(code)
> shout text
> PEN!
> PEN!
> INK!
refused 0AL01: UPDATE item SET name = name_of(id - 1)
UPDATE item SET name = name_of(1) || '3' WHERE id = 3
> 1 changed
ALTER FUNCTION name_of STABLE
UPDATE item SET name = coalesce(name_of(id - 1), 'top')
> 3 changed
INSERT INTO item (name, kind) VALUES (name_of(1), plus(1)), (name_of(4), plus(2))
> 2 changed
DELETE FROM item WHERE kind = plus(1)
> 1 changed
SELECT id, name, kind, code FROM item ORDER BY id
> id serial | name text | kind int4 | code text
> 1 | top | 1 | pen
> 2 | pen | 1 | pen
> 3 | ink | 2 | ink
> 5 | NULL | 12 | NULL
CREATE SEQUENCE ticket
CREATE FUNCTION next_code() RETURNS text LANGUAGE plpgsql AS $$
  DECLARE n bigint := nextval('ticket'); BEGIN RETURN n || '-' || n; END $$
UPDATE item SET code = next_code()
> 4 changed
SELECT code FROM item ORDER BY code
> code text
> 1-1
> 2-2
> 3-3
> 4-4

-- Sets.
CREATE FUNCTION of_kind(k int) RETURNS SETOF item LANGUAGE sql STABLE
  AS 'SELECT * FROM item WHERE kind = k ORDER BY id DESC'
SELECT id, price FROM of_kind(1) WHERE id > 0
> id int4 | price numeric
> 2 | 12.25
> 1 | 1.50
SELECT i.id, o.id FROM item i, of_kind(i.kind) o ORDER BY 1, 2
> id serial | id int4
> 1 | 1
> 1 | 2
> 2 | 1
> 2 | 2
> 3 | 3
> 5 | 5
SELECT i.id, o.id FROM item i LEFT JOIN LATERAL of_kind(i.id) o ON true ORDER BY 1, 2
> id serial | id int4
> 1 | 1
> 1 | 2
> 2 | 3
> 3 | NULL
> 5 | NULL
CREATE FUNCTION totals(low int) RETURNS TABLE (k int, total numeric) LANGUAGE plpgsql AS $$
  BEGIN
    IF low < 0 THEN RAISE 'negative'; END IF;
    RETURN QUERY SELECT kind, sum(price) FROM item WHERE kind >= low GROUP BY kind;
    IF NOT FOUND THEN k := -1; RETURN NEXT; END IF;
  END $$
SELECT k, total FROM totals(1) ORDER BY k
> k int4 | total numeric
> 1 | 13.75
> 2 | NULL
> 12 | NULL
SELECT t.a FROM totals(99) AS t (a, b) WHERE a < 0
> a int4
> -1
fails P0001: SELECT count(*) FROM totals(-1) WHERE k = 5
CREATE FUNCTION evens(top int) RETURNS SETOF int LANGUAGE sql AS 'SELECT generate_series(0, top, 2)'
SELECT e, name FROM evens(4) e LEFT JOIN item ON id = e ORDER BY e
> e int4 | name text
> 0 | NULL
> 2 | pen
> 4 | NULL
CREATE FUNCTION halves(n int, OUT low int, OUT high int) LANGUAGE plpgsql
  AS 'BEGIN low := n / 2; high := n - low; END'
SELECT high - low FROM halves(5)
> ?column? int4
> 1
refused 0AL01: SELECT evens(id) FROM item

-- Views follow their functions.
CREATE FUNCTION label(n int) RETURNS text LANGUAGE sql AS 'SELECT shout(name_of(n))'
CREATE VIEW labels AS SELECT id, label(id), gross(price), describe(1), risky(8) FROM item
CREATE VIEW first_label AS SELECT label FROM labels WHERE id = 1
SELECT * FROM labels ORDER BY id
> id int4 | label text | gross numeric | describe text | risky int4
> 1 | TOP! | 1.79 | top0/2/12.25 | 8
> 2 | PEN! | 14.58 | top0/2/12.25 | 8
> 3 | INK! | NULL | top0/2/12.25 | 8
> 5 | NULL | NULL | top0/2/12.25 | 8
CREATE OR REPLACE FUNCTION shout(s text) RETURNS text LANGUAGE sql AS $$SELECT s || '?'$$
SELECT * FROM first_label
> label text
> top?
ALTER TABLE item ADD COLUMN extra int
ALTER TABLE item RENAME COLUMN code TO sku
SELECT * FROM labels ORDER BY id
> id int4 | label text | gross numeric | describe text | risky int4
> 1 | top? | 1.79 | top0/2/12.25 | 8
> 2 | pen? | 14.58 | top0/2/12.25 | 8
> 3 | ink? | NULL | top0/2/12.25 | 8
> 5 | NULL | NULL | top0/2/12.25 | 8
fails 2BP01: DROP FUNCTION label
DROP FUNCTION label CASCADE
fails 42P01: SELECT * FROM first_label

-- What cannot be folded.
CREATE FUNCTION looping(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN LOOP RETURN n; END LOOP; END'
refused 0AL01: SELECT looping(id) FROM item
CREATE FUNCTION endless(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN endless(n); END'
refused 0AL01: SELECT endless(id) FROM item
CREATE FUNCTION writing() RETURNS int LANGUAGE sql AS 'DELETE FROM item RETURNING id'
refused 0AL01: SELECT writing() FROM item

-- Other sources and types.
WITH c AS (SELECT * FROM item) SELECT count(DISTINCT token()) FROM c
> count int8
> 4
SELECT count(DISTINCT token()) FROM evens(6)
> count int8
> 4
SELECT count(DISTINCT token()) FROM (VALUES (1), (1)) v
> count int8
> 2
SELECT count(DISTINCT token()) FROM (SELECT 1 AS one FROM item) s
> count int8
> 4
SELECT count(DISTINCT token()) FROM item a JOIN item b ON a.id = 1
> count int8
> 4
CREATE FUNCTION prices(k int) RETURNS TABLE (p numeric) SECURITY DEFINER LANGUAGE sql
  AS 'SELECT price FROM item WHERE id = k'
SELECT p || ' EUR' FROM prices(1) WHERE p > 0
> ?column? text
> 1.50 EUR
CREATE FUNCTION parts(a int[], j jsonb) RETURNS text LANGUAGE sql
  AS $$ SELECT a[1] || (j->>'k') || (SELECT sum(x) FROM unnest(a) x) || (2 = ANY (a)) $$
SELECT parts(ARRAY[id, 2], '{"k":"v"}') FROM item ORDER BY id
> parts text
> 1v3true
> 2v4true
> 3v5true
> 5v7true

-- An assignment fails even if its value is never used.
CREATE FUNCTION wasted(a int) RETURNS int LANGUAGE plpgsql
  AS 'BEGIN a := a / (SELECT count(*) FROM item WHERE id < 0); RETURN 1; END'
fails 22012: SELECT wasted(id) FROM item

-- An aggregate without a column stays in its body's query.
CREATE FUNCTION letters(int) RETURNS text LANGUAGE sql
  AS 'SELECT string_agg(chr(97 + floor(random() * 26)::int), '''') FROM generate_series(1, $1)'
SELECT count(DISTINCT s), min(length(s)) FROM (SELECT letters(20) AS s FROM item) q
> count int8 | min int4
> 4 | 20
SELECT count(DISTINCT s), min(length(s)) FROM (SELECT letters(20) AS s FROM generate_series(1, 5)) q
> count int8 | min int4
> 5 | 20
CREATE FUNCTION thrice(n int) RETURNS bigint LANGUAGE sql
  AS 'SELECT sum(n) FROM generate_series(1, 3) g'
SELECT thrice(id) FROM item ORDER BY id
> thrice int8
> 3
> 6
> 9
> 15
CREATE TABLE voucher (n int, code text DEFAULT letters(20))
INSERT INTO voucher (n) SELECT id FROM item
> 4 changed
UPDATE voucher SET code = letters(21) WHERE n > 1
> 3 changed
SELECT count(DISTINCT code), sum(length(code)) FROM voucher
> count int8 | sum int8
> 4 | 83

-- A volatile body runs for each row of a set function in the select list.
SELECT count(DISTINCT s) FROM (SELECT letters(20) AS s, generate_series(1, 5)) q
> count int8
> 5
SELECT count(DISTINCT letters) FROM (SELECT unnest(ARRAY[1, 2]), letters(20) WHERE true) q
> count int8
> 2
INSERT INTO voucher (n) SELECT generate_series(10, 19)
> 10 changed
SELECT count(DISTINCT code) FROM voucher
> count int8
> 14

-- And for each row that MERGE inserts.
MERGE INTO voucher v USING (VALUES (31), (32)) q (n) ON v.n = q.n WHEN NOT MATCHED THEN INSERT (n) VALUES (q.n)
> 2 changed
MERGE INTO voucher v USING item ON v.n = item.id + 40 WHEN MATCHED THEN UPDATE SET code = letters(20)
  WHEN NOT MATCHED THEN INSERT VALUES (item.id + 40, letters(20))
> 4 changed
SELECT count(DISTINCT code) FROM voucher WHERE n > 30
> count int8
> 6
