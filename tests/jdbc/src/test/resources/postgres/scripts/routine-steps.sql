-- Routines that do what a client may do. The leader runs them as the steps of a transaction.
CREATE TABLE hive (id int)
INSERT INTO hive VALUES (1)
> 1 changed
CREATE FUNCTION add_year() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  ALTER TABLE hive ADD COLUMN IF NOT EXISTS year int DEFAULT 2024;
  UPDATE hive SET year = year + 1; END $$
SELECT count(*) FROM add_year()
> count int8
> 1
SELECT id, year FROM hive
> id int4 | year int4
> 1 | 2025
-- A call is atomic.
CREATE PROCEDURE half(n int) LANGUAGE plpgsql AS $$ BEGIN
  CREATE TABLE half_done (id int); DELETE FROM hive; PERFORM 1 / n; END $$
fails 22012: CALL half(0)
fails 42P01: SELECT * FROM half_done
SELECT count(*) FROM hive
> count int8
> 1
-- DDL that depends on rows
CREATE TABLE crate (id int PRIMARY KEY, label text, price numeric(6,2), seen timestamptz, tags text[])
INSERT INTO crate VALUES (41, 'it''s', 1.50, '2024-03-01 10:00+00', '{a,b}'), (7, NULL, 2.25, NULL, NULL)
> 2 changed
DO $$ DECLARE first_free int; BEGIN
  SELECT coalesce(max(id), 0) + 1 INTO first_free FROM crate;
  EXECUTE 'CREATE SEQUENCE crate_numbers START WITH ' || first_free; END $$
SELECT nextval('crate_numbers')
> nextval int8
> 42
DO $$ DECLARE r record; n bigint; BEGIN
  FOR r IN SELECT id, price FROM crate ORDER BY id LOOP
    EXECUTE format('CREATE TABLE %I (n bigint, price numeric(6,2))', 'crate_' || r.id);
    n := nextval('crate_numbers');
    EXECUTE format('INSERT INTO %I VALUES ($1, $2)', 'crate_' || r.id) USING n, r.price * 2;
  END LOOP; END $$
SELECT * FROM crate_7 UNION ALL SELECT * FROM crate_41 ORDER BY 1
> n int8 | price numeric
> 43 | 4.50
> 44 | 3.00
-- EXECUTE with results
CREATE FUNCTION count_of(name text, OUT n bigint) LANGUAGE plpgsql AS $$ BEGIN
  EXECUTE format('SELECT count(*) FROM %I', name) INTO STRICT n; END $$
SELECT count_of('crate')
> count_of int8
> 2
SELECT count_of(?) AS rows
? text hive
> rows int8
> 1
SELECT count_of('crate') + 1 AS more, count_of(name => 'hive')
> more int8 | count_of int8
> 3 | 1
SELECT * FROM count_of('crate')
> n int8
> 2
SELECT count_of(t) FROM (VALUES ('crate'), ('hive')) AS v (t) ORDER BY t
> count_of int8
> 2
> 1
fails 42P01: SELECT count_of('nowhere')
CREATE FUNCTION size_of(t regclass) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE n bigint; BEGIN
  EXECUTE 'SELECT count(*) FROM ' || t INTO n; RETURN n; END $$
SELECT size_of('crate')
> size_of int8
> 2
CREATE FUNCTION crates(filter text, least_id int DEFAULT 0) RETURNS SETOF crate LANGUAGE plpgsql AS $$ BEGIN
  RETURN QUERY EXECUTE 'SELECT * FROM crate WHERE id > $1 AND ' || filter || ' ORDER BY id' USING least_id; END $$
SELECT * FROM crates('true')
> id int4 | label text | price numeric | seen timestamptz | tags _text
> 7 | NULL | 2.25 | NULL | NULL
> 41 | it's | 1.50 | 2024-03-01 10:00:00+00 | {a,b}
Berlin> id int4 | label text | price numeric | seen timestamptz | tags _text
Berlin> 7 | NULL | 2.25 | NULL | NULL
Berlin> 41 | it's | 1.50 | 2024-03-01 11:00:00+01 | {a,b}
Los Angeles> id int4 | label text | price numeric | seen timestamptz | tags _text
Los Angeles> 7 | NULL | 2.25 | NULL | NULL
Los Angeles> 41 | it's | 1.50 | 2024-03-01 02:00:00-08 | {a,b}
SELECT c.label FROM crates('price < 2', 5) c WHERE c.id > 0
> label text
> it's
SELECT id FROM crates('false')
> id int4
CREATE FUNCTION ids(name text) RETURNS TABLE (id int, twice int) LANGUAGE plpgsql AS $$ BEGIN
  FOR id IN EXECUTE format('SELECT id FROM %I ORDER BY 1', name) LOOP twice := id * 2; RETURN NEXT; END LOOP; END $$
SELECT * FROM ids('crate')
> id int4 | twice int4
> 7 | 14
> 41 | 82
CREATE PROCEDURE bump(name text, INOUT total int) LANGUAGE plpgsql AS $$ DECLARE n int; BEGIN
  EXECUTE format('UPDATE %I SET id = id + $1', name) USING 0;
  GET DIAGNOSTICS n = ROW_COUNT; total := total + n; END $$
CALL bump('crate', 10)
> total int4
> 12
CREATE TABLE note (n serial PRIMARY KEY, what text)
DO $$ DECLARE total int := 0; names text[] := '{}'; name text; BEGIN
  names[1] := 'crate'; names[2] := 'hive';
  FOREACH name IN ARRAY names LOOP CALL bump(name, total); END LOOP;
  IF count_of('hive') = 1 OR count_of('nowhere') = 1 THEN INSERT INTO note (what) VALUES ('total ' || total); END IF;
  INSERT INTO note (what) VALUES ('count ' || count_of('crate'));
  PERFORM count_of(table_name) FROM information_schema.tables WHERE table_name LIKE 'crate\_%';
  GET DIAGNOSTICS total = ROW_COUNT;
  CASE total WHEN 2 THEN INSERT INTO note (what) VALUES ('two'); END CASE; END $$
-- Handlers undo their block, and see errors about rows and about the schema.
CREATE FUNCTION attempt(statement text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO note (what) VALUES ('tried');
  EXECUTE statement; RETURN 'fine';
  EXCEPTION WHEN unique_violation THEN RETURN 'twice'; WHEN OTHERS THEN RETURN SQLSTATE; END $$
SELECT attempt('INSERT INTO crate (id) VALUES (7)')
> attempt text
> twice
SELECT attempt('CREATE TABLE crate (id int)')
> attempt text
> 42P07
SELECT attempt('DROP TABLE nowhere')
> attempt text
> 42P01
SELECT attempt('DO $x$ BEGIN RAISE ''no'' USING ERRCODE = ''P1234''; END $x$')
> attempt text
> P1234
SELECT attempt('CREATE TABLE a1 (id int); DROP TABLE a1')
> attempt text
> fine
fails 22004: DO $$ DECLARE t text; BEGIN SELECT label INTO t FROM crate WHERE id = 7; EXECUTE t; END $$
fails P0001: DO $$ BEGIN IF count_of('crate') > 0 THEN RAISE 'has % rows', count_of('crate'); END IF; END $$
SELECT what FROM note ORDER BY n
> what text
> total 3
> count 2
> two
> tried
-- A WITH that writes
CREATE TABLE choir (id serial PRIMARY KEY, name text)
CREATE TABLE singer (choir_id int REFERENCES choir, name text)
DO $$ BEGIN
  WITH founded AS (INSERT INTO choir (name) VALUES ('Larks') RETURNING id)
  INSERT INTO singer SELECT id, 'Ida' FROM founded; END $$
CREATE FUNCTION found_choir(name text, who text) RETURNS int LANGUAGE sql AS $$
  WITH founded AS (INSERT INTO choir (name) VALUES (name) RETURNING id, upper(name) AS name)
  INSERT INTO singer SELECT id, who || ' of ' || name FROM founded RETURNING choir_id $$
SELECT found_choir('Wrens', 'Bo')
> found_choir int4
> 2
SELECT c.name, s.name FROM choir c JOIN singer s ON s.choir_id = c.id ORDER BY c.id
> name text | name text
> Larks | Ida
> Wrens | Bo of WRENS
-- SET, LOCK and temporary tables
CREATE FUNCTION purge(below int) RETURNS int LANGUAGE plpgsql AS $$ DECLARE n int; BEGIN
  LOCK TABLE note IN EXCLUSIVE MODE;
  SET LOCAL lock_timeout = '5s';
  CREATE TEMP TABLE doomed ON COMMIT DROP AS SELECT note.n AS id FROM note WHERE note.n < below;
  DELETE FROM note WHERE note.n IN (SELECT id FROM doomed);
  GET DIAGNOSTICS n = ROW_COUNT; RETURN n; END $$
SELECT purge(3)
> purge int4
> 2
CREATE FUNCTION as_tenant(who text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN
  SET LOCAL TIME ZONE 'Asia/Tokyo';
  PERFORM set_config('app.tenant', who, true);
  RETURN current_setting('app.tenant') || ' ' || (SELECT to_char(max(seen), 'HH24') FROM crate); END $$
SELECT as_tenant('acme')
> as_tenant text
> acme 19
CREATE FUNCTION empty_singers() RETURNS void LANGUAGE sql AS 'TRUNCATE singer'
DO $$ BEGIN PERFORM empty_singers(); END $$
SELECT count(*) FROM singer
> count int8
> 0
-- Cursors
CREATE FUNCTION walk() RETURNS SETOF text LANGUAGE plpgsql AS $$
  DECLARE every CURSOR FOR SELECT id, label FROM crate ORDER BY id;
  above SCROLL CURSOR (least_id int) FOR SELECT id FROM crate WHERE id > least_id ORDER BY id;
  other refcursor; one record; n int; BEGIN
  OPEN every;
  LOOP FETCH every INTO one; EXIT WHEN NOT FOUND; RETURN NEXT one.id || ':' || coalesce(one.label, '-'); END LOOP;
  CLOSE every;
  FOR r IN above(10) LOOP RETURN NEXT 'above ' || r.id; END LOOP;
  OPEN above(least_id := 0); FETCH LAST FROM above INTO n; RETURN NEXT 'last ' || n;
  FETCH PRIOR FROM above INTO n; RETURN NEXT 'prior ' || n;
  MOVE FORWARD ALL IN above; GET DIAGNOSTICS n = ROW_COUNT; RETURN NEXT 'moved ' || n;
  OPEN other FOR EXECUTE 'SELECT $1 + 1' USING n; FETCH NEXT FROM other INTO n; RETURN NEXT 'other ' || n;
  END $$
SELECT * FROM walk()
> walk text
> 7:-
> 41:it's
> above 41
> last 41
> prior 7
> moved 1
> other 2
SELECT walk()
> walk text
> 7:-
> 41:it's
> above 41
> last 41
> prior 7
> moved 1
> other 2
fails 42P03: DO $$ DECLARE c CURSOR FOR SELECT 1; BEGIN OPEN c; OPEN c; END $$
fails 34000: DO $$ DECLARE c CURSOR FOR SELECT 1; BEGIN CLOSE c; END $$
refused 0AL01: DO $$ DECLARE c CURSOR FOR SELECT * FROM crate FOR UPDATE; BEGIN
  FOR r IN c LOOP DELETE FROM crate WHERE CURRENT OF c; END LOOP; END $$
-- A handler around DDL catches the error about rows that it names.
INSERT INTO hive VALUES (1)
> 1 changed
DO $$ BEGIN ALTER TABLE hive ADD UNIQUE (id); EXCEPTION WHEN unique_violation THEN DELETE FROM hive; END $$
SELECT size_of(oid) FROM pg_class WHERE relname = 'hive'
> size_of int8
> 0
-- A result is bounded, because the leader holds it in memory.
CREATE FUNCTION many(OUT n int) RETURNS SETOF int LANGUAGE plpgsql AS $$ BEGIN
  EXECUTE 'SELECT 1' INTO n; FOR i IN 1..200000 LOOP RETURN NEXT; END LOOP; END $$
refused 54000: SELECT count(*) FROM many()
