-- DO blocks with DDL. A block that stands twice finds its work done the second time.
CREATE TABLE person (id bigserial PRIMARY KEY, name text, boss bigint)
INSERT INTO person (name) VALUES ('Ann'), ('Bob')
> 2 changed
CREATE TABLE note (n serial PRIMARY KEY, what text)
DO $$ BEGIN
  IF NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_name = 'person' AND column_name = 'nick') THEN
    ALTER TABLE public.person ADD COLUMN nick text;
    UPDATE person SET nick = lower(name) || coalesce(nick, '');
    ALTER TABLE person ALTER nick SET NOT NULL;
  END IF; END $$
DO $$ BEGIN
  IF NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_name = 'person' AND column_name = 'nick') THEN
    ALTER TABLE public.person ADD COLUMN nick text;
    UPDATE person SET nick = lower(name) || coalesce(nick, '');
    ALTER TABLE person ALTER nick SET NOT NULL;
  END IF; END $$
DO $$ BEGIN CREATE TYPE "public"."mood" AS ENUM ('sad'); EXCEPTION WHEN duplicate_object THEN NULL; END $$
DO $$ BEGIN CREATE TYPE "public"."mood" AS ENUM ('sad'); EXCEPTION WHEN duplicate_object THEN NULL; END $$
DO $$ BEGIN ALTER TABLE person ADD CONSTRAINT has_boss FOREIGN KEY (boss) REFERENCES person;
  EXCEPTION WHEN duplicate_object THEN RAISE NOTICE '%, skipping', SQLERRM USING ERRCODE = SQLSTATE; END $$
DO $$ BEGIN ALTER TABLE person ADD CONSTRAINT has_boss FOREIGN KEY (boss) REFERENCES person;
  EXCEPTION WHEN duplicate_object THEN RAISE NOTICE '%, skipping', SQLERRM USING ERRCODE = SQLSTATE; END $$
DO $$ DECLARE n int; BEGIN
  SELECT count(*) INTO n FROM pg_class WHERE relname = 'by_name';
  IF n > 0 THEN INSERT INTO note (what) VALUES ('found ' || n); RETURN; END IF;
  CREATE UNIQUE INDEX by_name ON person (name);
  PERFORM 1 FROM pg_constraint WHERE conname = 'by_name';
  INSERT INTO note (what) VALUES ('a constraint: ' || FOUND);
  INSERT INTO note (what) SELECT data_type FROM information_schema.columns WHERE table_name = 'person' AND column_name = 'id';
  END $$
DO $$ DECLARE n int; BEGIN
  SELECT count(*) INTO n FROM pg_class WHERE relname = 'by_name';
  IF n > 0 THEN INSERT INTO note (what) VALUES ('found ' || n); RETURN; END IF;
  CREATE UNIQUE INDEX by_name ON person (name);
  PERFORM 1 FROM pg_constraint WHERE conname = 'by_name';
  INSERT INTO note (what) VALUES ('a constraint: ' || FOUND);
  INSERT INTO note (what) SELECT data_type FROM information_schema.columns WHERE table_name = 'person' AND column_name = 'id';
  END $$
SELECT * FROM person ORDER BY id
> id bigserial | name text | boss int8 | nick text
> 1 | Ann | NULL | ann
> 2 | Bob | NULL | bob
DELETE FROM note RETURNING what
> what text
> a constraint: false
> bigint
> found 1
-- The errors that migrations catch.
CREATE FUNCTION nothing_more() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'
DO $$ DECLARE s text; BEGIN FOREACH s IN ARRAY ARRAY[
    'CREATE TABLE t (a int, b int, c int)', 'CREATE INDEX i ON t (a)', 'CREATE VIEW v AS SELECT 1 AS one',
    'CREATE SEQUENCE q', 'CREATE DOMAIN d AS int', 'ALTER TYPE mood ADD VALUE ''fine''', 'ALTER TABLE t ADD e int',
    'ALTER TABLE t ADD CONSTRAINT u UNIQUE (b)', 'ALTER TABLE t ADD CONSTRAINT k CHECK (a > 0)',
    'ALTER TABLE t ADD PRIMARY KEY (a)', 'ALTER TABLE t RENAME c TO f', 'ALTER TABLE t RENAME f TO a',
    'CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION nothing_more()',
    'CREATE FUNCTION h() RETURNS int LANGUAGE sql RETURN 1', 'DROP FUNCTION h', 'DROP TRIGGER g ON t',
    'ALTER TABLE t RENAME CONSTRAINT k TO l', 'ALTER TABLE t DROP CONSTRAINT l', 'ALTER TABLE t DROP e',
    'ALTER TABLE t ALTER e SET NOT NULL', 'ALTER TABLE t ALTER e TYPE text', 'UPDATE t SET e = 1',
    'ALTER INDEX i RENAME TO j', 'DROP INDEX j', 'DROP VIEW v', 'DROP SEQUENCE q', 'DROP DOMAIN d',
    'ALTER TABLE t RENAME TO person', 'ALTER TABLE t RENAME TO w', 'DROP TABLE w'] LOOP
  FOR round IN 1..2 LOOP
    BEGIN EXECUTE s; EXCEPTION WHEN OTHERS THEN INSERT INTO note (what) VALUES (s || round || ' ' || SQLSTATE); END;
  END LOOP; END LOOP; END $$
DELETE FROM note RETURNING what
> what text
> CREATE TABLE t (a int, b int, c int)2 42P07
> CREATE INDEX i ON t (a)2 42P07
> CREATE VIEW v AS SELECT 1 AS one2 42P07
> CREATE SEQUENCE q2 42P07
> CREATE DOMAIN d AS int2 42710
> ALTER TYPE mood ADD VALUE 'fine'2 42710
> ALTER TABLE t ADD e int2 42701
> ALTER TABLE t ADD CONSTRAINT u UNIQUE (b)2 42P07
> ALTER TABLE t ADD CONSTRAINT k CHECK (a > 0)2 42710
> ALTER TABLE t ADD PRIMARY KEY (a)2 42P16
> ALTER TABLE t RENAME c TO f2 42703
> ALTER TABLE t RENAME f TO a1 42701
> ALTER TABLE t RENAME f TO a2 42701
> CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION nothing_more()2 42710
> CREATE FUNCTION h() RETURNS int LANGUAGE sql RETURN 12 42723
> DROP FUNCTION h2 42883
> DROP TRIGGER g ON t2 42704
> ALTER TABLE t RENAME CONSTRAINT k TO l2 42704
> ALTER TABLE t DROP CONSTRAINT l2 42704
> ALTER TABLE t DROP e2 42703
> ALTER TABLE t ALTER e SET NOT NULL1 42703
> ALTER TABLE t ALTER e SET NOT NULL2 42703
> ALTER TABLE t ALTER e TYPE text1 42703
> ALTER TABLE t ALTER e TYPE text2 42703
> UPDATE t SET e = 11 42703
> UPDATE t SET e = 12 42703
> ALTER INDEX i RENAME TO j2 42P01
> DROP INDEX j2 42704
> DROP VIEW v2 42P01
> DROP SEQUENCE q2 42P01
> DROP DOMAIN d2 42704
> ALTER TABLE t RENAME TO person1 42P07
> ALTER TABLE t RENAME TO person2 42P07
> ALTER TABLE t RENAME TO w2 42P01
> DROP TABLE w2 42P01
-- A handler undoes its whole block, but no variable.
DO $$ DECLARE step int := 1; BEGIN
  CREATE TABLE kept (a int); INSERT INTO kept VALUES (step);
  BEGIN
    CREATE TABLE undone (a int); INSERT INTO kept VALUES (9); step := 2; ALTER TABLE kept ADD a int;
  EXCEPTION WHEN duplicate_table THEN step := 7; WHEN duplicate_column THEN CREATE TABLE undone (b text);
  END;
  INSERT INTO kept VALUES (step); INSERT INTO undone (b) VALUES ('b'); END $$
SELECT * FROM kept, undone ORDER BY a
> a int4 | b text
> 1 | b
> 2 | b
fails 42701: DO $$ BEGIN ALTER TABLE kept ADD a int; EXCEPTION WHEN duplicate_table THEN NULL; END $$
fails 42701: DO $$ BEGIN ALTER TABLE kept ADD a int; EXCEPTION WHEN OTHERS THEN RAISE; END $$
refused 0AL01: DO $$ BEGIN CREATE POLICY p ON kept USING (true); EXCEPTION WHEN OTHERS THEN NULL; END $$
-- Checks of the data.
fails P0001: DO $$ DECLARE n int; BEGIN SELECT count(*) INTO n FROM kept;
  IF n > 0 THEN RAISE '% rows are left', n; END IF; DROP TABLE kept; END $$
fails P0001: DO $$ BEGIN IF NOT EXISTS (SELECT FROM kept) THEN DROP TABLE kept; ELSE RAISE 'not empty'; END IF; END $$
fails P0001: DO $$ BEGIN IF to_regclass('absent') IS NULL THEN RAISE 'too old'; END IF; ALTER TABLE absent ADD a int; END $$
DO $$ BEGIN IF EXISTS (SELECT FROM kept WHERE a IS NULL) THEN RAISE 'nulls'; ELSE ALTER TABLE kept ALTER a SET NOT NULL; END IF; END $$
fails 23502: INSERT INTO kept VALUES (NULL)
DO $$ BEGIN IF NOT EXISTS (SELECT FROM kept) THEN DROP TABLE kept; END IF; END $$
DO $$ BEGIN IF now() < '2000-01-01' THEN DROP TABLE kept; END IF; END $$
DO $$ BEGIN IF random() > 2 THEN DROP TABLE kept; END IF; END $$
DO $$ BEGIN IF EXISTS (SELECT FROM kept) THEN RETURN; END IF; DROP TABLE kept; END $$
DO $$ DECLARE n int; BEGIN SELECT max(a) INTO n FROM kept; ALTER TABLE kept ADD b int; UPDATE kept SET b = n;
  ASSERT (SELECT min(b) FROM kept) = n; ALTER TABLE kept DROP b; END $$
refused 54000: DO $$ BEGIN LOOP CONTINUE; DROP TABLE kept; END LOOP; END $$
-- Loops over the catalog, in a transaction.
BEGIN
CREATE TABLE fresh (a int UNIQUE)
DO $$ DECLARE r record; changed int; name text; BEGIN
  FOR r IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1 LOOP
    CONTINUE WHEN r.tablename IN ('note', 'person');
    EXECUTE format('ALTER TABLE %I ADD version int', r.tablename);
    EXECUTE 'UPDATE ' || quote_ident(r.tablename) || ' SET version = 1';
    GET DIAGNOSTICS changed = ROW_COUNT;
    INSERT INTO note (what) VALUES (r.tablename || changed);
  END LOOP;
  SELECT conname INTO STRICT name FROM pg_constraint WHERE conrelid = 'fresh'::regclass AND contype = 'u';
  CASE name WHEN 'other' THEN NULL; ELSE EXECUTE 'ALTER TABLE fresh DROP CONSTRAINT ' || name; END CASE;
  END $$
INSERT INTO fresh VALUES (1, 1), (1, 2)
> 2 changed
COMMIT
DO $$ BEGIN CREATE TEMP TABLE copied ON COMMIT DROP AS SELECT * FROM fresh; TRUNCATE fresh;
  INSERT INTO note (what) SELECT count(*) FROM copied; END $$
DELETE FROM note RETURNING what
> what text
> fresh0
> kept2
> undone1
> 2
-- No handler hides what Lockstep lacks.
refused 42P01: DO $$ BEGIN PERFORM 1 FROM pg_locks; DROP TABLE note; EXCEPTION WHEN OTHERS THEN NULL; END $$
refused 0AL01: DO $$ BEGIN PERFORM relfrozenxid FROM pg_class; DROP TABLE note; EXCEPTION WHEN OTHERS THEN NULL; END $$
refused 0AL01: DO $$ BEGIN CREATE INDEX ON note (to_tsvector(what)); EXCEPTION WHEN OTHERS THEN NULL; END $$
DO $$ BEGIN EXECUTE 'SELECT $1' USING 1; END $$
-- Inside a script, and around the definition of a trigger.
BEGIN; CREATE TABLE u (a int);
  DO $$ BEGIN SET LOCAL lock_timeout = '1s'; LOCK TABLE u; BEGIN ALTER TABLE u ADD b int; CREATE TABLE u (a int); EXCEPTION WHEN duplicate_table THEN
  COMMENT ON TABLE u IS 'x'; END; END $$; INSERT INTO u VALUES (1); COMMIT
SELECT * FROM u
> a int4
> 1
DO $o$ BEGIN IF NOT EXISTS (SELECT 1 FROM pg_proc WHERE proname = 'k') THEN
  CREATE FUNCTION k() RETURNS trigger AS $i$ BEGIN NEW.a := coalesce(length(to_jsonb(OLD)::text), -1); RETURN NEW; END $i$ LANGUAGE plpgsql;
  CREATE TRIGGER k BEFORE INSERT ON u FOR EACH ROW EXECUTE FUNCTION k(); INSERT INTO u VALUES (2); END IF; END $o$
SELECT * FROM u
> a int4
> 1
> -1
