-- What libraries ask when they start.
SHOW search_path
> search_path text
> "$user", public
SHOW standard_conforming_strings
> standard_conforming_strings text
> on
SHOW max_identifier_length
> max_identifier_length text
> 63
SHOW DateStyle
> DateStyle text
> ISO, MDY
SHOW transaction_isolation
> transaction_isolation text
> read committed
SHOW lock_timeout
> lock_timeout text
> 0
SELECT current_setting('server_version_num')::int / 10000 AS major, left(version(), 14) AS product
> major int4 | product text
> 15 | PostgreSQL 15.
SELECT current_setting('transaction_isolation') AS level, current_setting('CLIENT_ENCODING')
> level text | current_setting text
> read committed | UTF8
SELECT current_user = session_user AS same, current_user = current_role AS role, current_schema::text
> same bool | role bool | current_schema text
> t | t | public
fails 42704: SHOW no_such_setting
-- A custom setting is unknown until it is set, and empty after a reset.
SELECT current_setting('app.who', true)
> current_setting text
> NULL
fails 42704: SELECT current_setting('app.who')
SET app.who = 'O''Neil'
SHOW app.who
> app.who text
> O'Neil
SET SESSION App.Tenant TO Acme
SET app.a.b = -1.5
SET "app.quoted" = "Mixed"
SET app.escaped = E'a\tb'
SELECT current_setting('app.tenant') AS a, current_setting('app.a.b') AS b, current_setting('app.quoted') AS c, length(current_setting('app.escaped')) AS d
> a text | b text | c text | d int4
> acme | -1.5 | Mixed | 3
RESET app.tenant
SELECT current_setting('app.tenant') AS a, current_setting(NULL) AS b
> a text | b text
> '' | NULL
SELECT set_config('app.tenant', '7', false)
> set_config text
> 7
SELECT pg_catalog.set_config(?, ?, ?) AS one, set_config('app.next', (current_setting('app.first')::int + ?)::text, false) AS two
? text app.first
? text 41
? boolean false
? integer 1
> one text | two text
> 41 | 42
SELECT set_config('app.first', 'only here', true)
> set_config text
> only here
SELECT current_setting(?) AS kept
? text app.first
> kept text
> 41
SELECT set_config('app.next', NULL, false)
> set_config text
> ''
SET application_name = 'billing'
SHOW application_name
> application_name text
> billing
SET search_path TO public, "$user"
SHOW search_path
> search_path text
> public, "$user"
RESET search_path
SHOW search_path
> search_path text
> "$user", public
SET lock_timeout = 2000
SHOW lock_timeout
> lock_timeout text
> 2s
SET lock_timeout TO '1.5min'
SHOW lock_timeout
> lock_timeout text
> 90s
fails 22023: SET lock_timeout = 'soon'
SET lock_timeout TO DEFAULT
-- Time zones.
SET TIME ZONE 'asia/tokyo'
SHOW TIME ZONE
> TimeZone text
> Asia/Tokyo
SET timezone = -3.5
SHOW timezone
> TimeZone text
> <-03:30>+03:30
SET TIME ZONE INTERVAL '+05:30' HOUR TO MINUTE
SHOW timezone
> TimeZone text
> <+05:30>-05:30
SET TIME ZONE 'UTC+3'
SHOW timezone
> TimeZone text
> UTC+3
SELECT set_config('TimeZone', 'utc', false)
> set_config text
> UTC
fails 22023: SET TIME ZONE 'Mars/Olympus'
-- Defaults, views, triggers and routines read the session.
CREATE TABLE note (id INT PRIMARY KEY, tenant INT NOT NULL DEFAULT current_setting('app.tenant')::int, author TEXT DEFAULT current_user, editor TEXT)
CREATE TABLE audit (note INT, who TEXT, login TEXT)
CREATE VIEW mine AS SELECT id, current_setting('app.who') AS reader FROM note WHERE tenant = current_setting('app.tenant')::int AND author = current_user
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.editor := current_setting('app.who', true); RETURN NEW; END $$
CREATE TRIGGER stamp BEFORE INSERT OR UPDATE ON note FOR EACH ROW EXECUTE FUNCTION stamp()
CREATE FUNCTION audited() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO audit VALUES (OLD.id, current_setting('app.who'), session_user); RETURN NULL; END $$
CREATE TRIGGER audited AFTER DELETE ON note FOR EACH ROW EXECUTE FUNCTION audited()
CREATE FUNCTION repeated(n INT) RETURNS text LANGUAGE plpgsql AS $$ DECLARE t text := ''; u text := current_user; BEGIN FOR i IN 1..n LOOP t := t || current_setting('app.tenant'); END LOOP; RETURN t || (u = session_user)::text; END $$
INSERT INTO note (id) VALUES (1), (2)
> 2 changed
SET app.tenant = 8
SET app.who = 'bob'
INSERT INTO note (id) VALUES (3)
> 1 changed
SELECT id, tenant, author = current_user AS own, editor FROM note ORDER BY id
> id int4 | tenant int4 | own bool | editor text
> 1 | 7 | t | O'Neil
> 2 | 7 | t | O'Neil
> 3 | 8 | t | bob
SELECT * FROM mine
> id int4 | reader text
> 3 | bob
SELECT repeated(3)
> repeated text
> 888true
DELETE FROM note WHERE id = 1
> 1 changed
SELECT note, who, login = current_user AS own FROM audit
> note int4 | who text | own bool
> 1 | bob | t
ALTER TABLE audit ADD COLUMN added TEXT DEFAULT current_setting('app.who')
SELECT added FROM audit
> added text
> bob
DO $$ BEGIN INSERT INTO audit (note, who) VALUES (9, current_setting('app.who')); END $$
SELECT who, added FROM audit WHERE note = 9
> who text | added text
> bob | bob
RESET ALL
SELECT current_setting('app.who') AS a, current_setting('lock_timeout') AS b
> a text | b text
> '' | 0
-- Advisory locks.
SELECT hashtext('') AS a, hashtext('x') AS b, hashtext('exactly12byt') AS c, hashtext('größer als ein Block von zwölf') AS d, hashtext(NULL) AS e
> a int4 | b int4 | c int4 | d int4 | e int4
> -1477818771 | 1074944137 | 804910449 | -1578116300 | NULL
SELECT hashtextextended('job', 0) AS a, hashtextextended('a longer name of a job', -5) AS b
> a int8 | b int8
> 2037922322055876030 | 209806921803209943
SELECT pg_try_advisory_lock(7), pg_try_advisory_lock(7) AS again, pg_try_advisory_lock(0, 7) pair
> pg_try_advisory_lock bool | again bool | pair bool
> t | t | t
SELECT pg_advisory_unlock(3 + 4)
> pg_advisory_unlock bool
> t
SELECT pg_advisory_unlock(?)
? integer 7
> pg_advisory_unlock bool
> t
SELECT pg_advisory_unlock(7)
> pg_advisory_unlock bool
> f
SELECT * FROM pg_try_advisory_lock(hashtext(?))
? text job
> pg_try_advisory_lock bool
> t
SELECT count(*) FROM pg_advisory_xact_lock(1, hashtext('job'))
> count int8
> 1
SELECT 1 FROM pg_advisory_lock(-9223372036854775807)
> ?column? int4
> 1
SELECT CAST(pg_advisory_unlock_all() AS text)
> pg_advisory_unlock_all text
> ''
SELECT pg_advisory_unlock(0, 7)::text
> pg_advisory_unlock text
> false
SELECT pg_try_advisory_xact_lock(NULL)
> pg_try_advisory_xact_lock bool
> NULL
