CREATE TABLE item (id INT PRIMARY KEY, name TEXT NOT NULL, qty INT CHECK (qty >= 0), code CHAR(3))
INSERT INTO item VALUES (1, 'nut', 5, 'a'), (2, 'bolt', NULL, 'bb'), (3, 'pin', 7, NULL)
> 3 changed
-- Variables and columns
fails 42702: DO $$ DECLARE id int := 1; BEGIN PERFORM 1 FROM item WHERE id = 1; END $$
fails 42702: DO $$ DECLARE n int; BEGIN PERFORM n FROM (SELECT qty AS n FROM item) s; END $$
fails 42702: DO $$ DECLARE id int; BEGIN INSERT INTO item VALUES (1, 'x') ON CONFLICT (id) DO NOTHING; END $$
CREATE FUNCTION named(id int, name text) RETURNS text LANGUAGE plpgsql AS $$ <<top>> DECLARE qty int := 1; n ALIAS FOR $2; BEGIN
  INSERT INTO item (id, name, qty) VALUES (id, n, qty);
  DECLARE qty int := top.qty + 1; BEGIN UPDATE item i SET qty = i.qty + top.qty WHERE i.id = named.id; END;
  SELECT i.name INTO name FROM item i ORDER BY name DESC; RETURN name; END $$
SELECT named(4, 'cap')
> named text
> pin
CREATE FUNCTION preferred(qty int) RETURNS bigint LANGUAGE plpgsql AS $$ #variable_conflict use_variable
  BEGIN RETURN sum(qty) FROM item; END $$
SELECT preferred(2)
> preferred int8
> 8
CREATE FUNCTION forms(ids int[], pattern text, c char) RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE one int := 1; j jsonb := '[1, 2]'; BEGIN
  RETURN QUERY SELECT name FROM item WHERE id = ANY (ids) AND name ILIKE pattern ORDER BY one, id DESC LIMIT one + 1 OFFSET one - 1;
  RETURN QUERY SELECT name FROM item WHERE code = c;
  RETURN QUERY WITH s AS (SELECT g FROM generate_series(one, 3) g) SELECT string_agg(g::text, pattern ORDER BY g) FROM s;
  RETURN QUERY SELECT value::text FROM jsonb_array_elements(j);
  RETURN QUERY SELECT l.n::text FROM item i, LATERAL (SELECT count(*) + one AS n FROM item k WHERE k.id < i.id AND k.id = ANY (ids)) l ORDER BY i.id;
  RETURN QUERY SELECT (id / (one + 1))::text FROM item GROUP BY id / (one + 1) ORDER BY 1;
  RETURN QUERY SELECT DISTINCT ON (id > one) name FROM item ORDER BY id > one, name;
  MERGE INTO item USING (SELECT one AS k) s ON id = s.k WHEN MATCHED THEN UPDATE SET qty = qty + one;
  RETURN QUERY UPDATE item SET qty = qty + one WHERE id = one RETURNING qty::text;
  RETURN NEXT format('%s %L', one, pattern); RETURN NEXT DATE '2026-01-01' + one * INTERVAL '1 day';
  END $$
SELECT * FROM forms('{1,3,4}', '%N%', 'a')
> forms text
> pin
> nut
> nut
> 1%N%2%N%3
> 1
> 2
> 1
> 2
> 2
> 3
> 0
> 1
> 2
> nut
> bolt
> 7
> 1 '%N%'
> 2026-01-02 00:00:00
-- Errors are raised only when they are reached
CREATE FUNCTION late(n int) RETURNS int LANGUAGE plpgsql AS $$ DECLARE r record; m int NOT NULL := 0; BEGIN
  IF n = 1 THEN PERFORM 1 FROM nowhere; ELSIF n = 2 THEN RETURN r.id; ELSIF n = 3 THEN SELECT 1;
  ELSIF n = 4 THEN SELECT * INTO r FROM item; RETURN r.other; ELSIF n = 5 THEN RETURN r.id;
  ELSIF n = 6 THEN m := NULL; ELSIF n = 7 THEN CASE n WHEN 1, 2 THEN NULL; END CASE; ELSIF n = 8 THEN NULL;
  ELSIF n = 9 THEN UPDATE item SET qty = qty RETURNING id INTO m; ELSIF n = 10 THEN ASSERT n < 0, 'no';
  ELSIF n = 11 THEN RAISE; ELSIF n = 12 THEN m := id FROM item; ELSIF n = 0 THEN RETURN 0;
  ELSIF unknown_name THEN NULL; END IF; END $$
SELECT late(0)
> late int4
> 0
fails 42P01: SELECT late(1)
fails 55000: SELECT late(2)
fails 42601: SELECT late(3)
fails 42703: SELECT late(4)
fails 55000: SELECT late(5)
fails 22004: SELECT late(6)
fails 20000: SELECT late(7)
fails 2F005: SELECT late(8)
fails P0003: SELECT late(9)
fails P0004: SELECT late(10)
fails 21000: SELECT late(12)
fails 42703: SELECT late(13)
-- Loops
CREATE FUNCTION loops(n int, step int, a text[]) RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE r record; s text; k int := 9; BEGIN
  <<rows>> FOR i IN REVERSE n .. 1 BY step LOOP DECLARE fresh int; BEGIN
    FOREACH s IN ARRAY a LOOP CONTINUE rows WHEN s IS NULL; fresh := coalesce(fresh, 0) + i; RETURN NEXT s || fresh; END LOOP;
  END; END LOOP; RETURN NEXT FOUND;
  FOR r IN SELECT id, name FROM item ORDER BY id LOOP EXIT WHEN r.id > n; RETURN NEXT r.name; END LOOP;
  FOR r IN SELECT count(*), max(qty) FROM item LOOP RETURN NEXT r.count + r.max; RETURN NEXT to_jsonb(r); END LOOP;
  FOR k, s IN SELECT id, name FROM item WHERE id < n ORDER BY id LOOP END LOOP; RETURN NEXT k;
  WHILE n > 0 LOOP n := n - 2; END LOOP; RETURN NEXT n; END $$
SELECT * FROM loops(3, 2, '{a,b,NULL,c}')
> loops text
> a3
> b6
> a1
> b2
> true
> nut
> bolt
> pin
> 11
> {"max": 7, "count": 4}
> 2
> -1
SELECT loops(0, 1, '{}')
> loops text
> false
> 11
> {"max": 7, "count": 4}
> NULL
> 0
fails 22023: SELECT loops(1, 0, '{}')
fails 22004: SELECT loops(NULL, 1, '{}')
fails 22004: SELECT loops(1, 1, NULL)
-- Handlers
CREATE FUNCTION guarded(k int, q int) RETURNS text LANGUAGE plpgsql AS $$ DECLARE steps text := ''; said text; BEGIN
  UPDATE item SET name = name || '!' WHERE id = 2;
  BEGIN
    UPDATE item SET name = name || '?' WHERE id = 2; steps := 'a';
    INSERT INTO item VALUES (k, 'new', 10 / q); RETURN 'stored';
  EXCEPTION WHEN unique_violation THEN RETURN steps || SQLSTATE;
    WHEN not_null_violation THEN RAISE;
    WHEN integrity_constraint_violation THEN RAISE 'bad: %', SQLERRM USING ERRCODE = 'data_exception', HINT = 'see ' || SQLERRM;
    WHEN OTHERS THEN GET STACKED DIAGNOSTICS steps = RETURNED_SQLSTATE, said = MESSAGE_TEXT; RAISE NOTICE '%', said; RETURN steps;
  END; END $$
SELECT guarded(1, 1)
> guarded text
> a23505
warns: SELECT guarded(7, 0)
> guarded text
> 22012
fails 22000: SELECT guarded(7, -1)
fails 23502: SELECT guarded(NULL, 1)
SELECT guarded(7, 1)
> guarded text
> stored
SELECT * FROM item ORDER BY id
> id int4 | name text | qty int4 | code bpchar
> 1 | nut | 7 | 'a  '
> 2 | bolt!!!? | NULL | 'bb '
> 3 | pin | 7 | NULL
> 4 | cap | 2 | NULL
> 7 | new | 10 | NULL
CREATE FUNCTION outside(s text) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN s; EXCEPTION WHEN OTHERS THEN RETURN -1; END $$
fails 22P02: SELECT outside('x')
fails AB123: DO $$ BEGIN RAISE SQLSTATE 'AB123'; END $$
fails 22012: DO $$ BEGIN RAISE division_by_zero USING MESSAGE = 'm'; END $$
-- What fails at creation
fails 42601: CREATE PROCEDURE bad() LANGUAGE plpgsql AS $$ BEGIN UPDATE item SET; END $$
fails 42601: CREATE PROCEDURE bad() LANGUAGE plpgsql AS $$ BEGIN nobody := 1; END $$
fails 22005: CREATE PROCEDURE bad() LANGUAGE plpgsql AS $$ DECLARE c CONSTANT int := 1; BEGIN c := 2; END $$
CREATE PROCEDURE pass_locked() LANGUAGE plpgsql AS $$ BEGIN PERFORM 1 FROM item FOR UPDATE SKIP LOCKED; END $$
CALL pass_locked()
DROP PROCEDURE pass_locked
refused 0AL01: CREATE PROCEDURE bad() LANGUAGE plpgsql AS $$ BEGIN PERFORM lockstep_lock('a', 1); END $$
refused 0AL01: CREATE PROCEDURE bad() LANGUAGE plpgsql AS $$ BEGIN PERFORM sqlite_version(); END $$
refused 0AL01: CREATE FUNCTION bad() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 1; EXCEPTION WHEN OTHERS THEN RETURN SQLERRM; END $$
refused 0AL01: CREATE FUNCTION bad() RETURNS void STABLE LANGUAGE sql AS 'DELETE FROM item'
-- No handler hides a refusal
refused 0AL01: DO $$ DECLARE r record; BEGIN IF true THEN SELECT 1.5 AS x INTO r; ELSE SELECT 1 AS x INTO r; END IF;
  PERFORM r.x; EXCEPTION WHEN OTHERS THEN NULL; END $$
refused 0AL01: DO $$ DECLARE a int[]; BEGIN a[3] := 1; EXCEPTION WHEN OTHERS THEN NULL; END $$
refused 0AL01: DO $$ BEGIN PERFORM width_of_nothing(1); EXCEPTION WHEN OTHERS THEN NULL; END $$
DO $$ BEGIN PERFORM width_of_nothing(1); EXCEPTION WHEN undefined_function THEN NULL; END $$
-- Idioms
CREATE TABLE visit (id SERIAL PRIMARY KEY, at TIMESTAMPTZ DEFAULT now(), price NUMERIC(8,2), tags TEXT[], doc JSONB, token UUID)
DO $$ DECLARE k int; t timestamptz := now(); u uuid := gen_random_uuid(); v visit; BEGIN
  INSERT INTO visit VALUES (DEFAULT, t, 10 / 3.0, ARRAY['a'], '{"n": 2}', u) RETURNING id INTO k;
  SELECT * INTO STRICT v FROM public.visit WHERE token = u AND at > t - INTERVAL '1 hour' FOR UPDATE;
  ASSERT v.at = t AND v.tags[k] = 'a' AND (v.doc->>'n')::int = 2 AND v.doc ? 'n' AND v.price * 3 = 9.99;
  k := v.doc->>'n'; v.tags[k] := 'b'; RAISE NOTICE '% %', v, v.doc;
  INSERT INTO visit (id) VALUES (v.id) ON CONFLICT (id) DO UPDATE SET tags = v.tags, price = visit.price / k; END $$
SELECT id, price, tags FROM visit
> id serial | price numeric | tags _text
> 1 | 1.67 | {a,b}
DO $$ DECLARE index int := 1; count int := 2; date date := '2026-01-31'; year int; value text := 'v'; key text := 'k'; "Mixed" int := 3; BEGIN
  year := extract(year FROM date) + index * count + "Mixed"; ASSERT year = 2031 AND key || value = 'kv'; END $$
DO $$ DECLARE x numeric := 7; y float8 := 7; i int; BEGIN
  ASSERT x / 2 = 3.5 AND y / 2 = 3.5; x := 2.5; y := x; i := x; ASSERT i = 3; i := y; ASSERT i = 2;
  x := 0.1; x := x + 0.2; ASSERT x = 0.3; ASSERT round(x, 2)::text = '0.30'; END $$
DO $$ DECLARE r record; s text; BEGIN SELECT NULL AS n, 'x' AS t, doc->'n' AS j, price * 2 AS p, EXISTS (SELECT 1) INTO r FROM visit;
  s := r.n; ASSERT s IS NULL AND r.t = 'x' AND r.j = '2' AND r.p::text = '3.34'; END $$
fails 42703: DO $$ DECLARE item record; n int; BEGIN SELECT 1 AS k INTO item; SELECT item.qty INTO STRICT n FROM item WHERE item.id = item.k; END $$
CREATE FUNCTION page(size int, skip int) RETURNS SETOF int LANGUAGE sql AS 'SELECT id FROM item ORDER BY id LIMIT size OFFSET skip'
SELECT page(2, 1)
> page int4
> 2
> 3
SELECT page(NULL, NULL)
> page int4
> 1
> 2
> 3
> 4
> 7
CREATE FUNCTION second_of(int[]) RETURNS int LANGUAGE sql AS 'SELECT $1[2]'
SELECT second_of(ARRAY[5, 6])
> second_of int4
> 6
fails 22001: DO $$ DECLARE a varchar(2)[]; BEGIN a := ARRAY['abc']; END $$
fails 22001: DO $$ DECLARE c char; BEGIN c := 'ab'; END $$
fails 22003: DO $$ DECLARE i int := 2147483647; BEGIN i := i + 1; END $$
fails 22003: DO $$ DECLARE i int := -2147483648; BEGIN i := -i; END $$
DO $$ DECLARE c char(3) := 'a'; t text; d date := TIMESTAMP '2026-01-02 03:04'; a text[] := ARRAY[]::text[]; b boolean := 'yes'; BEGIN
  t := c; ASSERT length(t) = 1 AND c = 'a  ' AND d = '2026-01-02' AND b; a := array_append(a, t); a := '{}'; END $$
DO $$ DECLARE n int; BEGIN n := count(*); ASSERT n = 1; IF count(*) > 1 FROM item THEN n := 0; END IF; ASSERT n = 0; END $$
fails 42601: DO $$ DECLARE n int; BEGIN n := 1, 2; END $$
