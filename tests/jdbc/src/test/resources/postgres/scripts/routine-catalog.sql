-- Definitions of routines
CREATE TABLE item (id int PRIMARY KEY, name varchar(20), price numeric(10,2), note text)
CREATE TYPE mood AS ENUM ('good', 'bad')
CREATE FUNCTION plus(a int, b integer DEFAULT 1) RETURNS int LANGUAGE sql IMMUTABLE STRICT
  PARALLEL SAFE COST 10 AS 'SELECT a + b'
CREATE FUNCTION public.half(double precision) RETURNS float8 RETURN $1 / 2
CREATE FUNCTION names(m mood, ids bigint[]) RETURNS TABLE (n item.name%TYPE, k int) LANGUAGE sql
  BEGIN ATOMIC SELECT name, CASE WHEN id > 0 THEN 1 END FROM item; END
CREATE FUNCTION items() RETURNS SETOF item AS $x$ SELECT * FROM item $x$ LANGUAGE 'sql' STABLE
CREATE PROCEDURE pay(who int, INOUT at timestamp with time zone, rest OUT numeric)
  SECURITY DEFINER SET search_path = public, pg_temp LANGUAGE plpgsql AS $$ BEGIN rest := 1; END $$
CREATE FUNCTION touch() RETURNS trigger AS 'BEGIN NEW.note = ''$$;''; RETURN NEW; END' LANGUAGE plpgsql
SELECT routine_name, routine_type, data_type, type_udt_name, external_language, is_deterministic,
  is_null_call, security_type FROM information_schema.routines WHERE routine_schema = 'public'
  ORDER BY 1
> routine_name name | routine_type varchar | data_type varchar | type_udt_name name | external_language varchar | is_deterministic varchar | is_null_call varchar | security_type varchar
> half | FUNCTION | double precision | float8 | SQL | NO | NO | INVOKER
> items | FUNCTION | USER-DEFINED | item | SQL | NO | NO | INVOKER
> names | FUNCTION | record | record | SQL | NO | NO | INVOKER
> pay | PROCEDURE | NULL | NULL | PLPGSQL | NO | NULL | DEFINER
> plus | FUNCTION | integer | int4 | SQL | YES | YES | INVOKER
> touch | FUNCTION | trigger | trigger | PLPGSQL | NO | NO | INVOKER
SELECT routine_name, ordinal_position, parameter_mode, parameter_name, p.data_type, p.udt_name,
  parameter_default FROM information_schema.routines r JOIN information_schema.parameters p
  ON p.specific_name = r.specific_name WHERE routine_schema = 'public' ORDER BY 1, 2
> routine_name name | ordinal_position int4 | parameter_mode varchar | parameter_name name | data_type varchar | udt_name name | parameter_default varchar
> half | 1 | IN | NULL | double precision | float8 | NULL
> names | 1 | IN | m | USER-DEFINED | mood | NULL
> names | 2 | IN | ids | ARRAY | _int8 | NULL
> names | 3 | OUT | n | character varying | varchar | NULL
> names | 4 | OUT | k | integer | int4 | NULL
> pay | 1 | IN | who | integer | int4 | NULL
> pay | 2 | INOUT | at | timestamp with time zone | timestamptz | NULL
> pay | 3 | OUT | rest | numeric | numeric | NULL
> plus | 1 | IN | a | integer | int4 | NULL
> plus | 2 | IN | b | integer | int4 | 1
SELECT routine_definition FROM information_schema.routines WHERE routine_name = 'touch'
> routine_definition varchar
> BEGIN NEW.note = '$$;'; RETURN NEW; END
SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'
> table_name name
> item
fails 42723: CREATE FUNCTION plus(int4, int) RETURNS int RETURN 1
refused 0AL01: CREATE FUNCTION lower(int) RETURNS int RETURN 1
fails 42P13: CREATE OR REPLACE FUNCTION plus(a int, b int = 1) RETURNS bigint RETURN 1
fails 42P13: CREATE OR REPLACE FUNCTION plus(x int, b int = 1) RETURNS int RETURN 1
fails 42P13: CREATE OR REPLACE FUNCTION plus(a int, b int) RETURNS int RETURN 1
fails 42809: CREATE OR REPLACE PROCEDURE plus(a int, b int = 1) LANGUAGE sql AS 'SELECT 1'
fails 42704: CREATE FUNCTION f(a nothing) RETURNS int RETURN 1
fails 42703: CREATE FUNCTION f(a item.nothing%TYPE) RETURNS int RETURN 1
fails 42P13: CREATE FUNCTION f(a int = 1, b int) RETURNS int RETURN 1
fails 42P13: CREATE FUNCTION f(a int, a int) RETURNS int RETURN 1
fails 42P13: CREATE FUNCTION f() RETURNS int AS 'SELECT 1'
fails 42P13: CREATE FUNCTION f() LANGUAGE sql AS 'SELECT 1'
fails 42P13: CREATE FUNCTION f(OUT a int) RETURNS text RETURN 1
fails 3F000: CREATE FUNCTION other.f() RETURNS int RETURN 1
fails 42601: CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN; END'
fails 42804: CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS 'BEGIN RETURN 1; END'
fails 42804: CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN NEXT 1; END'
fails 42601: CREATE PROCEDURE f() LANGUAGE plpgsql AS 'BEGIN EXIT; END'
fails 42601: CREATE PROCEDURE f() LANGUAGE plpgsql AS $$BEGIN RAISE '% %', 1; END$$
fails 42704: CREATE PROCEDURE f() LANGUAGE plpgsql AS 'BEGIN EXCEPTION WHEN nothing THEN END'
CREATE OR REPLACE FUNCTION plus(a int, b int = 2) RETURNS integer RETURN a + b
ALTER FUNCTION plus(int, int) IMMUTABLE SECURITY DEFINER
ALTER ROUTINE plus RENAME TO add
SELECT add(1, add(2))
> add int4
> 5
ALTER ROUTINE add RENAME TO added
warns: ALTER FUNCTION added OWNER TO CURRENT_USER
COMMENT ON FUNCTION added(a int, b int) IS 'It''s a sum'
REVOKE ALL ON FUNCTION added(int, int), half FROM PUBLIC
GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA public TO PUBLIC
SELECT is_deterministic, security_type FROM information_schema.routines WHERE routine_name = 'added'
> is_deterministic varchar | security_type varchar
> YES | DEFINER
fails 42883: DROP FUNCTION plus
fails 42883: DROP FUNCTION added(int)
fails 42883: DROP PROCEDURE added
fails 42809: DROP PROCEDURE added(int, int)
warns: DROP FUNCTION IF EXISTS added(text), other.f
DROP FUNCTION added(int4, int4), half(float8)
DROP PROCEDURE pay(int, timestamptz, numeric)

-- Signatures and conditions follow their types
CREATE TABLE day (m mood, note text)
CREATE TRIGGER t BEFORE INSERT ON day FOR EACH ROW WHEN (NEW.m = 'bad'::mood)
  EXECUTE FUNCTION touch()
ALTER TYPE mood RENAME TO temper
refused 2BP01: ALTER TYPE temper RENAME VALUE 'bad' TO 'poor'
INSERT INTO day (m) VALUES ('good'), ('bad') RETURNING note
> note text
> NULL
> $$;
DROP TABLE day
fails 2BP01: DROP TYPE temper
DROP TYPE temper CASCADE

-- Triggers
CREATE TABLE other (id int, note text)
CREATE TRIGGER t BEFORE INSERT OR UPDATE OF name ON public.item FOR EACH ROW
  WHEN (NEW.price > 0) EXECUTE FUNCTION public.touch()
CREATE TRIGGER t BEFORE UPDATE ON other FOR EACH ROW EXECUTE PROCEDURE touch('a', 1)
fails 42710: CREATE TRIGGER t BEFORE UPDATE ON other FOR EACH ROW EXECUTE FUNCTION touch()
CREATE OR REPLACE TRIGGER t AFTER UPDATE ON other FOR EACH ROW EXECUTE FUNCTION touch('b')
fails 42P01: CREATE TRIGGER u AFTER UPDATE ON missing FOR EACH ROW EXECUTE FUNCTION touch()
fails 42883: CREATE TRIGGER u AFTER UPDATE ON item FOR EACH ROW EXECUTE FUNCTION missing()
fails 42P17: CREATE TRIGGER u AFTER UPDATE ON item FOR EACH ROW EXECUTE FUNCTION items()
fails 42703: CREATE TRIGGER u AFTER UPDATE OF x ON item FOR EACH ROW EXECUTE FUNCTION touch()
fails 42P17: CREATE TRIGGER u AFTER INSERT ON item FOR EACH ROW WHEN (OLD.id > 0)
  EXECUTE FUNCTION touch()
refused 0AL01: CREATE TRIGGER u AFTER INSERT ON item REFERENCING NEW TABLE AS n FOR EACH ROW EXECUTE FUNCTION touch()
COMMENT ON TRIGGER t ON item IS 'Stamps'
ALTER TRIGGER t ON other RENAME TO "U"
ALTER TABLE item RENAME TO article
ALTER TABLE article RENAME price TO cost
ALTER TABLE article RENAME name TO title
ALTER TABLE article ALTER id TYPE bigint, ADD COLUMN code text UNIQUE
ALTER FUNCTION touch() RENAME TO stamp
ALTER TABLE ONLY article DISABLE TRIGGER t
INSERT INTO article (id, cost) VALUES (1, 1) RETURNING note
> note text
> NULL
ALTER TABLE article ENABLE TRIGGER ALL
INSERT INTO article (id, cost) VALUES (2, 1), (3, 0) RETURNING note
> note text
> $$;
> NULL
fails 42704: ALTER TABLE article DISABLE TRIGGER missing
SELECT trigger_name, event_manipulation, event_object_table, action_order, action_statement,
  action_timing FROM information_schema.triggers ORDER BY 3, 2
> trigger_name name | event_manipulation varchar | event_object_table name | action_order int4 | action_statement varchar | action_timing varchar
> t | INSERT | article | 1 | EXECUTE FUNCTION stamp() | BEFORE
> t | UPDATE | article | 1 | EXECUTE FUNCTION stamp() | BEFORE
> U | UPDATE | other | 1 | EXECUTE FUNCTION stamp('b') | AFTER
fails 2BP01: DROP FUNCTION stamp
fails 2BP01: ALTER TABLE article DROP COLUMN code, DROP COLUMN cost
fails 2BP01: ALTER TABLE article DROP COLUMN title
ALTER TABLE article DROP COLUMN title CASCADE
fails 42704: DROP TRIGGER t ON article
CREATE TRIGGER t BEFORE INSERT ON article FOR EACH ROW EXECUTE FUNCTION stamp()
DROP TRIGGER IF EXISTS t ON article
CREATE TRIGGER t BEFORE INSERT ON article FOR EACH ROW EXECUTE FUNCTION stamp()
fails 2BP01: DROP TABLE article
DROP TABLE article CASCADE
SELECT trigger_name FROM information_schema.triggers
> trigger_name name
> U
DROP FUNCTION stamp CASCADE
SELECT trigger_name FROM information_schema.triggers
> trigger_name name
SELECT routine_name FROM information_schema.routines WHERE routine_schema = 'public'
> routine_name name
