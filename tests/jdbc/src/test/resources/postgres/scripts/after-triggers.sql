-- AFTER triggers. Each DELETE FROM trail shows what has fired since the last one, in order.
CREATE TABLE trail (n serial PRIMARY KEY, what text, old_row jsonb, new_row text)
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO trail (what, old_row, new_row)
    VALUES (TG_NAME || ' ' || TG_OP || ' ' || TG_TABLE_NAME, to_jsonb(OLD), row_to_json(NEW));
  RETURN NULL; END $$
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE TABLE item (id serial PRIMARY KEY, name text UNIQUE, price numeric(8,2) DEFAULT 1.5, sold boolean,
  feels mood, tags text[], info jsonb, at timestamp, raw bytea)
CREATE TRIGGER b_audit AFTER INSERT OR UPDATE OR DELETE ON item FOR EACH ROW EXECUTE FUNCTION audit()
INSERT INTO item (name, sold, feels, tags, info, at, raw)
  VALUES ('ä"', true, 'sad', '{a,b}', '[1]', '2020-01-02 03:04:05', '\x00ff') RETURNING id, name
UPDATE item SET price = price * 2
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'
DELETE FROM item RETURNING name
DELETE FROM trail RETURNING what, old_row, new_row
-- Triggers follow their table's columns, see the whole statement's work, and fire by name.
ALTER TABLE item DROP feels, DROP tags, DROP info, DROP at, DROP raw, DROP sold
CREATE FUNCTION census() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO trail (what) SELECT NEW.name || ' of ' || count(*) FROM item; RETURN NEW; END $$
CREATE TRIGGER a_census AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION census()
INSERT INTO item (name) VALUES ('a'), ('b'), ('c')
INSERT INTO item (id, name) VALUES (10, 'd'), (11, 'a'), (12, 'e') ON CONFLICT (name) DO UPDATE SET price = 9
INSERT INTO item (id, name) VALUES (13, 'a'), (14, 'f') ON CONFLICT DO NOTHING
fails 23505: INSERT INTO item (id, name) VALUES (15, 'g'), (16, 'a')
MERGE INTO item USING (VALUES (20, 'm'), (2, 'a')) AS s (id, name) ON item.id = s.id
  WHEN MATCHED THEN UPDATE SET price = 7 WHEN NOT MATCHED THEN INSERT (id, name) VALUES (s.id, s.name)
UPDATE item SET price = 0 WHERE id < 0
DELETE FROM trail RETURNING what, old_row, new_row
refused 0AL01: INSERT OR REPLACE INTO item (id, name) VALUES (2, 'z')
-- Definitions and TRUNCATE fire nothing.
ALTER TABLE item ALTER price TYPE int
ALTER TABLE item ADD twice int GENERATED ALWAYS AS (price * 2) STORED
ALTER TABLE item RENAME TO goods
DROP TRIGGER a_census ON goods
TRUNCATE goods
ALTER TABLE goods DISABLE TRIGGER b_audit
INSERT INTO goods VALUES (1, 'a', 1), (2, 'b', 2)
SELECT count(*) FROM trail
-- UPDATE OF follows the SET list, not what a BEFORE trigger changes.
CREATE TRIGGER of_price AFTER UPDATE OF price ON goods FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER of_twice AFTER UPDATE OF twice ON goods FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER changed AFTER UPDATE ON goods FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) EXECUTE FUNCTION audit()
UPDATE goods SET price = 2
UPDATE goods SET name = 'a' WHERE id = 1
DROP TRIGGER of_twice ON goods
CREATE FUNCTION dearer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.price := NEW.price + 1; RETURN NEW; END $$
CREATE TRIGGER dearer BEFORE UPDATE ON goods FOR EACH ROW EXECUTE FUNCTION dearer()
UPDATE goods SET name = 'x' WHERE id = 1 RETURNING price
DELETE FROM trail RETURNING what, old_row, new_row
-- A trigger's own writes fire before it continues. RETURNING does not see them.
CREATE TABLE chain (n int, seen boolean DEFAULT false)
CREATE FUNCTION extend() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF NEW.n = 13 THEN RAISE 'unlucky' USING ERRCODE = '23514'; END IF;
  IF NEW.n % 10 <> 0 OR NEW.n < 0 THEN INSERT INTO chain VALUES (NEW.n - 1); END IF;
  UPDATE chain SET seen = true WHERE n = NEW.n;
  INSERT INTO trail (what) VALUES (NEW.n); RETURN NULL; END $$
CREATE TRIGGER extend AFTER INSERT ON chain FOR EACH ROW EXECUTE FUNCTION extend()
INSERT INTO chain VALUES (2), (22) RETURNING *
fails 23514: INSERT INTO chain VALUES (1), (15)
fails 54001: INSERT INTO chain VALUES (-1)
-- Inside a routine, a trigger is part of its write.
CREATE FUNCTION try_insert(x int) RETURNS text LANGUAGE plpgsql AS $$ DECLARE got int := 0; rows int; BEGIN
  INSERT INTO chain VALUES (x) RETURNING n INTO got; GET DIAGNOSTICS rows = ROW_COUNT; RETURN got || ' ' || rows;
  EXCEPTION WHEN check_violation THEN INSERT INTO chain VALUES (50); RETURN 'caught ' || got; END $$
SELECT try_insert(31)
SELECT try_insert(14)
SELECT * FROM chain ORDER BY n
DELETE FROM trail RETURNING what
-- Cascades fire parents first.
CREATE TABLE shop (id int PRIMARY KEY)
CREATE TABLE shelf (id int PRIMARY KEY, shop int REFERENCES shop ON DELETE CASCADE ON UPDATE CASCADE)
CREATE TABLE box (id int PRIMARY KEY, shelf int REFERENCES shelf ON DELETE SET NULL)
CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree ON DELETE CASCADE)
INSERT INTO shop SELECT generate_series(1, 6)
INSERT INTO shelf SELECT n, n / 2 FROM generate_series(2, 13) n
INSERT INTO box SELECT id, id FROM shelf
INSERT INTO tree SELECT n, nullif(n / 2, 0) FROM generate_series(1, 9) n
CREATE TRIGGER audit AFTER UPDATE OR DELETE ON shop FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER UPDATE OR DELETE ON shelf FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER UPDATE OF shelf ON box FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER DELETE ON tree FOR EACH ROW EXECUTE FUNCTION audit()
DELETE FROM shop WHERE id <= 2
UPDATE shop SET id = 30 WHERE id = 3
DELETE FROM tree WHERE id = 1
DELETE FROM trail RETURNING what, old_row, new_row
-- PostgreSQL would show this function a cascade that is half done.
CREATE FUNCTION shelves() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO trail (what) SELECT count(*) FROM public.shelf; RETURN NULL; END $$
CREATE TRIGGER shelves AFTER DELETE ON shop FOR EACH ROW EXECUTE FUNCTION shelves()
DELETE FROM shop WHERE id = 30
refused 0AL01: DELETE FROM shop WHERE id IN (4, 5)
DELETE FROM shelf WHERE shop IN (4, 5)
DELETE FROM shop WHERE id IN (4, 5)
TRUNCATE shop CASCADE
DELETE FROM trail RETURNING what, old_row
-- Triggers come and go with their transaction.
BEGIN
DROP TRIGGER extend ON chain
INSERT INTO chain VALUES (61)
SAVEPOINT s
CREATE TRIGGER audit AFTER INSERT ON chain FOR EACH ROW EXECUTE FUNCTION audit()
INSERT INTO chain VALUES (62)
SELECT what, new_row FROM trail
ROLLBACK TO s
INSERT INTO chain VALUES (63)
ROLLBACK
BEGIN
INSERT INTO chain VALUES (71)
UPDATE goods SET name = 'taken' WHERE id = (SELECT id FROM goods ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id
SELECT what FROM trail ORDER BY n
COMMIT
CREATE TABLE late (a int); CREATE TRIGGER audit AFTER INSERT ON late FOR EACH ROW EXECUTE FUNCTION audit();
  INSERT INTO late VALUES (1); ALTER TABLE late ADD b int; INSERT INTO late VALUES (2, 3)
DELETE FROM trail RETURNING what, new_row
INSERT INTO late SELECT n, n FROM generate_series(1, 3000) n
SELECT count(*) FROM trail
SELECT tgname, tgenabled, proname FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid WHERE tgrelid = 'goods'::regclass ORDER BY 1
-- One function for all events, on a table with capitals and more columns than a call has arguments.
TRUNCATE trail
DO $$ BEGIN EXECUTE 'CREATE TABLE Wide (Id int, "Name" text, ' || (SELECT string_agg('c' || n || ' int', ', ') FROM generate_series(1, 70) n) || ')'; END $$
CREATE FUNCTION either() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN
  IF TG_OP = 'DELETE' THEN r := OLD; ELSE r := NEW; END IF;
  INSERT INTO trail (what, old_row) VALUES (TG_TABLE_NAME || r.id || coalesce(NEW.c70, OLD.c70), to_jsonb(coalesce(NEW, OLD)));
  r := coalesce(NEW, OLD);
  RETURN coalesce(NEW, OLD); END $$
CREATE TRIGGER either AFTER INSERT OR DELETE ON wide FOR EACH ROW EXECUTE FUNCTION either()
INSERT INTO wide (id, "Name", c70) VALUES (1, 'x', 70)
ALTER TABLE wide ALTER c1 TYPE text, ADD PRIMARY KEY (id)
DELETE FROM wide
DELETE FROM trail RETURNING what, jsonb_strip_nulls(old_row)
