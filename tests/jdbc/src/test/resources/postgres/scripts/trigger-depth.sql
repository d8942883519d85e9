-- pg_trigger_depth() in the triggers that are not folded.
CREATE TABLE team (id INT PRIMARY KEY, edits INT DEFAULT 0)
CREATE TABLE access (team INT REFERENCES team ON DELETE CASCADE, depth INT)
CREATE FUNCTION only_derived() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF pg_trigger_depth() < 2 THEN RAISE object_in_use; END IF;
  RETURN NULL; END $$
CREATE TRIGGER only_derived BEFORE INSERT OR DELETE ON access EXECUTE FUNCTION only_derived()
CREATE FUNCTION derive() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO access VALUES (NEW.id, pg_catalog.pg_trigger_depth());
  UPDATE team SET edits = edits + 1 WHERE id = NEW.id;
  RETURN NULL; END $$
CREATE TRIGGER derive AFTER INSERT OR UPDATE ON team FOR EACH ROW WHEN (pg_trigger_depth() < 2) EXECUTE FUNCTION derive()
INSERT INTO team VALUES (1), (2)
> 2 changed
fails 55006: INSERT INTO access VALUES (1, 0)
fails 55006: DELETE FROM access
DELETE FROM team WHERE id = 1
> 1 changed
SELECT team, depth, edits FROM access JOIN team ON id = team ORDER BY depth
> team int4 | depth int4 | edits int4
> 2 | 1 | 2
> 2 | 2 | 2
DO $$ BEGIN ASSERT pg_trigger_depth() = 0; END $$
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.edits := OLD.edits; RETURN NEW; END $$
refused 0AL01: CREATE TRIGGER early BEFORE UPDATE ON team FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION keep()
