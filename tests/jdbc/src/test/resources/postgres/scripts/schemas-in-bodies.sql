-- A body finds its tables and overloads on its routine's own path, or else on its caller's.
CREATE SCHEMA tenant
CREATE SCHEMA tools
CREATE TABLE public.ticket (id int, closed boolean)
CREATE TABLE tenant.ticket (id int, closed boolean)
CREATE TABLE tools.ticket (id int, closed boolean)
CREATE TABLE public.history (note text)
CREATE TABLE tenant.history (note text)
INSERT INTO public.ticket VALUES (1, true), (2, true), (3, false)
> 3 changed
INSERT INTO tenant.ticket VALUES (7, true), (8, false)
> 2 changed
CREATE FUNCTION tickets() RETURNS bigint LANGUAGE sql STABLE AS $$ SELECT count(*) FROM ticket $$
CREATE FUNCTION tools.counted() RETURNS bigint LANGUAGE sql STABLE AS $$ SELECT count(*) FROM ticket $$
CREATE FUNCTION fixed() RETURNS bigint LANGUAGE sql STABLE SET search_path = public AS $$ SELECT tickets() $$
CREATE FUNCTION defined() RETURNS bigint LANGUAGE sql SECURITY DEFINER AS $$ SELECT count(*) FROM ticket $$
CREATE PROCEDURE purge() LANGUAGE sql SECURITY DEFINER AS $$ DELETE FROM ticket WHERE closed $$
CREATE VIEW histories AS SELECT 'public' AS place, note FROM public.history UNION ALL SELECT 'tenant', note FROM tenant.history

-- A routine's own schema is not searched.
CREATE TABLE tools.secret (n int)
CREATE FUNCTION tools.secrets() RETURNS bigint LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM secret); END $$
CREATE FUNCTION tools.pinned() RETURNS bigint LANGUAGE plpgsql SET search_path = public AS $$ BEGIN RETURN (SELECT count(*) FROM secret); END $$
fails 42P01: SELECT tools.secrets()
fails 42P01: SELECT tools.pinned()
SELECT tools.counted()
> counted int8
> 3

-- Views.
CREATE VIEW dashboard AS SELECT tickets() AS tickets, fixed()
CREATE VIEW listed (a, b) AS SELECT id, tickets() + id FROM ticket ORDER BY id
CREATE VIEW outer_view AS SELECT d.tickets * 10 AS tenfold FROM dashboard d
CREATE VIEW tools.own AS SELECT tools.counted()
CREATE FUNCTION through_view() RETURNS bigint LANGUAGE sql STABLE AS $$ SELECT tickets FROM public.dashboard $$
CREATE FUNCTION tenants_view() RETURNS bigint LANGUAGE sql STABLE SET search_path = tenant, public AS $$ SELECT dashboard.tickets FROM dashboard $$
CREATE VIEW around AS SELECT tenants_view()
CREATE MATERIALIZED VIEW kept AS SELECT tickets()
SELECT * FROM dashboard
> tickets int8 | fixed int8
> 3 | 3
SELECT * FROM tools.own
> counted int8
> 3
SELECT * FROM around
> tenants_view int8
> 2
SELECT tenants_view(), through_view(), 1 AS one FROM ticket WHERE id = 1
> tenants_view int8 | through_view int8 | one int4
> 2 | 3 | 1
SET search_path = tenant, public
SELECT * FROM dashboard
> tickets int8 | fixed int8
> 2 | 3
TABLE dashboard
> tickets int8 | fixed int8
> 2 | 3
SELECT public.dashboard.tickets, x.c FROM public.dashboard, listed AS x (c) WHERE c > ? ORDER BY 2
? integer 1
> tickets int8 | c int4
> 2 | 2
> 2 | 3
SELECT * FROM listed
> a int4 | b int8
> 1 | 3
> 2 | 4
> 3 | 5
SELECT to_jsonb(dashboard) FROM dashboard
> to_jsonb jsonb
> {"fixed": 3, "tickets": 2}
SELECT * FROM outer_view
> tenfold int8
> 20
SELECT counted FROM tools.own
> counted int8
> 2
SELECT through_view()
> through_view int8
> 2
SELECT id, through_view() FROM ticket ORDER BY 1
> id int4 | through_view int8
> 7 | 2
> 8 | 2
SELECT id FROM ticket WHERE id - 5 IN (SELECT tickets FROM dashboard)
> id int4
> 7
refused 0AL01: WITH tenant∷ticket AS (SELECT 1) SELECT * FROM dashboard
WITH dashboard AS (SELECT 5 AS n) SELECT * FROM dashboard, public.dashboard d
> n int4 | tickets int8 | fixed int8
> 5 | 2 | 3
WITH dashboard AS (SELECT tickets + 100 AS n FROM dashboard) SELECT * FROM dashboard
> n int8
> 102
CREATE TABLE copied AS SELECT * FROM dashboard
SELECT * FROM copied
> tickets int8 | fixed int8
> 2 | 3
SELECT * FROM kept
> tickets int8
> 3
REFRESH MATERIALIZED VIEW kept
SELECT * FROM kept
> tickets int8
> 2
SELECT defined(), fixed()
> defined int8 | fixed int8
> 2 | 3

-- A table that is younger than a view hides the one that its function used to find.
CREATE TABLE public.late (n int)
CREATE FUNCTION public.lates() RETURNS bigint LANGUAGE sql STABLE AS $$ SELECT count(*) FROM late $$
CREATE VIEW tenant.lateness AS SELECT lates()
CREATE TABLE tenant.late AS SELECT 1 AS n
SELECT * FROM lateness
> lates int8
> 1

-- A path can lead the function of a view back to that view.
CREATE VIEW tools.late AS SELECT lates FROM tenant.lateness WHERE lates > 0
SET search_path = tools, public
fails 54001: SELECT * FROM tenant.lateness
SET search_path = tenant, public

-- The current schema.
CREATE FUNCTION public.home() RETURNS text LANGUAGE plpgsql SET search_path = public AS $$ BEGIN RETURN current_schema(); END $$
CREATE FUNCTION public.homes() RETURNS text LANGUAGE sql SET search_path = tools, public AS $$ SELECT current_schema || array_to_string(current_schemas(false), '+') $$
CREATE FUNCTION public.here() RETURNS text LANGUAGE sql STABLE AS $$ SELECT current_schema() $$
CREATE FUNCTION public.has_secret() RETURNS boolean LANGUAGE sql SET search_path = tools AS $$ SELECT to_regclass('secret') IS NOT NULL $$
CREATE FUNCTION public.setting() RETURNS text LANGUAGE sql SET search_path = tools, "$user" AS $$ SELECT pg_catalog.current_setting('search_path', true) $$
SELECT setting()
> setting text
> tools, "$user"
SELECT setting() FROM ticket WHERE id = 7
> setting text
> tools, "$user"
CREATE VIEW public.place AS SELECT here()
SELECT home()
> home text
> public
SELECT homes()
> homes text
> toolstools+public
SELECT has_secret()
> has_secret bool
> t
SELECT home(), homes(), here(), has_secret() FROM ticket WHERE id = 7
> home text | homes text | here text | has_secret bool
> public | toolstools+public | tenant | t
SELECT * FROM place
> here text
> tenant

-- Triggers, also those that a routine with a path of its own fires.
CREATE TABLE public.task (id int PRIMARY KEY, seen bigint)
CREATE FUNCTION public.count_tickets() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.seen := (SELECT count(*) FROM ticket); RETURN NEW; END $$
CREATE FUNCTION public.note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO history VALUES (TG_NAME || NEW.id); RETURN NULL; END $$
CREATE TRIGGER counting BEFORE INSERT ON task FOR EACH ROW EXECUTE FUNCTION count_tickets()
CREATE TRIGGER noting AFTER INSERT ON task FOR EACH ROW EXECUTE FUNCTION note()
CREATE CONSTRAINT TRIGGER deferring AFTER UPDATE ON task INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()
CREATE PROCEDURE public.add_task(n int) LANGUAGE sql SET search_path = public AS $$ INSERT INTO task (id) SELECT n + tickets() FROM ticket WHERE id = 1 $$
CREATE PROCEDURE public.add_dynamic(n int) LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'INSERT INTO public.task (id) SELECT ' || n || ' + tickets() FROM public.ticket WHERE id = 1'; END $$
INSERT INTO task (id) VALUES (1)
> 1 changed
CALL add_task(10)
CALL add_dynamic(20)
UPDATE task SET id = id WHERE id = 1
> 1 changed
SELECT * FROM task ORDER BY id
> id int4 | seen int8
> 1 | 2
> 13 | 3
> 22 | 2
SELECT * FROM histories ORDER BY 1, 2
> place text | note text
> public | noting13
> tenant | deferring1
> tenant | noting1
> tenant | noting22

-- SQLite runs a BEFORE DELETE trigger by itself, so that cannot follow the path.
CREATE FUNCTION public.guard() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF EXISTS (SELECT 1 FROM ticket WHERE id = OLD.id) THEN RAISE 'in use'; END IF; RETURN OLD; END $$
CREATE TRIGGER guarding BEFORE DELETE ON task FOR EACH ROW EXECUTE FUNCTION guard()
refused 0AL01: DELETE FROM task WHERE id = 1
INSERT INTO task (id) VALUES (8)
> 1 changed
ALTER FUNCTION guard() SET search_path = tenant
fails P0001: DELETE FROM task WHERE id = 8
DELETE FROM task WHERE id = 1
> 1 changed
CREATE TABLE public.subtask (task int REFERENCES task ON DELETE SET NULL, seen bigint)
CREATE TRIGGER counting BEFORE UPDATE ON subtask FOR EACH ROW EXECUTE FUNCTION count_tickets()
refused 0AL01: DELETE FROM task WHERE id = 13

-- A default follows the path. A check, an index and a generated column cannot.
CREATE FUNCTION public.rate() RETURNS int LANGUAGE sql IMMUTABLE AS $$ SELECT 1 $$
CREATE FUNCTION public.rated(n int) RETURNS int LANGUAGE sql IMMUTABLE AS $$ SELECT n * rate() $$
CREATE TABLE public.priced (id int, price int DEFAULT rated(10), origin text DEFAULT here())
CREATE TABLE public.checked (n int CHECK (rated(n) < 10))
CREATE TABLE public.indexed (n int)
CREATE UNIQUE INDEX ON public.indexed (rated(n))
CREATE TABLE public.derived (n int, m int GENERATED ALWAYS AS (rated(n)) STORED)
CREATE TABLE tenant.priced_too (price int DEFAULT rated(10))
CREATE VIEW tenant.rates AS SELECT rated(10)
INSERT INTO checked VALUES (6)
> 1 changed
INSERT INTO priced (id) VALUES (1)
> 1 changed
CREATE FUNCTION tenant.rate() RETURNS int LANGUAGE sql IMMUTABLE AS $$ SELECT 2 $$
INSERT INTO priced (id) VALUES (2)
> 1 changed
INSERT INTO priced VALUES (3, DEFAULT, 'given')
> 1 changed
SELECT * FROM priced ORDER BY id
> id int4 | price int4 | origin text
> 1 | 10 | tenant
> 2 | 20 | tenant
> 3 | 20 | given
INSERT INTO priced_too DEFAULT VALUES RETURNING price
> price int4
> 20
SELECT * FROM rates
> rated int4
> 20
refused 0AL01: INSERT INTO checked VALUES (6)
refused 0AL01: INSERT INTO indexed VALUES (6)
refused 0AL01: INSERT INTO derived VALUES (6)
refused 0AL01: ALTER TABLE priced ADD COLUMN other int DEFAULT rated(1)
DELETE FROM checked
> 1 changed
ALTER TABLE priced ALTER price TYPE bigint USING rated(price)
SELECT price FROM priced ORDER BY id
> price int8
> 20
> 40
> 40

-- Overloads are chosen across the path. Of equal signatures, the first counts.
CREATE FUNCTION tenant.cents(n int) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT 'tenant int' $$
CREATE FUNCTION public.cents(n integer) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT 'public int' $$
CREATE FUNCTION public.cents(n numeric) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT 'public numeric' $$
CREATE FUNCTION public.cents(a int, b int) RETURNS SETOF int LANGUAGE sql AS $$ VALUES (a), (b) $$
CREATE FUNCTION public.both_cents() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN cents(1) || cents(1.5); END $$
CREATE PROCEDURE tenant.log(n int) LANGUAGE sql AS $$ INSERT INTO history VALUES ('int') $$
CREATE PROCEDURE public.log(t text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'INSERT INTO history VALUES (''text'')'; END $$
SELECT cents(1.57)
> cents text
> public numeric
SELECT cents(1)
> cents text
> tenant int
SELECT cents(n => 1.57), cents(id), public.cents(1) FROM ticket WHERE id = 7
> cents text | cents text | cents text
> public numeric | tenant int | public int
SELECT cents(?)
? decimal 1.57
> cents text
> public numeric
SELECT cents.* FROM cents(1, 2)
> cents int4
> 1
> 2
SELECT both_cents()
> both_cents text
> tenant intpublic numeric
SELECT both_cents() FROM ticket WHERE id = 7
> both_cents text
> tenant intpublic numeric
fails 42883: SELECT cents(true)
DELETE FROM history
> 4 changed
CALL log(1)
CALL log('a'::text)
SELECT * FROM history ORDER BY 1
> note text
> int
> text
CREATE VIEW chosen AS SELECT cents(1) AS a, cents(1.5) AS b
CREATE MATERIALIZED VIEW chosen_once AS SELECT cents(1.5)
CREATE TABLE paid (n numeric, t text DEFAULT cents(1.5) CHECK (cents(n) = 'public numeric'))
CREATE INDEX ON paid (cents(n))
INSERT INTO paid VALUES (1) RETURNING t
> t text
> public numeric
refused 0AL01: CREATE FUNCTION late_choice(t text DEFAULT cents(1.5)) RETURNS text LANGUAGE sql AS $$ SELECT t $$
COMMENT ON FUNCTION cents(numeric) IS 'of public'
fails 2BP01: DROP FUNCTION cents(numeric)
fails 2BP01: DROP FUNCTION cents(integer)
DROP FUNCTION public.cents(integer)
ALTER FUNCTION cents(int, int) RENAME TO pair
SELECT * FROM public.pair(1, 2)
> pair int4
> 1
> 2
DROP PROCEDURE log(text)

CALL purge()
SELECT 'public', id FROM public.ticket UNION ALL SELECT 'tenant', id FROM tenant.ticket ORDER BY 1, 2
> ?column? text | id int4
> public | 1
> public | 2
> public | 3
> tenant | 8
RESET search_path
SELECT * FROM tenant.chosen
> a text | b text
> tenant int | public numeric
SELECT * FROM tenant.chosen_once
> cents text
> public numeric
SELECT * FROM tenant.rates
> rated int4
> 10
-- A sequence that is named with its schema stays that one, also behind a cast.
CREATE SEQUENCE public.number START 10
CREATE SEQUENCE tenant.number START 20
CREATE TABLE tenant.numbered (a bigint, b bigint)
CREATE FUNCTION tenant.number_row() RETURNS trigger LANGUAGE plpgsql SET search_path TO tenant AS $$ BEGIN NEW.a := nextval('public.number'::regclass); NEW.b := nextval('tenant.number'::regclass); RETURN NEW; END $$
CREATE TRIGGER number_row BEFORE INSERT ON tenant.numbered FOR EACH ROW EXECUTE FUNCTION tenant.number_row()
INSERT INTO tenant.numbered VALUES (0, 0) RETURNING a, b
> a int8 | b int8
> 10 | 20
DROP VIEW around
DROP SCHEMA tenant, tools CASCADE
