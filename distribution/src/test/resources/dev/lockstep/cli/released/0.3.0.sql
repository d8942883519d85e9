-- The objects that 0.3.0 has added.
CREATE TYPE mood AS ENUM ('sad', 'it''s ok', 'glad');
ALTER TYPE mood ADD VALUE 'calm' BEFORE 'glad';
CREATE DOMAIN credit AS NUMERIC(10,2) NOT NULL DEFAULT 5 CHECK (VALUE >= 0);
CREATE DOMAIN attitude AS mood CHECK (VALUE <> 'sad');

CREATE TABLE person (
  id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  mail CITEXT UNIQUE,
  nick CITEXT,
  badge SERIAL,
  locker BIGINT,
  feels mood DEFAULT 'calm',
  stance attitude,
  balance credit,
  profile JSONB,
  tags TEXT[],
  moods mood[],
  photo BYTEA,
  boss INT REFERENCES person (id) DEFERRABLE INITIALLY DEFERRED
);
CREATE SEQUENCE locker_numbers START WITH 500 OWNED BY person.locker;
ALTER TABLE person ALTER COLUMN locker SET DEFAULT nextval('locker_numbers');
CREATE INDEX by_nick ON person (nick);
CREATE INDEX by_city ON person ((profile ->> 'city'));
CREATE INDEX glad_people ON person (badge) WHERE feels = 'glad';
CREATE INDEX by_profile ON person USING gin (profile);
CREATE VIEW cheerful AS SELECT id, feels AS humour, tags[1] AS first_tag FROM person WHERE feels > 'it''s ok';
INSERT INTO person (mail, nick, feels, stance, profile, tags, moods, photo) VALUES
  ('Émile@x.org', 'Émi', 'glad', 'glad', '{"city": "Lyon", "a": 1.50}', ARRAY['a,b', NULL], '{sad,calm}', '\x00ff'),
  ('bob@x.org', 'Bob', 'sad', NULL, '{}', '{}', NULL, NULL);

CREATE TABLE backlog (score INT, person_id INT);
INSERT INTO backlog VALUES (9, 99);
ALTER TABLE backlog ADD CONSTRAINT low CHECK (score < 5) NOT VALID;
ALTER TABLE backlog ADD CONSTRAINT of_person FOREIGN KEY (person_id) REFERENCES person (id) NOT VALID;

-- A routine's body keeps the names that it was written with, so no test renames these for good.
CREATE TABLE account (id SERIAL PRIMARY KEY, funds NUMERIC(10,2) NOT NULL, touched INT DEFAULT 0);
CREATE TABLE journal (line SERIAL PRIMARY KEY, entry TEXT);
CREATE FUNCTION twice(n INT) RETURNS INT IMMUTABLE RETURN n * 2;
CREATE FUNCTION rich(least_funds NUMERIC) RETURNS TABLE (who INT) LANGUAGE sql STABLE
  AS $$ SELECT id FROM account WHERE funds >= least_funds $$;
CREATE PROCEDURE pay(payer INT, cost NUMERIC) LANGUAGE plpgsql AS $$
BEGIN
  UPDATE account SET funds = funds - cost WHERE id = payer AND funds >= cost;
  IF NOT FOUND THEN RAISE EXCEPTION 'too poor'; END IF;
END $$;
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN NEW.touched := OLD.touched + 1; RETURN NEW; END $$;
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO journal (entry) VALUES (TG_OP || ' ' || NEW.funds); RETURN NULL; END $$;
CREATE TRIGGER touching BEFORE UPDATE ON account FOR EACH ROW EXECUTE FUNCTION touch();
CREATE TRIGGER noting AFTER INSERT OR UPDATE OF funds ON account FOR EACH ROW
  WHEN (NEW.funds > 0) EXECUTE FUNCTION note();
CREATE TRIGGER resting AFTER UPDATE ON account FOR EACH ROW EXECUTE FUNCTION note();
ALTER TABLE account DISABLE TRIGGER resting;
CREATE VIEW doubled AS SELECT twice(badge) AS twofold FROM person;
INSERT INTO account (funds) VALUES (10);

COMMENT ON VIEW cheerful IS 'Calm or glad';
COMMENT ON FUNCTION twice(INT) IS 'Doubles';
