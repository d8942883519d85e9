-- A routine with EXECUTE can be defined, and runs as long as it does not reach that statement.
CREATE TABLE account (id int)
warns: CREATE FUNCTION copy_all() RETURNS void LANGUAGE plpgsql AS $$ DECLARE each record; other record; BEGIN
  INSERT INTO account SELECT id + 1 FROM account;
  FOR each IN SELECT id FROM account LOOP
    BEGIN EXECUTE 'SELECT $1 AS id' INTO other USING each.id;
      IF other IS NOT NULL THEN RAISE NOTICE '%', other.id; END IF;
    EXCEPTION WHEN OTHERS THEN NULL; END;
  END LOOP; END $$
DO $$ BEGIN PERFORM copy_all(); END $$
INSERT INTO account VALUES (1)
> 1 changed
refused 0AL01: SELECT copy_all()
refused 0AL01: SELECT id, copy_all() FROM account
SELECT id FROM account
> id int4
> 1
refused 0AL01: CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'SELECT 1'; RETURN NEW; END $$
