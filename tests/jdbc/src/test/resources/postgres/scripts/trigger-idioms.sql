CREATE TABLE seat (id INT PRIMARY KEY, guest TEXT)
CREATE TABLE former (id INT, guest TEXT)
CREATE TABLE history (n SERIAL PRIMARY KEY, guest TEXT, change JSONB)

-- The event chooses between OLD and NEW.
CREATE FUNCTION early() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE r record;
  BEGIN
    r := coalesce(NEW, OLD);
    IF r.guest = 'KEPT' THEN RAISE 'kept'; END IF;
    IF TG_OP <> 'DELETE' THEN NEW.guest := upper((r).guest); END IF;
    RETURN CASE WHEN TG_OP = 'DELETE' THEN OLD ELSE NEW END;
  END $$
CREATE FUNCTION late() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE r record := CASE TG_OP WHEN 'INSERT' THEN NEW WHEN 'UPDATE' THEN NEW ELSE OLD END;
  BEGIN
    INSERT INTO former SELECT (OLD).*;
    INSERT INTO history (guest, change) VALUES
      (r.guest, jsonb_build_object('old', OLD, 'new', NEW)),
      (lower(CASE WHEN TG_OP = 'UPDATE' AND NEW.id = 1 THEN 'A' END),
        to_jsonb(CASE WHEN TG_OP IN ('INSERT', 'UPDATE') THEN OLD ELSE r END));
    RETURN NULL;
  END $$
CREATE TRIGGER early BEFORE INSERT OR UPDATE OR DELETE ON seat FOR EACH ROW EXECUTE FUNCTION early()
CREATE TRIGGER late AFTER INSERT OR UPDATE OR DELETE ON seat FOR EACH ROW EXECUTE FUNCTION late()
INSERT INTO seat VALUES (1, 'ann'), (2, 'kept')
> 2 changed
UPDATE seat SET guest = 'bob' WHERE id = 1
> 1 changed
DELETE FROM seat WHERE id = 1
> 1 changed
fails P0001: DELETE FROM seat
SELECT guest, change::text FROM history ORDER BY n
> guest text | change text
> ANN | {"new": {"id": 1, "guest": "ANN"}, "old": null}
> NULL | NULL
> KEPT | {"new": {"id": 2, "guest": "KEPT"}, "old": null}
> NULL | NULL
> BOB | {"new": {"id": 1, "guest": "BOB"}, "old": {"id": 1, "guest": "ANN"}}
> a | {"id": 1, "guest": "ANN"}
> BOB | {"new": null, "old": {"id": 1, "guest": "BOB"}}
> NULL | {"id": 1, "guest": "BOB"}
SELECT * FROM former ORDER BY guest
> id int4 | guest text
> 1 | ANN
> 1 | BOB
> NULL | NULL
> NULL | NULL
refused 0AL01: CREATE OR REPLACE FUNCTION early() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN RETURN CASE WHEN NEW.id = 1 THEN OLD ELSE NEW END; END $$

-- A plain numeric can become a text in a message, but nowhere else.
CREATE FUNCTION crowded() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE taken numeric := (SELECT avg(id) FROM seat);
  BEGIN
    RAISE 'full: %', format('%s', taken) USING DETAIL = ('{taken: ' || taken || '}');
  END $$
CREATE TRIGGER a AFTER INSERT ON former FOR EACH ROW EXECUTE FUNCTION crowded()
CREATE TRIGGER b BEFORE UPDATE ON former FOR EACH ROW EXECUTE FUNCTION crowded()
fails P0001: INSERT INTO former VALUES (1, 'x')
fails P0001: UPDATE former SET id = 2
refused 0AL01: DO $$ DECLARE x numeric := 1.50; BEGIN UPDATE history SET guest = 'x' || x; END $$

refused 0AL01: SELECT pg_trigger_depth()
refused 0AL01: SELECT (now(), now()) OVERLAPS (now(), now())

-- A missing semicolon must not leave a table that rejects all writes.
fails 42601: CREATE OR REPLACE FUNCTION early() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.id := 1 RETURN NEW; END $$
