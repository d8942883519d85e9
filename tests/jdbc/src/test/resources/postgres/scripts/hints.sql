-- The header of pg_dump.
SET statement_timeout = 0
warns: SET client_encoding = 'UTF8'
warns: SET standard_conforming_strings = on
warns: SELECT pg_catalog.set_config('search_path', 'public', false)
> set_config text
> public
warns: SET search_path TO "$user", public
SET LOCAL lock_timeout TO '5s'
plain refused 0AL01: SET TIME ZONE 'Europe/Vienna'
SET TIME ZONE 'UTC'
RESET lock_timeout
refused 0AL01: SET search_path = shop
refused 0AL01: SET standard_conforming_strings = off
refused 0AL01: SET session_replication_role = replica
SELECT set_config('app.tenant', '7', true)
> set_config text
> 7
refused 0AL01: SET ROLE reader
warns: CREATE SCHEMA IF NOT EXISTS public
warns: CREATE EXTENSION IF NOT EXISTS plpgsql WITH SCHEMA pg_catalog
warns: DROP SCHEMA IF EXISTS old CASCADE
warns: GRANT USAGE ON SCHEMA public TO PUBLIC
warns: DROP EXTENSION IF EXISTS "uuid-ossp"
warns: COMMENT ON SCHEMA public IS 'all there is'
refused 0AL01: CREATE EXTENSION postgis

-- Tables. The columns are named like hints.
warns: CREATE UNLOGGED TABLE t (id INT, tablespace TEXT COLLATE pg_catalog."default"NOT NULL,
  include INT, doc JSONB, dev_ops INT,
  PRIMARY KEY (id) INCLUDE (include) WITH (fillfactor = 70) USING INDEX TABLESPACE pg_default)
  WITH (OIDS = FALSE) TABLESPACE pg_default
INSERT INTO t VALUES (1, 'b', NULL, '{}', 1), (2, 'B', 5, '{}', 1)
> 2 changed
fails 23505: INSERT INTO t VALUES (2, 'c', 6, '{}', 1)
fails 23502: INSERT INTO t (id) VALUES (3)
SELECT id FROM t ORDER BY tablespace COLLATE "C"
> id int4
> 2
> 1
warns: ALTER TABLE t OWNER TO CURRENT_USER
warns: ALTER TABLE ONLY t REPLICA IDENTITY FULL, ADD n INT DEFAULT 4, ALTER doc SET STORAGE MAIN
warns: ALTER TABLE t ALTER COLUMN n SET STATISTICS 500, SET (fillfactor = 90), SET LOGGED
SELECT n FROM t
> n int4
> 4
> 4
fails 42P01: ALTER TABLE missing OWNER TO CURRENT_USER
ALTER TABLE IF EXISTS missing OWNER TO CURRENT_USER
warns: CREATE TABLE copied WITH (fillfactor = 50) AS SELECT tablespace x FROM t
SELECT count(x) FROM copied
> count int8
> 2
SET lock_timeout = 0; INSERT INTO copied VALUES ('z'); RESET lock_timeout
SELECT count(x) FROM copied
> count int8
> 3
warns: CREATE TABLE keyed (a INT, b INT, PRIMARY KEY (a) NOT DEFERRABLE, CHECK (a > 0) NOT VALID,
  UNIQUE (b) DEFERRABLE INITIALLY DEFERRED)
fails 23505: INSERT INTO keyed VALUES (1, 1), (2, 1)
fails 23514: INSERT INTO keyed VALUES (0, 1)

-- Indexes.
warns: CREATE INDEX by_doc ON t USING gin (doc jsonb_path_ops) WITH (fastupdate = off)
warns: CREATE INDEX by_words ON t USING GIN(to_tsvector('english'::regconfig, tablespace))
fails 42703: CREATE INDEX by_typo ON t USING gin (dok)
warns: CREATE INDEX CONCURRENTLY IF NOT EXISTS by_n ON ONLY t USING brin(n)
warns: CREATE INDEX CONCURRENTLY ON t (include DESC NULLS LAST) INCLUDE (n) TABLESPACE pg_default
warns: CREATE UNIQUE INDEX one_name ON t USING btree (tablespace COLLATE "C" text_pattern_ops,
  dev_ops) INCLUDE (id) WHERE tablespace IS NOT NULL
fails 23505: INSERT INTO t VALUES (3, 'b', 6, '{}', 1, 4)
SELECT id FROM t ORDER BY include DESC
> id int4
> 1
> 2
SELECT count(*) FROM t WHERE tablespace = 'b'
> count int8
> 1
warns: ALTER TABLE t CLUSTER ON t_pkey
warns: COMMENT ON INDEX t_pkey IS 'the key'
ALTER TABLE t RENAME doc TO document
warns: DROP INDEX CONCURRENTLY by_doc
DROP INDEX by_words
DROP INDEX t_include_n_idx

-- Maintenance.
warns: CLUSTER t USING t_pkey
warns: VACUUM FULL t
warns: VACUUM (ANALYZE) t
warns: ANALYZE t (n), copied
warns: REINDEX TABLE t
fails 42P01: VACUUM ANALYZE missing
BEGIN
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ
warns: LOCK TABLE t, copied IN SHARE ROW EXCLUSIVE MODE
DELETE FROM copied
> 3 changed
warns: SET LOCAL work_mem = '64MB'
CREATE TABLE late (n INT)
warns: ALTER TABLE late OWNER TO CURRENT_USER
COMMIT
SELECT count(*) FROM copied
> count int8
> 0
refused 0AL01: LOCK t NOWAIT

-- What cannot be created need not be dropped.
warns: DROP FUNCTION IF EXISTS stamp(int) CASCADE
warns: DROP MATERIALIZED VIEW IF EXISTS totals
warns: DROP TRIGGER IF EXISTS stamped ON t
fails 42704: DROP TRIGGER stamped ON t
refused 0AL01: CREATE AGGREGATE total (int) (sfunc = int4pl, stype = int)
DO $$ BEGIN NULL; END $$
fails 42883: CREATE TRIGGER stamped BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION stamp()
refused 0AL01: ALTER TABLE t ENABLE ROW LEVEL SECURITY
refused 0AL01: CREATE POLICY own ON t USING (true)
refused 0AL01: CREATE TABLE p (n INT) PARTITION BY RANGE (n)
refused 0AL01: CREATE TABLE c (m INT) INHERITS (t)
refused 0AL01: CREATE TABLE e (n INT, EXCLUDE USING gist (n WITH =))
refused 0AL01: CREATE SCHEMA shop
refused 0AL01: CREATE MATERIALIZED VIEW totals AS SELECT 1
refused 0AL01: SELECT id FROM t WHERE to_tsvector(tablespace) @@ to_tsquery('b')
