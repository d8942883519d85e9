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
> id serial | name text
> 1 | ä"
UPDATE item SET price = price * 2
> 1 changed
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'
DELETE FROM item RETURNING name
> name text
> ä"
DELETE FROM trail RETURNING what, old_row, new_row
> what text | old_row jsonb | new_row text
> b_audit INSERT item | NULL | {"id":1,"name":"ä\\"","price":1.50,"sold":true,"feels":"sad","tags":["a","b"],"info":[1],"at":"2020-01-02T03:04:05","raw":"\\\\x00ff"}
> b_audit UPDATE item | {"at": "2020-01-02T03:04:05", "id": 1, "raw": "\\\\x00ff", "info": [1], "name": "ä\\"", "sold": true, "tags": ["a", "b"], "feels": "sad", "price": 1.50} | {"id":1,"name":"ä\\"","price":3.00,"sold":true,"feels":"sad","tags":["a","b"],"info":[1],"at":"2020-01-02T03:04:05","raw":"\\\\x00ff"}
> b_audit DELETE item | {"at": "2020-01-02T03:04:05", "id": 1, "raw": "\\\\x00ff", "info": [1], "name": "ä\\"", "sold": true, "tags": ["a", "b"], "feels": "blue", "price": 3.00} | NULL
-- Triggers follow their table's columns, see the whole statement's work, and fire by name.
ALTER TABLE item DROP feels, DROP tags, DROP info, DROP at, DROP raw, DROP sold
CREATE FUNCTION census() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO trail (what) SELECT NEW.name || ' of ' || count(*) FROM item; RETURN NEW; END $$
CREATE TRIGGER a_census AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION census()
INSERT INTO item (name) VALUES ('a'), ('b'), ('c')
> 3 changed
INSERT INTO item (id, name) VALUES (10, 'd'), (11, 'a'), (12, 'e') ON CONFLICT (name) DO UPDATE SET price = 9
> 3 changed
INSERT INTO item (id, name) VALUES (13, 'a'), (14, 'f') ON CONFLICT DO NOTHING
> 1 changed
fails 23505: INSERT INTO item (id, name) VALUES (15, 'g'), (16, 'a')
MERGE INTO item USING (VALUES (20, 'm'), (2, 'a')) AS s (id, name) ON item.id = s.id
  WHEN MATCHED THEN UPDATE SET price = 7 WHEN NOT MATCHED THEN INSERT (id, name) VALUES (s.id, s.name)
> 2 changed
UPDATE item SET price = 0 WHERE id < 0
> 0 changed
DELETE FROM trail RETURNING what, old_row, new_row
> what text | old_row jsonb | new_row text
> a of 3 | NULL | NULL
> b_audit INSERT item | NULL | {"id":2,"name":"a","price":1.50}
> b of 3 | NULL | NULL
> b_audit INSERT item | NULL | {"id":3,"name":"b","price":1.50}
> c of 3 | NULL | NULL
> b_audit INSERT item | NULL | {"id":4,"name":"c","price":1.50}
> d of 5 | NULL | NULL
> b_audit INSERT item | NULL | {"id":10,"name":"d","price":1.50}
> b_audit UPDATE item | {"id": 2, "name": "a", "price": 1.50} | {"id":2,"name":"a","price":9.00}
> e of 5 | NULL | NULL
> b_audit INSERT item | NULL | {"id":12,"name":"e","price":1.50}
> f of 6 | NULL | NULL
> b_audit INSERT item | NULL | {"id":14,"name":"f","price":1.50}
> m of 7 | NULL | NULL
> b_audit INSERT item | NULL | {"id":20,"name":"m","price":1.50}
> b_audit UPDATE item | {"id": 2, "name": "a", "price": 9.00} | {"id":2,"name":"a","price":7.00}
refused 0AL01: INSERT OR REPLACE INTO item (id, name) VALUES (2, 'z')
-- Definitions and TRUNCATE fire nothing.
ALTER TABLE item ALTER price TYPE int
ALTER TABLE item ADD twice int GENERATED ALWAYS AS (price * 2) STORED
ALTER TABLE item RENAME TO goods
DROP TRIGGER a_census ON goods
TRUNCATE goods
ALTER TABLE goods DISABLE TRIGGER b_audit
INSERT INTO goods VALUES (1, 'a', 1), (2, 'b', 2)
> 2 changed
SELECT count(*) FROM trail
> count int8
> 0
-- UPDATE OF follows the SET list, not what a BEFORE trigger changes.
CREATE TRIGGER of_price AFTER UPDATE OF price ON goods FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER of_twice AFTER UPDATE OF twice ON goods FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER changed AFTER UPDATE ON goods FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) EXECUTE FUNCTION audit()
UPDATE goods SET price = 2
> 2 changed
UPDATE goods SET name = 'a' WHERE id = 1
> 1 changed
DROP TRIGGER of_twice ON goods
CREATE FUNCTION dearer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.price := NEW.price + 1; RETURN NEW; END $$
CREATE TRIGGER dearer BEFORE UPDATE ON goods FOR EACH ROW EXECUTE FUNCTION dearer()
UPDATE goods SET name = 'x' WHERE id = 1 RETURNING price
> price int4
> 3
DELETE FROM trail RETURNING what, old_row, new_row
> what text | old_row jsonb | new_row text
> changed UPDATE goods | {"id": 1, "name": "a", "price": 1, "twice": 2} | {"id":1,"name":"a","price":2,"twice":4}
> of_price UPDATE goods | {"id": 1, "name": "a", "price": 1, "twice": 2} | {"id":1,"name":"a","price":2,"twice":4}
> of_twice UPDATE goods | {"id": 1, "name": "a", "price": 1, "twice": 2} | {"id":1,"name":"a","price":2,"twice":4}
> of_price UPDATE goods | {"id": 2, "name": "b", "price": 2, "twice": 4} | {"id":2,"name":"b","price":2,"twice":4}
> of_twice UPDATE goods | {"id": 2, "name": "b", "price": 2, "twice": 4} | {"id":2,"name":"b","price":2,"twice":4}
> changed UPDATE goods | {"id": 1, "name": "a", "price": 2, "twice": 4} | {"id":1,"name":"x","price":3,"twice":6}
-- A trigger's own writes fire before it continues. RETURNING does not see them.
CREATE TABLE chain (n int, seen boolean DEFAULT false)
CREATE FUNCTION extend() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF NEW.n = 13 THEN RAISE 'unlucky' USING ERRCODE = '23514'; END IF;
  IF NEW.n % 10 <> 0 OR NEW.n < 0 THEN INSERT INTO chain VALUES (NEW.n - 1); END IF;
  UPDATE chain SET seen = true WHERE n = NEW.n;
  INSERT INTO trail (what) VALUES (NEW.n); RETURN NULL; END $$
CREATE TRIGGER extend AFTER INSERT ON chain FOR EACH ROW EXECUTE FUNCTION extend()
INSERT INTO chain VALUES (2), (22) RETURNING *
> n int4 | seen bool
> 2 | f
> 22 | f
fails 23514: INSERT INTO chain VALUES (1), (15)
fails 54001: INSERT INTO chain VALUES (-1)
-- Inside a routine, a trigger is part of its write.
CREATE FUNCTION try_insert(x int) RETURNS text LANGUAGE plpgsql AS $$ DECLARE got int := 0; rows int; BEGIN
  INSERT INTO chain VALUES (x) RETURNING n INTO got; GET DIAGNOSTICS rows = ROW_COUNT; RETURN got || ' ' || rows;
  EXCEPTION WHEN check_violation THEN INSERT INTO chain VALUES (50); RETURN 'caught ' || got; END $$
SELECT try_insert(31)
> try_insert text
> 31 1
SELECT try_insert(14)
> try_insert text
> caught 0
SELECT * FROM chain ORDER BY n
> n int4 | seen bool
> 0 | t
> 1 | t
> 2 | t
> 20 | t
> 21 | t
> 22 | t
> 30 | t
> 31 | t
> 50 | t
DELETE FROM trail RETURNING what
> what text
> 0
> 1
> 2
> 20
> 21
> 22
> 30
> 31
> 50
-- Cascades fire parents first.
CREATE TABLE shop (id int PRIMARY KEY)
CREATE TABLE shelf (id int PRIMARY KEY, shop int REFERENCES shop ON DELETE CASCADE ON UPDATE CASCADE)
CREATE TABLE box (id int PRIMARY KEY, shelf int REFERENCES shelf ON DELETE SET NULL)
CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree ON DELETE CASCADE)
INSERT INTO shop SELECT generate_series(1, 6)
> 6 changed
INSERT INTO shelf SELECT n, n / 2 FROM generate_series(2, 13) n
> 12 changed
INSERT INTO box SELECT id, id FROM shelf
> 12 changed
INSERT INTO tree SELECT n, nullif(n / 2, 0) FROM generate_series(1, 9) n
> 9 changed
CREATE TRIGGER audit AFTER UPDATE OR DELETE ON shop FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER UPDATE OR DELETE ON shelf FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER UPDATE OF shelf ON box FOR EACH ROW EXECUTE FUNCTION audit()
CREATE TRIGGER audit AFTER DELETE ON tree FOR EACH ROW EXECUTE FUNCTION audit()
DELETE FROM shop WHERE id <= 2
> 2 changed
UPDATE shop SET id = 30 WHERE id = 3
> 1 changed
DELETE FROM tree WHERE id = 1
> 1 changed
DELETE FROM trail RETURNING what, old_row, new_row
> what text | old_row jsonb | new_row text
> audit DELETE shop | {"id": 1} | NULL
> audit DELETE shop | {"id": 2} | NULL
> audit DELETE shelf | {"id": 2, "shop": 1} | NULL
> audit DELETE shelf | {"id": 3, "shop": 1} | NULL
> audit DELETE shelf | {"id": 4, "shop": 2} | NULL
> audit DELETE shelf | {"id": 5, "shop": 2} | NULL
> audit UPDATE box | {"id": 2, "shelf": 2} | {"id":2,"shelf":null}
> audit UPDATE box | {"id": 3, "shelf": 3} | {"id":3,"shelf":null}
> audit UPDATE box | {"id": 4, "shelf": 4} | {"id":4,"shelf":null}
> audit UPDATE box | {"id": 5, "shelf": 5} | {"id":5,"shelf":null}
> audit UPDATE shop | {"id": 3} | {"id":30}
> audit UPDATE shelf | {"id": 6, "shop": 3} | {"id":6,"shop":30}
> audit UPDATE shelf | {"id": 7, "shop": 3} | {"id":7,"shop":30}
> audit DELETE tree | {"id": 1, "parent": null} | NULL
> audit DELETE tree | {"id": 2, "parent": 1} | NULL
> audit DELETE tree | {"id": 3, "parent": 1} | NULL
> audit DELETE tree | {"id": 4, "parent": 2} | NULL
> audit DELETE tree | {"id": 5, "parent": 2} | NULL
> audit DELETE tree | {"id": 6, "parent": 3} | NULL
> audit DELETE tree | {"id": 7, "parent": 3} | NULL
> audit DELETE tree | {"id": 8, "parent": 4} | NULL
> audit DELETE tree | {"id": 9, "parent": 4} | NULL
-- PostgreSQL would show this function a cascade that is half done.
CREATE FUNCTION shelves() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO trail (what) SELECT count(*) FROM public.shelf; RETURN NULL; END $$
CREATE TRIGGER shelves AFTER DELETE ON shop FOR EACH ROW EXECUTE FUNCTION shelves()
DELETE FROM shop WHERE id = 30
> 1 changed
refused 0AL01: DELETE FROM shop WHERE id IN (4, 5)
DELETE FROM shelf WHERE shop IN (4, 5)
> 4 changed
DELETE FROM shop WHERE id IN (4, 5)
> 2 changed
TRUNCATE shop CASCADE
DELETE FROM trail RETURNING what, old_row
> what text | old_row jsonb
> audit DELETE shop | {"id": 30}
> 6 | NULL
> audit DELETE shelf | {"id": 6, "shop": 30}
> audit DELETE shelf | {"id": 7, "shop": 30}
> audit UPDATE box | {"id": 6, "shelf": 6}
> audit UPDATE box | {"id": 7, "shelf": 7}
> audit DELETE shelf | {"id": 8, "shop": 4}
> audit DELETE shelf | {"id": 9, "shop": 4}
> audit DELETE shelf | {"id": 10, "shop": 5}
> audit DELETE shelf | {"id": 11, "shop": 5}
> audit UPDATE box | {"id": 8, "shelf": 8}
> audit UPDATE box | {"id": 9, "shelf": 9}
> audit UPDATE box | {"id": 10, "shelf": 10}
> audit UPDATE box | {"id": 11, "shelf": 11}
> audit DELETE shop | {"id": 4}
> 2 | NULL
> audit DELETE shop | {"id": 5}
> 2 | NULL
-- Triggers come and go with their transaction.
BEGIN
DROP TRIGGER extend ON chain
INSERT INTO chain VALUES (61)
> 1 changed
SAVEPOINT s
CREATE TRIGGER audit AFTER INSERT ON chain FOR EACH ROW EXECUTE FUNCTION audit()
INSERT INTO chain VALUES (62)
> 1 changed
SELECT what, new_row FROM trail
> what text | new_row text
> audit INSERT chain | {"n":62,"seen":false}
ROLLBACK TO s
INSERT INTO chain VALUES (63)
> 1 changed
ROLLBACK
BEGIN
INSERT INTO chain VALUES (71)
> 1 changed
UPDATE goods SET name = 'taken' WHERE id = (SELECT id FROM goods ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id
> id serial
> 1
SELECT what FROM trail ORDER BY n
> what text
> 70
> 71
> changed UPDATE goods
COMMIT
CREATE TABLE late (a int); CREATE TRIGGER audit AFTER INSERT ON late FOR EACH ROW EXECUTE FUNCTION audit();
  INSERT INTO late VALUES (1); ALTER TABLE late ADD b int; INSERT INTO late VALUES (2, 3)
DELETE FROM trail RETURNING what, new_row
> what text | new_row text
> 70 | NULL
> 71 | NULL
> changed UPDATE goods | {"id":1,"name":"taken","price":4,"twice":8}
> audit INSERT late | {"a":1}
> audit INSERT late | {"a":2,"b":3}
INSERT INTO late SELECT n, n FROM generate_series(1, 3000) n
> 3000 changed
SELECT count(*) FROM trail
> count int8
> 3000
SELECT tgname, tgenabled, proname FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid WHERE tgrelid = 'goods'::regclass ORDER BY 1
> tgname name | tgenabled char | proname name
> b_audit | D | audit
> changed | O | audit
> dearer | O | dearer
> of_price | O | audit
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
> 1 changed
ALTER TABLE wide ALTER c1 TYPE text, ADD PRIMARY KEY (id)
DELETE FROM wide
> 1 changed
DELETE FROM trail RETURNING what, jsonb_strip_nulls(old_row)
> what text | jsonb_strip_nulls jsonb
> wide170 | {"id": 1, "c70": 70, "Name": "x"}
> wide170 | {"id": 1, "c70": 70, "Name": "x"}
