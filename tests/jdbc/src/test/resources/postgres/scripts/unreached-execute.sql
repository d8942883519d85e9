-- A routine with EXECUTE runs whether or not it reaches that statement, but only by itself.
CREATE TABLE account (id int)
CREATE FUNCTION copy_all() RETURNS void LANGUAGE plpgsql AS $$ DECLARE each record; other record; BEGIN
  INSERT INTO account SELECT id + 1 FROM account;
  FOR each IN SELECT id FROM account LOOP
    BEGIN EXECUTE 'SELECT $1 AS id' INTO other USING each.id;
      IF other IS NOT NULL THEN RAISE NOTICE '%', other.id; END IF;
    EXCEPTION WHEN OTHERS THEN NULL; END;
  END LOOP; END $$
DO $$ BEGIN PERFORM copy_all(); END $$
INSERT INTO account VALUES (1)
> 1 changed
DO $$ BEGIN PERFORM copy_all(); END $$
refused 0AL01: SELECT id, copy_all() FROM account
SELECT id FROM account ORDER BY id
> id int4
> 1
> 2
refused 0AL01: CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN TRUNCATE item; RETURN NEW; END $$
