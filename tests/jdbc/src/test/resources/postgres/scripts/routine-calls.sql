CREATE TABLE account (id INT PRIMARY KEY, name VARCHAR(8) NOT NULL UNIQUE, balance NUMERIC(10,2), opened DATE)
INSERT INTO account VALUES (1, 'ann', 100, '2026-01-31'), (2, 'bob', 5.5, NULL), (3, 'cy', 0, '2025-12-01')
> 3 changed
CREATE PROCEDURE pay(who int, amount numeric, OUT rest numeric) LANGUAGE plpgsql AS $$ BEGIN
  UPDATE account SET balance = balance - amount WHERE id = who RETURNING balance INTO STRICT rest;
  IF rest < 0 THEN RAISE 'account % is overdrawn by %', who, -rest; END IF;
  END $$
CALL pay(1, 12.345, NULL)
> rest numeric
> 87.66
CALL public.pay(amount => 1, rest => NULL, who := 1 + 1)
> rest numeric
> 4.50
fails P0001: CALL pay(2, 100, NULL)
fails P0002: CALL pay(9, 1, NULL)
fails 42883: CALL pay(1, 1)
fails 42883: CALL pay(1.5, 1, NULL)
fails 42883: CALL pay(1, 1, nobody => 1)
fails 22P02: CALL pay('x', 1, NULL)
fails 42883: CALL missing(1)
fails 42809: SELECT pay(1, 1)
SELECT * FROM account ORDER BY id
> id int4 | name varchar | balance numeric | opened date
> 1 | ann | 87.66 | 2026-01-31
> 2 | bob | 4.50 | NULL
> 3 | cy | 0.00 | 2025-12-01
-- Defaults, STRICT, outputs
CREATE FUNCTION add(a int, b int DEFAULT 10, c int = 100) RETURNS int LANGUAGE sql STRICT AS 'SELECT coalesce(a, 0) + $2 + add.c'
SELECT add(1)
> add int4
> 111
SELECT add(1, c => 2) AS n
> n int4
> 13
SELECT * FROM add(1, 2, 3) AS r
> r int4
> 6
SELECT r FROM add(add(1), (SELECT max(id) FROM account)) r
> r int4
> 214
SELECT add(NULL)
> add int4
> NULL
fails 22003: SELECT add(2147483647)
fails 42809: CALL add(1)
CREATE FUNCTION split(n int, OUT half int, INOUT tag text, OUT odd boolean) LANGUAGE plpgsql AS $$
  BEGIN half := n / 2; odd := n % 2 = 1; tag := tag || $1; END $$
SELECT * FROM split(7, 'n')
> half int4 | tag text | odd bool
> 3 | n7 | t
SELECT s.odd, h FROM split(8, NULL) s (h)
> odd bool | h int4
> f | 4
refused 0AL01: SELECT split(7, 'n')
CREATE PROCEDURE swap(INOUT a int, INOUT b int) LANGUAGE sql AS 'SELECT b, a'
CREATE FUNCTION nested() RETURNS text LANGUAGE plpgsql AS $$
  DECLARE x int := 1; y int := 2; r record; left_over numeric(6,1); BEGIN
  CALL swap(x, y); CALL pay(1, 0.01, rest => left_over); r := split(y, 't');
  RETURN concat_ws(' ', x, y, left_over, r.tag, r.odd); END $$
SELECT nested()
> nested text
> 2 1 87.7 t1 t
-- Recursion, and calls that must not run
CREATE FUNCTION fact(n int) RETURNS bigint LANGUAGE plpgsql AS $$
  BEGIN RETURN CASE WHEN n <= 1 THEN 1 ELSE n * fact(n - 1) END; END $$
SELECT fact(20)
> fact int8
> 2432902008176640000
SELECT fact(3) + 1, fact(4)
> ?column? int8 | fact int8
> 7 | 24
fails 22003: SELECT fact(21)
refused 54001: SELECT fact(100)
CREATE TABLE note (id SERIAL PRIMARY KEY, n INT)
CREATE FUNCTION noted(v int) RETURNS int LANGUAGE sql AS 'INSERT INTO note (n) VALUES (v) RETURNING n'
DO $$ DECLARE x int := 1; BEGIN
  IF x = 2 AND noted(1) > 0 OR noted(2) = 2 OR noted(3) = 3 THEN x := coalesce(NULL, noted(NULL), noted(4), noted(5)); END IF;
  x := CASE x WHEN 3 THEN noted(6) WHEN noted(4) THEN noted(7) ELSE noted(8) END;
  PERFORM noted(x + 2); END $$
SELECT * FROM note ORDER BY id
> id serial | n int4
> 1 | 2
> 2 | NULL
> 3 | 4
> 4 | 4
> 5 | 7
> 6 | 9
refused 0AL01: DO $$ BEGIN PERFORM noted(1) + (SELECT count(*) FROM note); END $$
CREATE FUNCTION nothing() RETURNS void LANGUAGE plpgsql AS 'BEGIN END'
SELECT nothing()
> nothing void
> ''
CREATE FUNCTION wipe() RETURNS void LANGUAGE sql AS 'DELETE FROM note WHERE n = 2; DELETE FROM note'
SELECT wipe()
> wipe void
> NULL
SELECT count(*) FROM note
> count int8
> 0
-- Sets and rows
CREATE FUNCTION rich(least_balance numeric) RETURNS SETOF account LANGUAGE sql AS
  'SELECT * FROM account WHERE balance >= least_balance ORDER BY id'
SELECT * FROM rich(1)
> id int4 | name varchar | balance numeric | opened date
> 1 | ann | 87.65 | 2026-01-31
> 2 | bob | 4.50 | NULL
SELECT name, id FROM rich(0)
> name varchar | id int4
> ann | 1
> bob | 2
> cy | 3
CREATE FUNCTION by_id(id int) RETURNS account LANGUAGE sql AS 'SELECT * FROM account WHERE id = by_id.id'
SELECT * FROM by_id(2)
> id int4 | name varchar | balance numeric | opened date
> 2 | bob | 4.50 | NULL
SELECT * FROM by_id(9)
> id int4 | name varchar | balance numeric | opened date
> NULL | NULL | NULL | NULL
CREATE FUNCTION listed(top int) RETURNS TABLE (k int, label text) LANGUAGE plpgsql AS $$
  DECLARE a account; BEGIN
  RETURN QUERY SELECT id, name::text FROM account ORDER BY id LIMIT top;
  GET DIAGNOSTICS k = ROW_COUNT; label := FOUND; RETURN NEXT;
  FOR a IN SELECT * FROM rich(1) LOOP k := -a.id; label := a.opened + 1; RETURN NEXT; END LOOP;
  IF top > 0 THEN RETURN QUERY SELECT * FROM listed(top - 1); END IF;
  END $$
SELECT * FROM listed(2)
> k int4 | label text
> 1 | ann
> 2 | bob
> 2 | true
> -1 | 2026-02-01
> -2 | NULL
> 1 | ann
> 1 | true
> -1 | 2026-02-01
> -2 | NULL
> 0 | false
> -1 | 2026-02-01
> -2 | NULL
CREATE FUNCTION copied(source int) RETURNS account LANGUAGE plpgsql AS $$
  DECLARE a account%ROWTYPE; b account%ROWTYPE; n account.name%TYPE; m n%TYPE; BEGIN
  a := by_id(source); IF a IS NULL THEN RETURN NULL; END IF;
  b := a; b.id := b.id + 10; m := a.name || 'copy'; b.name := m;
  ASSERT a IS DISTINCT FROM b; INSERT INTO account VALUES (b.*); RETURN b; END $$
SELECT * FROM copied(1)
> id int4 | name varchar | balance numeric | opened date
> 11 | anncopy | 87.65 | 2026-01-31
SELECT * FROM copied(9)
> id int4 | name varchar | balance numeric | opened date
> NULL | NULL | NULL | NULL
fails 22001: SELECT * FROM copied(11)
fails P0003: DO $$ DECLARE r record; BEGIN SELECT * INTO STRICT r FROM rich(0); END $$
fails P0002: DO $$ DECLARE r record; BEGIN SELECT * INTO STRICT r FROM rich(1000); END $$
-- Types
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE DOMAIN positive AS int CHECK (VALUE > 0)
CREATE FUNCTION typed(INOUT m mood, INOUT p positive, INOUT j jsonb, INOUT a int[], INOUT u uuid, INOUT t timestamp, INOUT b bytea, INOUT f float8)
  LANGUAGE plpgsql AS $$ BEGIN
  IF m < 'fine' THEN m := 'fine'; END IF; p := p - 1; j := j || jsonb_build_object('k', j->>'a');
  a[2] := a[1] + 1; a := a || 7; a[1] := 0; t := t + INTERVAL '1 day'; b := b || b; f := f / 2; END $$
SELECT * FROM typed('sad', 2, '{"a": 1}', ARRAY[4], 'A0EEBC999C0B4EF8BB6D6BB9BD380A11', '2026-01-31 10:00', '\x01', 3)
> m mood | p int4 | j jsonb | a _int4 | u uuid | t timestamp | b bytea | f float8
> fine | 1 | {"a": 1, "k": "1"} | {0,5,7} | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | 2026-02-01 10:00:00 | \\x0101 | 1.5
fails 23514: SELECT * FROM typed('sad', 1, NULL, NULL, NULL, NULL, NULL, NULL)
fails 22P02: SELECT * FROM typed('glad', 2, NULL, NULL, NULL, NULL, NULL, NULL)
CREATE SEQUENCE ticket
CREATE FUNCTION tickets() RETURNS text LANGUAGE plpgsql AS $$ DECLARE a bigint; b int; BEGIN
  BEGIN a := nextval('ticket'); RAISE 'no'; EXCEPTION WHEN OTHERS THEN NULL; END;
  SELECT nextval('ticket') INTO b; RETURN a || '-' || b || '-' || nextval('ticket') || '-' || currval('ticket'); END $$
SELECT tickets()
> tickets text
> 1-2-3-3
DO $$ BEGIN PERFORM setval('ticket', max(id)) FROM account; PERFORM setval('ticket', nextval('ticket') + 5); END $$
SELECT tickets()
> tickets text
> 18-19-20-20
-- A call sees the definitions before it in the same request
CREATE FUNCTION tenfold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.n := NEW.n * 10; RETURN NEW; END $$;
  SELECT noted(1); CREATE TRIGGER tenfold BEFORE INSERT ON note FOR EACH ROW EXECUTE FUNCTION tenfold(); SELECT noted(2)
SELECT n FROM note ORDER BY id
> n int4
> 1
> 20
