-- INSTEAD OF triggers on views.
CREATE TABLE weight (id SERIAL PRIMARY KEY, name VARCHAR(5), grams INT, day DATE)
CREATE TABLE log (n SERIAL PRIMARY KEY, line TEXT)
CREATE VIEW kilo AS SELECT id, name, grams / 1000 AS kilos, day FROM weight
CREATE FUNCTION store() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN IF TG_OP = 'DELETE' THEN DELETE FROM weight WHERE id = OLD.id;
  RETURN OLD;
  ELSIF NEW.kilos < 0 THEN RETURN NULL;
  ELSIF TG_OP = 'INSERT' THEN INSERT INTO weight (name, grams, day) VALUES (NEW.name, NEW.kilos * 1000, NEW.day) RETURNING id INTO NEW.id;
  ELSE UPDATE weight SET name = NEW.name, grams = NEW.kilos * 1000, day = NEW.day WHERE id = OLD.id;
  END IF;
  RETURN NEW; END $$
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO log (line) VALUES (concat_ws(' ', TG_WHEN, TG_OP, TG_TABLE_NAME, OLD.kilos, NEW.kilos));
  RETURN NEW; END $$
CREATE TRIGGER store INSTEAD OF INSERT OR UPDATE OR DELETE ON kilo FOR EACH ROW EXECUTE FUNCTION store()
INSERT INTO kilo (name, kilos) VALUES ('a', 3), ('b', -1), ('c', 2.6)
> 2 changed
INSERT INTO kilo VALUES (DEFAULT, ?, ?, '2024-02-29') RETURNING id, kilos + 1 AS more, day
? text d
? integer 4
> id int4 | more int4 | day date
> 3 | 5 | 2024-02-29
INSERT INTO kilo (kilos, name) SELECT kilos * 2, upper(name) FROM kilo WHERE id < 3 ORDER BY id RETURNING *
> id int4 | name varchar | kilos int4 | day date
> 4 | A | 6 | NULL
> 5 | C | 6 | NULL
INSERT INTO kilo DEFAULT VALUES
> 1 changed
fails 22001: INSERT INTO kilo (name) VALUES ('too long')
fails 42703: INSERT INTO kilo (missing) VALUES (1)
fails 42601: INSERT INTO kilo (name) VALUES ('a', 1)
UPDATE kilo SET kilos = kilos - 4, day = '2020-01-01' WHERE id > ?
? integer 1
> 4 changed
WITH s (id, name) AS (VALUES (1, 'x')) UPDATE kilo k SET (name, kilos) = (s.name, 9) FROM s WHERE s.id = k.id RETURNING k.name, k.kilos
> name varchar | kilos int4
> x | 9
DELETE FROM kilo WHERE kilos IS NULL RETURNING id
> id int4
> 6
DELETE FROM kilo USING weight w WHERE w.id = kilo.id AND w.grams = 0
> 1 changed
SELECT * FROM weight ORDER BY id
> id serial | name varchar | grams int4 | day date
> 1 | x | 9000 | NULL
> 2 | c | 3000 | NULL
> 4 | A | 2000 | 2020-01-01
> 5 | C | 2000 | 2020-01-01
-- Triggers form a chain, and statement triggers surround it. RETURN NEW skips a deleted row's count.
CREATE TRIGGER trace INSTEAD OF UPDATE OR DELETE ON kilo FOR EACH ROW EXECUTE FUNCTION note()
CREATE TRIGGER first BEFORE UPDATE ON kilo EXECUTE FUNCTION note()
CREATE TRIGGER last AFTER UPDATE ON kilo EXECUTE FUNCTION note()
UPDATE kilo SET kilos = kilos - 5
> 1 changed
DELETE FROM kilo WHERE id = 1
> 0 changed
SELECT line FROM log ORDER BY n
> line text
> BEFORE UPDATE kilo
> INSTEAD OF UPDATE kilo 9 4
> AFTER UPDATE kilo
> INSTEAD OF DELETE kilo 4
CREATE FUNCTION put(k INT) RETURNS TEXT LANGUAGE plpgsql AS $$
  DECLARE n INT;
  i INT;
  BEGIN INSERT INTO kilo (kilos) VALUES (k), (-k), (k);
  GET DIAGNOSTICS n = ROW_COUNT;
  INSERT INTO kilo (kilos) VALUES (k) RETURNING id INTO i;
  RETURN n || ' ' || i; END $$
SELECT put(8)
> put text
> 2 9
-- The triggers follow their view.
CREATE OR REPLACE VIEW kilo AS SELECT id, name, grams / 1000 AS kilos, day, grams FROM weight
INSERT INTO kilo (kilos) VALUES (1) RETURNING id, grams
> id int4 | grams int4
> 10 | NULL
ALTER TABLE weight ADD COLUMN note TEXT
ALTER VIEW kilo RENAME TO heavy
INSERT INTO heavy (kilos) VALUES (1) RETURNING id
> id int4
> 11
SELECT tgname::text, tgtype::int FROM pg_trigger WHERE tgrelid = 'heavy'::regclass ORDER BY 1
> tgname text | tgtype int4
> first | 18
> last | 16
> store | 93
> trace | 89
fails 42809: CREATE TRIGGER x INSTEAD OF INSERT ON weight FOR EACH ROW EXECUTE FUNCTION note()
fails 42809: CREATE TRIGGER x AFTER INSERT ON heavy FOR EACH ROW EXECUTE FUNCTION note()
refused 0AL01: CREATE TRIGGER x INSTEAD OF INSERT ON heavy EXECUTE FUNCTION note()
refused 0AL01: INSERT INTO heavy (kilos) VALUES (1) ON CONFLICT DO NOTHING
refused 0AL01: UPDATE heavy SET kilos = 1 FROM log WHERE false RETURNING *
refused 0AL01: DELETE FROM heavy USING log WHERE false RETURNING log.line
refused 0AL01: WITH gone AS (DELETE FROM heavy WHERE false RETURNING id) SELECT id FROM gone
DROP TRIGGER trace ON heavy
DROP VIEW heavy
DROP FUNCTION store(), note()
