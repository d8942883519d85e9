-- BEFORE triggers in every form of write.
CREATE TYPE mood AS ENUM ('new', 'used')
CREATE TABLE rate (id int PRIMARY KEY, factor numeric(4,2), label text)
INSERT INTO rate VALUES (1, 1.19, 'full'), (2, 1.07, 'low')
> 2 changed
CREATE TABLE item (id serial PRIMARY KEY, name varchar(8) NOT NULL UNIQUE, rate int DEFAULT 1,
  net numeric(8,2) DEFAULT 1, gross numeric(8,2) NOT NULL CHECK (gross < 1000), log text,
  twice numeric(9,2) GENERATED ALWAYS AS (gross * 2) STORED, state mood, doc jsonb, tags text[],
  weight float8, updated_at timestamptz)
CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE f numeric(4,2);
  BEGIN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.name = lower(coalesce(NEW.name, 'unnamed'));
    SELECT factor INTO f FROM rate WHERE id = NEW.rate;
    IF NOT FOUND THEN
      RAISE 'no rate % for % % %', NEW.rate, NEW.net, NEW.state, NEW.doc USING ERRCODE = '23503';
    END IF;
    NEW.gross := NEW.net * f;
    IF TG_OP = 'INSERT' THEN NEW.state := 'new'; NEW.weight := NEW.weight / 2;
    ELSIF NEW.net <> OLD.net THEN NEW.state := 'used'; NEW.doc := jsonb_build_object('was', OLD.net);
      NEW.tags := array_append(OLD.tags, 'x');
    END IF;
    RETURN NEW;
  END $$
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.log := concat(NEW.log, TG_ARGV[0], left(TG_OP, 1), TG_ARGV[1]); RETURN NEW; END $$
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.updated_at = now(); RETURN NEW; END $$
CREATE TRIGGER c BEFORE UPDATE OF gross, rate ON item FOR EACH ROW EXECUTE FUNCTION note('c')
CREATE TRIGGER b BEFORE INSERT OR UPDATE ON item FOR EACH ROW WHEN (NEW.gross > 10)
  EXECUTE FUNCTION note('b', 7)
CREATE TRIGGER a BEFORE INSERT OR UPDATE OR DELETE ON item FOR EACH ROW EXECUTE FUNCTION fill()
CREATE TRIGGER d BEFORE UPDATE ON item FOR EACH ROW EXECUTE FUNCTION touch()
INSERT INTO item DEFAULT VALUES RETURNING *
> id serial | name varchar | rate int4 | net numeric | gross numeric | log text | twice numeric | state mood | doc jsonb | tags _text | weight float8 | updated_at timestamptz
> 1 | unnamed | 1 | 1.00 | 1.19 | NULL | 2.38 | new | NULL | NULL | NULL | NULL
INSERT INTO item (name, net, weight) VALUES ('PEN', 9.999, 1) RETURNING *
> id serial | name varchar | rate int4 | net numeric | gross numeric | log text | twice numeric | state mood | doc jsonb | tags _text | weight float8 | updated_at timestamptz
> 2 | pen | 1 | 10.00 | 11.90 | bI7 | 23.80 | new | NULL | NULL | 0.5 | NULL
INSERT INTO item (name, rate) VALUES ('A', DEFAULT), (5, 2) RETURNING *
> id serial | name varchar | rate int4 | net numeric | gross numeric | log text | twice numeric | state mood | doc jsonb | tags _text | weight float8 | updated_at timestamptz
> 3 | a | 1 | 1.00 | 1.19 | NULL | 2.38 | new | NULL | NULL | NULL | NULL
> 4 | 5 | 2 | 1.00 | 1.07 | NULL | 2.14 | new | NULL | NULL | NULL | NULL
INSERT INTO item (name, rate, weight) SELECT upper(label), id, id FROM rate ORDER BY id RETURNING *
> id serial | name varchar | rate int4 | net numeric | gross numeric | log text | twice numeric | state mood | doc jsonb | tags _text | weight float8 | updated_at timestamptz
> 5 | full | 1 | 1.00 | 1.19 | NULL | 2.38 | new | NULL | NULL | 0.5 | NULL
> 6 | low | 2 | 1.00 | 1.07 | NULL | 2.14 | new | NULL | NULL | 1 | NULL
WITH n AS (SELECT 'W' AS s) INSERT INTO item (name) SELECT s FROM n UNION ALL SELECT 'V' RETURNING *
> id serial | name varchar | rate int4 | net numeric | gross numeric | log text | twice numeric | state mood | doc jsonb | tags _text | weight float8 | updated_at timestamptz
> 7 | w | 1 | 1.00 | 1.19 | NULL | 2.38 | new | NULL | NULL | NULL | NULL
> 8 | v | 1 | 1.00 | 1.19 | NULL | 2.38 | new | NULL | NULL | NULL | NULL
UPDATE item SET net = net + 10 WHERE id = 1 RETURNING gross, twice, log, updated_at IS NULL
> gross numeric | twice numeric | log text | ?column? bool
> 13.09 | 26.18 | bU7 | f
UPDATE item AS i SET (rate, name) = (2, upper(i.name) || 'X') WHERE id < 3
> 2 changed
UPDATE item SET (rate, net) = (SELECT id, factor FROM rate WHERE id = 2) WHERE id = 3
> 1 changed
UPDATE item SET net = r.factor * 20 FROM rate r WHERE r.label = item.name
> 2 changed
UPDATE item SET net = (SELECT max(net) FROM item) + 1, gross = NULL WHERE id > 6
> 2 changed
INSERT INTO item (name, net) VALUES ('A', 50), ('Z', 2) ON CONFLICT (name)
  DO UPDATE SET net = excluded.gross WHERE item.id > 0 RETURNING name, net, gross, log
> name varchar | net numeric | gross numeric | log text
> a | 59.50 | 63.67 | cUbU7
> z | 2.00 | 2.38 | NULL
INSERT INTO item AS i (name) SELECT label FROM rate ON CONFLICT (name) DO UPDATE SET net = i.net + 1
> 2 changed
INSERT INTO item (name) VALUES ('Z') ON CONFLICT DO NOTHING
> 0 changed
UPDATE item SET net = 3 WHERE id = (SELECT id FROM item ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
> 1 changed
fails 23505: INSERT INTO item (name) VALUES ('Z')
fails 23514: UPDATE item SET net = 900
fails 23502: UPDATE item SET net = NULL
fails 23503: UPDATE item SET rate = id
fails 23503: INSERT INTO item (name, rate) VALUES ('z', 9) ON CONFLICT DO NOTHING
UPDATE item SET rate = 9 WHERE id < 0
> 0 changed
DELETE FROM item WHERE id = 4
> 1 changed
refused 0AL01: MERGE INTO item USING rate r ON item.id = r.id WHEN MATCHED THEN UPDATE SET net = 1
refused 0AL01: WITH rate AS (SELECT 1 AS id, 0 AS factor) UPDATE item SET net = 1
refused 0AL01: CREATE TRIGGER plain AFTER INSERT ON rate BEGIN UPDATE item SET net = 1; END

-- Changes of the table fire nothing.
ALTER TABLE item ALTER net TYPE numeric(9,3) USING net + 1
ALTER TABLE item ADD COLUMN token uuid NOT NULL DEFAULT gen_random_uuid()
ALTER TABLE item ADD COLUMN number serial
ALTER TYPE mood RENAME VALUE 'used' TO 'worn'
ALTER TABLE item DISABLE TRIGGER USER
UPDATE item SET gross = 500 WHERE id = 1
> 1 changed
SELECT name, rate, net, gross, twice, log, state, doc, tags, updated_at IS NULL FROM item ORDER BY id
> name varchar | rate int4 | net numeric | gross numeric | twice numeric | log text | state mood | doc jsonb | tags _text | ?column? bool
> unnamedx | 2 | 4.000 | 500.00 | 1000.00 | bU7bU7cU | worn | {"was": 11.00} | {x,x} | f
> penx | 2 | 11.000 | 10.70 | 21.40 | bI7bU7cU | new | NULL | NULL | f
> a | 2 | 60.500 | 63.67 | 127.34 | cUbU7 | worn | {"was": 1.07} | {x,x} | f
> full | 1 | 25.800 | 29.51 | 59.02 | bU7bU7 | worn | {"was": 23.80} | {x,x} | f
> low | 2 | 23.400 | 23.97 | 47.94 | bU7bU7 | worn | {"was": 21.40} | {x,x} | f
> w | 1 | 25.800 | 29.51 | 59.02 | bU7cU | worn | {"was": 1.00} | {x} | f
> v | 1 | 25.800 | 29.51 | 59.02 | bU7cU | worn | {"was": 1.00} | {x} | f
> z | 1 | 3.000 | 2.38 | 4.76 | NULL | new | NULL | NULL | t

-- A trigger sees the random values that are stored, and draws its own for each row.
CREATE TABLE pair (n int, a uuid DEFAULT gen_random_uuid(), b uuid, c uuid, d uuid)
CREATE FUNCTION twin() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.b := NEW.a; NEW.c := gen_random_uuid(); NEW.d := NEW.c; RETURN NEW; END $$
CREATE TRIGGER twin BEFORE INSERT OR UPDATE ON pair FOR EACH ROW EXECUTE FUNCTION twin()
CREATE VIEW twins AS SELECT count(DISTINCT a) x, count(DISTINCT c) y FROM pair WHERE a = b AND c = d
INSERT INTO pair (n) VALUES (1), (2)
> 2 changed
INSERT INTO pair (n, a) SELECT id, gen_random_uuid() FROM rate
> 2 changed
INSERT INTO pair DEFAULT VALUES
> 1 changed
SELECT * FROM twins
> x int8 | y int8
> 5 | 5
UPDATE pair SET a = gen_random_uuid()
> 5 changed
SELECT * FROM twins
> x int8 | y int8
> 5 | 5
UPDATE pair SET a = gen_random_uuid() FROM rate WHERE rate.id = n
> 4 changed
SELECT * FROM twins
> x int8 | y int8
> 5 | 5

-- Whole rows, the table's own rows, and keys.
CREATE TABLE page (id serial PRIMARY KEY, body text, version int DEFAULT 0, place int)
CREATE FUNCTION versioned() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF TG_TABLE_NAME = 'other' THEN NEW.missing := 1; END IF;
  IF ROW(NEW.*) IS DISTINCT FROM ROW(OLD.*) AND NEW IS DISTINCT FROM OLD AND NEW.body <> 'no' THEN
    NEW.version = OLD.version + 1; RETURN NEW;
  ELSE RETURN OLD; END IF; END $$
CREATE TRIGGER v BEFORE UPDATE ON page FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*)
  EXECUTE PROCEDURE versioned()
CREATE FUNCTION placed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  SELECT coalesce(max(place), 0) + 1 INTO NEW.place FROM page; RETURN NEW; END $$
CREATE TRIGGER p BEFORE INSERT ON page FOR EACH ROW EXECUTE FUNCTION placed()
INSERT INTO page (body) VALUES ('a')
> 1 changed
INSERT INTO page (body) VALUES ('b')
> 1 changed
refused 0AL01: INSERT INTO page (body) VALUES ('c'), ('d')
UPDATE page SET body = 'a' RETURNING *
> id serial | body text | version int4 | place int4
> 1 | a | 0 | 1
> 2 | a | 1 | 2
UPDATE page SET body = 'no' RETURNING *
> id serial | body text | version int4 | place int4
> 1 | a | 0 | 1
> 2 | a | 1 | 2
CREATE OR REPLACE FUNCTION placed() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.place := NEW.id; RETURN NEW; END'
INSERT INTO page (body) VALUES ('c') RETURNING *
> id serial | body text | version int4 | place int4
> 3 | c | 0 | 3
DELETE FROM page WHERE id = 3
> 1 changed
INSERT INTO page (body) VALUES ('d'), ('e') RETURNING *
> id serial | body text | version int4 | place int4
> 4 | d | 0 | 4
> 5 | e | 0 | 5
INSERT INTO page (body) SELECT label FROM rate ORDER BY id DESC RETURNING *
> id serial | body text | version int4 | place int4
> 6 | low | 0 | 6
> 7 | full | 0 | 7
INSERT INTO page (id) VALUES (DEFAULT) RETURNING *
> id serial | body text | version int4 | place int4
> 8 | NULL | 0 | 8
INSERT INTO page (id) VALUES (20), (21) RETURNING *
> id serial | body text | version int4 | place int4
> 20 | NULL | 0 | 20
> 21 | NULL | 0 | 21
refused 0AL01: INSERT INTO page (id) VALUES (22), (DEFAULT)
CREATE SEQUENCE numbers START 50
CREATE TABLE ticket (id bigint PRIMARY KEY DEFAULT nextval('numbers'), place int)
CREATE TRIGGER p BEFORE INSERT ON ticket FOR EACH ROW EXECUTE FUNCTION placed()
INSERT INTO ticket (place) VALUES (0), (0) RETURNING *
> id bigserial | place int4
> 50 | 50
> 51 | 51
refused 0AL01: CREATE OR REPLACE FUNCTION placed() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN RETURN NULL; END'
CREATE FUNCTION writing() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN DELETE FROM rate; RETURN NEW; END'
refused 0AL01: CREATE TRIGGER w BEFORE INSERT ON page FOR EACH ROW EXECUTE FUNCTION writing()

-- The actions of foreign keys fire triggers, too.
CREATE TABLE firm (id int PRIMARY KEY)
CREATE TABLE team (id int PRIMARY KEY, firm int REFERENCES firm ON DELETE CASCADE)
CREATE TABLE person (id int PRIMARY KEY, team int, log text, updated_at timestamp,
  boss int REFERENCES person ON DELETE SET NULL ON UPDATE CASCADE)
CREATE TRIGGER n BEFORE UPDATE ON person FOR EACH ROW EXECUTE FUNCTION note()
CREATE TRIGGER t BEFORE UPDATE ON person FOR EACH ROW EXECUTE FUNCTION touch()
ALTER TABLE person ADD CONSTRAINT member FOREIGN KEY (team) REFERENCES team
  ON DELETE SET NULL ON UPDATE CASCADE
INSERT INTO firm VALUES (1), (2)
> 2 changed
INSERT INTO team VALUES (1, 1), (2, 2), (3, 2), (4, 2)
> 4 changed
INSERT INTO person (id, team, boss) VALUES (1, 1, 1), (2, 1, 1), (3, 2, 2), (4, 3, 3), (5, 4, NULL)
> 5 changed
DELETE FROM firm WHERE id = 1
> 1 changed
UPDATE team SET id = id
> 3 changed
UPDATE team SET id = 20 WHERE id = 2
> 1 changed
refused 0AL01: UPDATE person SET id = 10 WHERE id = 1
DELETE FROM person WHERE id = 1
> 1 changed
SELECT id, team, boss, log, updated_at IS NULL FROM person ORDER BY id
> id int4 | team int4 | boss int4 | log text | ?column? bool
> 2 | NULL | NULL | UU | f
> 3 | 20 | 2 | U | f
> 4 | 3 | 3 | NULL | t
> 5 | 4 | NULL | NULL | t
UPDATE person SET id = id + 100
> 4 changed
refused 0AL01: REPLACE INTO team VALUES (3, 2)
ALTER TABLE team RENAME TO crew
ALTER TABLE person RENAME team TO crew
ALTER TABLE person ALTER crew TYPE bigint
ALTER TABLE crew ALTER id TYPE bigint
CREATE OR REPLACE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.log := concat(NEW.log, OLD.crew); RETURN NEW; END'
DELETE FROM crew WHERE id = 3
> 1 changed
ALTER TABLE person DROP CONSTRAINT member
DELETE FROM crew WHERE id = 4
> 1 changed
SELECT id, crew, boss, log FROM person ORDER BY id
> id int4 | crew int8 | boss int4 | log text
> 102 | NULL | NULL | UUU
> 103 | 20 | 102 | UUU
> 104 | NULL | 103 | UU3
> 105 | 4 | NULL | U
TRUNCATE person
DROP TABLE person

-- A guard.
CREATE FUNCTION frozen() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  RAISE EXCEPTION '% on % is forbidden', TG_OP, TG_TABLE_NAME; END $$
CREATE TRIGGER frozen BEFORE UPDATE OR DELETE ON crew FOR EACH ROW EXECUTE FUNCTION frozen()
fails P0001: UPDATE crew SET firm = 2
fails P0001: UPDATE crew SET id = 2
fails P0001: DELETE FROM crew
fails P0001: DELETE FROM firm
UPDATE crew SET firm = 2 WHERE id = 0
> 0 changed
DELETE FROM crew WHERE id = 0
> 0 changed
ALTER TABLE crew ALTER firm TYPE smallint
TRUNCATE crew
INSERT INTO crew VALUES (1, 2)
> 1 changed
fails P0001: DELETE FROM crew
DROP FUNCTION frozen CASCADE
DELETE FROM crew
> 1 changed

-- A function that returns a copy of NEW, and sends a notice.
CREATE FUNCTION copied() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE _new record; BEGIN
  _new := NEW; _new."place" = 7; RAISE NOTICE 'copied'; RETURN _new; END $$
warns: CREATE TRIGGER copied BEFORE UPDATE ON ticket FOR EACH ROW EXECUTE FUNCTION copied()
UPDATE ticket SET place = 1 RETURNING *
> id bigserial | place int4
> 50 | 7
> 51 | 7
refused 0AL01: UPDATE ticket SET place = lockstep_v0_1 FROM (SELECT 1 AS lockstep_v0_1) s

-- OLD is NULL in an INSERT.
CREATE TABLE history (n int, was jsonb)
CREATE FUNCTION remember() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.was := to_jsonb(OLD); RETURN NEW; END'
CREATE TRIGGER r BEFORE INSERT OR UPDATE ON history FOR EACH ROW EXECUTE FUNCTION remember()
INSERT INTO history (n) VALUES (1) RETURNING *
> n int4 | was jsonb
> 1 | NULL
UPDATE history SET n = 2 RETURNING *
> n int4 | was jsonb
> 2 | {"n": 1, "was": null}

-- With a BEFORE trigger, every UPDATE counts as one of the generated columns.
CREATE TABLE square (label text, side int, area int GENERATED ALWAYS AS (side * side) STORED)
INSERT INTO square VALUES ('a', 1)
> 1 changed
CREATE FUNCTION widen() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.side := NEW.side + 1; RETURN NEW; END'
CREATE FUNCTION note_area() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN INSERT INTO history (n) VALUES (NEW.area); RETURN NEW; END'
CREATE TRIGGER widen BEFORE UPDATE OF area ON square FOR EACH ROW EXECUTE FUNCTION widen()
CREATE TRIGGER note AFTER UPDATE OF area ON square FOR EACH ROW EXECUTE FUNCTION note_area()
UPDATE square SET side = 2 RETURNING *
> label text | side int4 | area int4
> a | 3 | 9
UPDATE square SET label = 'b' RETURNING *
> label text | side int4 | area int4
> b | 4 | 16
SELECT n FROM history ORDER BY n
> n int4
> 2
> 9
> 16
