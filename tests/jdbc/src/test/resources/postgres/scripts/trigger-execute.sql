-- EXECUTE in trigger functions, with texts that follow from the table and the arguments.
CREATE TABLE bike (id INT PRIMARY KEY, colour TEXT, owner INT)
CREATE TABLE bike_log (id INT, colour TEXT, owner INT, op TEXT)
CREATE TABLE "Van" (id INT PRIMARY KEY, seats INT)
CREATE TABLE "Van_log" (id INT, seats INT, op TEXT)
CREATE TABLE person (id INT PRIMARY KEY, bikes INT DEFAULT 0)
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE target TEXT := quote_ident(TG_TABLE_SCHEMA) || '.' || quote_ident(TG_TABLE_NAME || '_log');
  q TEXT;
  BEGIN IF TG_OP = 'DELETE' THEN q := format('INSERT INTO %s SELECT ($1).*, %L', target, 'gone');
  ELSE q := 'INSERT INTO ' || target || ' SELECT $2.*, $3;';
  END IF;
  EXECUTE q USING OLD, NEW, lower(TG_OP);
  RETURN NULL; END $$
CREATE TRIGGER keep AFTER INSERT OR UPDATE OR DELETE ON bike FOR EACH ROW EXECUTE FUNCTION keep()
CREATE TRIGGER keep AFTER INSERT OR DELETE ON "Van" FOR EACH ROW EXECUTE FUNCTION keep()
-- The text sees no variables, and FOUND stays as it is.
CREATE FUNCTION tally() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE id INT;
  n INT;
  r RECORD;
  BEGIN EXECUTE format('SELECT ($1).%I', TG_ARGV[1]) INTO id USING NEW;
  EXECUTE format('UPDATE %I SET bikes = bikes + 1 WHERE id = $1', TG_ARGV[0]) USING id;
  GET DIAGNOSTICS n = ROW_COUNT;
  ASSERT n = 1 AND NOT FOUND;
  FOR r IN EXECUTE format('SELECT id FROM %s WHERE id <> $1', TG_RELID::regclass) USING NEW.id LOOP UPDATE person SET bikes = bikes + 100 * r.id;
  END LOOP;
  RETURN NULL; END $$
CREATE TRIGGER tally AFTER INSERT ON bike FOR EACH ROW EXECUTE FUNCTION tally('person', 'owner')
CREATE FUNCTION require_row() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE key INT;
  is_there BOOLEAN;
  BEGIN EXECUTE format('SELECT ($1).%I', TG_ARGV[1]) USING NEW INTO key;
  EXECUTE format('SELECT EXISTS (SELECT 1 FROM %I WHERE id = $1)', TG_ARGV[0]) INTO is_there USING key;
  IF NOT is_there THEN RAISE 'unknown %', key USING ERRCODE = '23503';
  END IF;
  RETURN NEW; END $$
CREATE TRIGGER require_row BEFORE INSERT OR UPDATE ON bike FOR EACH ROW EXECUTE FUNCTION require_row('person', 'owner')
INSERT INTO person VALUES (7)
> 1 changed
INSERT INTO bike VALUES (1, 'red', 7)
> 1 changed
INSERT INTO bike VALUES (2, 'blue', 7)
> 1 changed
fails 23503: INSERT INTO bike VALUES (3, 'grey', 8)
UPDATE bike SET colour = 'green' WHERE id = 1
> 1 changed
DELETE FROM bike WHERE id = 2
> 1 changed
INSERT INTO "Van" VALUES (1, 9)
> 1 changed
DELETE FROM "Van"
> 1 changed
SELECT * FROM bike_log ORDER BY id, op
> id int4 | colour text | owner int4 | op text
> 1 | red | 7 | insert
> 1 | green | 7 | update
> 2 | blue | 7 | gone
> 2 | blue | 7 | insert
SELECT * FROM "Van_log" ORDER BY op
> id int4 | seats int4 | op text
> 1 | 9 | gone
> 1 | 9 | insert
SELECT * FROM person
> id int4 | bikes int4
> 7 | 102
CREATE FUNCTION copy_all() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN EXECUTE format('INSERT INTO %I SELECT fresh.*, $1 FROM fresh', TG_TABLE_NAME || '_log') USING TG_LEVEL;
  RETURN NULL; END $$
CREATE TRIGGER copy_all AFTER INSERT ON "Van" REFERENCING NEW TABLE AS fresh EXECUTE FUNCTION copy_all()
INSERT INTO "Van" VALUES (2, 4), (3, 5)
> 2 changed
SELECT * FROM "Van_log" WHERE op = 'STATEMENT' ORDER BY id
> id int4 | seats int4 | op text
> 2 | 4 | STATEMENT
> 3 | 5 | STATEMENT
CREATE FUNCTION by_row() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE t TEXT := 'bike';
  BEGIN IF NEW.id > 1 THEN t := 'person';
  END IF;
  EXECUTE 'DELETE FROM ' || t;
  RETURN NULL; END $$
refused 0AL01: CREATE TRIGGER x AFTER INSERT ON "Van" FOR EACH ROW EXECUTE FUNCTION by_row()
CREATE FUNCTION in_loop() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE t TEXT := 'bike';
  BEGIN FOR i IN 1..2 LOOP EXECUTE 'DELETE FROM ' || t;
  t := 'person';
  END LOOP;
  RETURN NULL; END $$
refused 0AL01: CREATE TRIGGER x AFTER INSERT ON "Van" FOR EACH ROW EXECUTE FUNCTION in_loop()
CREATE FUNCTION defines() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN EXECUTE 'DROP TABLE ' || TG_ARGV[0];
  RETURN NULL; END $$
refused 0AL01: CREATE TRIGGER x AFTER INSERT ON "Van" FOR EACH ROW EXECUTE FUNCTION defines('bike')
