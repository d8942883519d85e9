-- Statement triggers: their order, transition tables, cascades and TRUNCATE.
CREATE TABLE log (n SERIAL PRIMARY KEY, line TEXT)
CREATE TABLE nest (id INT PRIMARY KEY, name TEXT)
CREATE TABLE egg (id INT PRIMARY KEY, nest INT REFERENCES nest ON DELETE CASCADE ON UPDATE CASCADE, grams NUMERIC(5,2), laid DATE)
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO log (line) VALUES (concat_ws(' ', TG_WHEN, TG_OP, TG_TABLE_NAME, TG_LEVEL, NEW.id));
  RETURN NULL; END $$
CREATE FUNCTION drain() RETURNS TEXT LANGUAGE plpgsql AS $$
  DECLARE lines TEXT;
  BEGIN SELECT string_agg(line, ', ' ORDER BY n) INTO lines FROM log;
  DELETE FROM log;
  RETURN lines; END $$
CREATE TRIGGER a BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON egg EXECUTE FUNCTION note()
CREATE TRIGGER b AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON egg FOR EACH STATEMENT EXECUTE FUNCTION note()
CREATE TRIGGER c AFTER INSERT OR UPDATE OR DELETE ON egg FOR EACH ROW EXECUTE FUNCTION note()
CREATE TRIGGER d AFTER DELETE OR UPDATE OF id OR TRUNCATE ON nest FOR STATEMENT EXECUTE FUNCTION note()
INSERT INTO nest VALUES (1, 'oak'), (2, 'elm'), (3, 'ash')
> 3 changed
INSERT INTO egg VALUES (1, 1, 1.5, '2024-03-01'), (2, 1, 2.25, NULL)
> 2 changed
SELECT drain()
> drain text
> BEFORE INSERT egg STATEMENT, AFTER INSERT egg ROW 1, AFTER INSERT egg ROW 2, AFTER INSERT egg STATEMENT
UPDATE egg SET grams = 0 WHERE id = 99
> 0 changed
DELETE FROM egg WHERE id = 99
> 0 changed
INSERT INTO egg SELECT * FROM egg WHERE false
> 0 changed
SELECT drain()
> drain text
> BEFORE UPDATE egg STATEMENT, AFTER UPDATE egg STATEMENT, BEFORE DELETE egg STATEMENT, AFTER DELETE egg STATEMENT, BEFORE INSERT egg STATEMENT, AFTER INSERT egg STATEMENT
INSERT INTO egg VALUES (1, 1, 3, NULL), (3, 2, 4, NULL) ON CONFLICT (id) DO UPDATE SET grams = excluded.grams
> 2 changed
SELECT drain()
> drain text
> BEFORE INSERT egg STATEMENT, BEFORE UPDATE egg STATEMENT, AFTER UPDATE egg ROW 1, AFTER INSERT egg ROW 3, AFTER UPDATE egg STATEMENT, AFTER INSERT egg STATEMENT
MERGE INTO egg USING (VALUES (5)) AS s (id) ON egg.id = s.id WHEN MATCHED THEN UPDATE SET grams = 5 WHEN NOT MATCHED THEN INSERT (id) VALUES (s.id)
> 1 changed
SELECT drain()
> drain text
> BEFORE INSERT egg STATEMENT, BEFORE UPDATE egg STATEMENT, AFTER INSERT egg ROW 5, AFTER UPDATE egg STATEMENT, AFTER INSERT egg STATEMENT
MERGE INTO egg USING (VALUES (4)) AS s (id) ON egg.id = s.id WHEN MATCHED THEN DELETE
> 0 changed
SELECT drain()
> drain text
> BEFORE DELETE egg STATEMENT, AFTER DELETE egg STATEMENT
WITH gone AS (DELETE FROM egg WHERE id = 5 RETURNING id) SELECT id FROM gone
> id int4
> 5
SELECT drain()
> drain text
> BEFORE DELETE egg STATEMENT, AFTER DELETE egg ROW, AFTER DELETE egg STATEMENT
-- A foreign key fires its table's triggers if it acts, even on no row.
UPDATE nest SET name = 'fir'
> 3 changed
UPDATE nest SET id = id
> 3 changed
DELETE FROM nest WHERE id = 99
> 0 changed
SELECT drain()
> drain text
> AFTER UPDATE nest STATEMENT, AFTER DELETE nest STATEMENT
DELETE FROM nest WHERE id = 3
> 1 changed
SELECT drain()
> drain text
> BEFORE DELETE egg STATEMENT, AFTER DELETE nest STATEMENT, AFTER DELETE egg STATEMENT
UPDATE nest SET id = 7 WHERE id = 2
> 1 changed
SELECT drain()
> drain text
> BEFORE UPDATE egg STATEMENT, AFTER UPDATE nest STATEMENT, AFTER UPDATE egg ROW 3, AFTER UPDATE egg STATEMENT
-- Transition tables.
CREATE FUNCTION sum_up() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE r RECORD;
  BEGIN IF TG_OP = 'INSERT' THEN INSERT INTO log (line) SELECT concat_ws(' ', count(*), sum(grams), max(laid) + 1) FROM fresh;
  ELSIF TG_OP = 'UPDATE' THEN FOR r IN SELECT n.id, n.grams - stale.grams AS gain FROM fresh n JOIN stale USING (id) ORDER BY 1 LOOP INSERT INTO log (line) VALUES (r.id || ' gains ' || r.gain);
  END LOOP;
  UPDATE nest SET name = 'heavy' FROM fresh WHERE fresh.nest = nest.id;
  ELSIF EXISTS (SELECT 1 FROM stale) THEN INSERT INTO log (line) SELECT to_jsonb(s)::text FROM stale s ORDER BY id;
  END IF;
  RETURN NULL; END $$
ALTER TABLE egg DISABLE TRIGGER USER
CREATE TRIGGER e AFTER INSERT ON egg REFERENCING NEW TABLE AS fresh FOR EACH STATEMENT EXECUTE FUNCTION sum_up()
CREATE TRIGGER f AFTER UPDATE ON egg REFERENCING NEW TABLE fresh OLD TABLE stale FOR EACH STATEMENT EXECUTE FUNCTION sum_up()
CREATE TRIGGER g AFTER DELETE ON egg REFERENCING OLD TABLE AS stale FOR EACH STATEMENT EXECUTE FUNCTION sum_up()
INSERT INTO egg VALUES (10, 7, 1.25, '2024-02-28'), (11, 7, 2, NULL) RETURNING id
> id int4
> 10
> 11
INSERT INTO egg SELECT * FROM egg WHERE false
> 0 changed
UPDATE egg SET grams = grams * 2 WHERE id >= 10
> 2 changed
DELETE FROM egg WHERE false
> 0 changed
SELECT drain()
> drain text
> 2 3.25 2024-02-29, 0, 10 gains 1.25, 11 gains 2.00
SELECT id, name FROM nest ORDER BY id
> id int4 | name text
> 1 | fir
> 7 | heavy
DELETE FROM nest WHERE id = 7
> 1 changed
SELECT drain()
> drain text
> AFTER DELETE nest STATEMENT, {"id": 3, "laid": null, "nest": 7, "grams": 4.00}, {"id": 10, "laid": "2024-02-28", "nest": 7, "grams": 2.50}, {"id": 11, "laid": null, "nest": 7, "grams": 4.00}
ALTER TABLE egg ENABLE TRIGGER USER
ALTER TABLE egg RENAME TO shell
ALTER TABLE shell ALTER COLUMN grams TYPE NUMERIC(7,2)
TRUNCATE nest, shell
SELECT drain()
> drain text
> BEFORE TRUNCATE shell STATEMENT, AFTER TRUNCATE nest STATEMENT, AFTER TRUNCATE shell STATEMENT
SELECT tgname::text, tgtype::int, tgoldtable::text, tgnewtable::text, pg_get_triggerdef(oid) LIKE '%REFERENCING OLD TABLE AS stale NEW TABLE AS fresh FOR EACH STATEMENT %' AS has_both FROM pg_trigger WHERE NOT tgisinternal AND tgrelid = 'shell'::regclass ORDER BY 1
> tgname text | tgtype int4 | tgoldtable text | tgnewtable text | has_both bool
> a | 62 | NULL | NULL | f
> b | 60 | NULL | NULL | f
> c | 29 | NULL | NULL | f
> e | 4 | NULL | fresh | f
> f | 16 | stale | fresh | t
> g | 8 | stale | NULL | f
SELECT concat_ws(' ', trigger_name, action_timing, action_orientation, action_order, action_reference_new_table) FROM information_schema.triggers WHERE event_object_table = 'shell' AND event_manipulation = 'INSERT' ORDER BY 1
> concat_ws text
> a BEFORE STATEMENT 1
> b AFTER STATEMENT 1
> c AFTER ROW 1
> e AFTER STATEMENT 2 fresh
-- An error undoes the statement.
CREATE FUNCTION forbid() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN RAISE 'no %', TG_OP USING ERRCODE = '55000'; END $$
CREATE TRIGGER forbid BEFORE UPDATE OR TRUNCATE ON nest EXECUTE FUNCTION forbid()
INSERT INTO nest VALUES (1, 'oak')
> 1 changed
fails 55000: UPDATE nest SET name = 'elm' WHERE false
fails 55000: TRUNCATE nest CASCADE
SELECT count(*) FROM nest
> count int8
> 1
refused 0AL01: CREATE TRIGGER x BEFORE TRUNCATE ON nest FOR EACH ROW EXECUTE FUNCTION note()
fails 42P17: CREATE TRIGGER x BEFORE INSERT ON nest REFERENCING NEW TABLE AS n EXECUTE FUNCTION note()
fails 42P17: CREATE TRIGGER x AFTER INSERT ON nest REFERENCING OLD TABLE AS o EXECUTE FUNCTION note()
fails 42P17: CREATE TRIGGER x AFTER INSERT ON nest WHEN (NEW.id > 0) EXECUTE FUNCTION note()
refused 0AL01: CREATE TRIGGER x AFTER INSERT ON nest REFERENCING NEW TABLE AS n FOR EACH ROW EXECUTE FUNCTION note()
-- A statement would see what its BEFORE trigger writes.
CREATE TRIGGER early BEFORE DELETE ON nest EXECUTE FUNCTION note()
refused 0AL01: DELETE FROM nest WHERE id IN (SELECT n FROM log)
