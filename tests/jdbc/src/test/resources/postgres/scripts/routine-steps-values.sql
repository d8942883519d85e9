-- A call that runs as steps keeps the meaning of its values, and of the statement around it.
CREATE FUNCTION first_instant() RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE a timestamptz[]; BEGIN
  EXECUTE 'SELECT ARRAY[to_timestamp(1591012800), NULL]' INTO a;
  RETURN extract(epoch FROM a[1]); END $$
SET TIME ZONE 'Asia/Tokyo'
SELECT first_instant()
> first_instant int8
> 1591012800
SET TIME ZONE 'UTC'
CREATE TABLE amount (n int)
INSERT INTO amount VALUES (2), (10)
> 2 changed
CREATE FUNCTION negated(a text) RETURNS int LANGUAGE plpgsql AS $$ DECLARE r int; BEGIN
  EXECUTE 'SELECT -' || a INTO r; RETURN r; END $$
SELECT negated(n::text) FROM amount ORDER BY n LIMIT 1
> negated int4
> -2
refused 0AL01: SELECT negated(n::text) FROM amount ORDER BY 1 LIMIT 1
refused 0AL01: SELECT negated(n::text) AS n FROM amount ORDER BY n LIMIT 1
SELECT (coalesce(negated('1'), 1.5) / 2)::float8 AS half
> half float8
> -0.5
refused 0AL01: SELECT max(negated('1')) FILTER (WHERE false)
refused 0AL01: DO $$ DECLARE r int; BEGIN WITH amount AS (SELECT 7 AS n)
  SELECT * INTO r FROM negated((SELECT max(n)::text FROM amount)); END $$
refused 0AL01: DO $$ BEGIN WITH amount AS (SELECT 7 AS n)
  INSERT INTO amount SELECT negated(n::text) FROM amount; END $$
CREATE PROCEDURE run(statement text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE statement; END $$
fails 42601: CALL run('SET')
fails 42601: CALL run('SET app.')
