-- A materialized view keeps its rows until REFRESH.
CREATE TABLE catch (id int PRIMARY KEY, boat varchar(20), kilos numeric(6,2), day date)
INSERT INTO catch VALUES (1, 'Alma', 10, '2024-01-01'), (2, 'Alma', 5.5, '2024-01-02'), (3, 'Berit', 7, '2024-01-02')
> 3 changed
quiet: CREATE MATERIALIZED VIEW total AS SELECT boat, count(*), max(day) AS last FROM catch GROUP BY boat WITH DATA
INSERT INTO catch VALUES (4, 'Berit', 100, '2024-02-01')
> 1 changed
SELECT * FROM total ORDER BY boat
> boat varchar | count int8 | last date
> Alma | 2 | 2024-01-02
> Berit | 1 | 2024-01-02
fails 55000: REFRESH MATERIALIZED VIEW CONCURRENTLY total
CREATE UNIQUE INDEX total_boat ON total (boat)
quiet: REFRESH MATERIALIZED VIEW CONCURRENTLY total
SELECT * FROM total ORDER BY boat
> boat varchar | count int8 | last date
> Alma | 2 | 2024-01-02
> Berit | 2 | 2024-02-01
fails 42P07: CREATE MATERIALIZED VIEW total AS SELECT 1 AS one
CREATE MATERIALIZED VIEW IF NOT EXISTS total AS SELECT 1 AS one
fails 42703: CREATE MATERIALIZED VIEW wrong AS SELECT nothing FROM catch
fails 42701: CREATE MATERIALIZED VIEW wrong AS SELECT id, id FROM catch
fails 42601: CREATE MATERIALIZED VIEW wrong (a, b) AS SELECT id FROM catch
fails 42P01: REFRESH MATERIALIZED VIEW wrong
refused 0AL01: REFRESH MATERIALIZED VIEW catch

-- A failed REFRESH keeps the old rows.
CREATE MATERIALIZED VIEW share (whole, part) AS SELECT 100, 100 / count(*), 'x' AS mark FROM catch WHERE id = 4
DELETE FROM catch WHERE id = 4
> 1 changed
fails 22012: REFRESH MATERIALIZED VIEW share
SELECT * FROM share
> whole int4 | part int8 | mark text
> 100 | 100 | x
DROP MATERIALIZED VIEW share

-- Only REFRESH writes.
fails 42809: INSERT INTO total VALUES ('Cora', 1, NULL)
fails 42809: UPDATE total SET count = 0
fails 42809: DELETE FROM total
fails 42809: TRUNCATE total
fails 42809: ALTER TABLE total ADD COLUMN more int
fails 42809: DROP TABLE total
fails 42809: DROP VIEW total
fails 42809: DROP MATERIALIZED VIEW catch
fails 42809: ALTER MATERIALIZED VIEW catch RENAME TO other
fails 42809: CREATE TABLE child (boat varchar(20) REFERENCES total (boat))
CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$
fails 42809: CREATE TRIGGER passing BEFORE INSERT ON total FOR EACH ROW EXECUTE FUNCTION pass()

-- Without data, it cannot be read, not even through a view.
CREATE MATERIALIZED VIEW later AS SELECT id, kilos FROM catch WITH NO DATA
quiet: CREATE VIEW heavy AS SELECT id FROM later WHERE kilos > 6
CREATE MATERIALIZED VIEW above AS SELECT count(*) AS n FROM heavy WITH NO DATA
CREATE UNIQUE INDEX later_id ON later (id)
fails 55000: SELECT * FROM later
fails 55000: SELECT * FROM heavy
fails 55000: CREATE TABLE copy AS SELECT * FROM later
fails 55000: REFRESH MATERIALIZED VIEW above
refused 0AL01: REFRESH MATERIALIZED VIEW CONCURRENTLY later
SELECT matviewname::text, hasindexes, ispopulated FROM pg_matviews ORDER BY 1
> matviewname text | hasindexes bool | ispopulated bool
> above | f | f
> later | t | f
> total | t | t
REFRESH MATERIALIZED VIEW later
REFRESH MATERIALIZED VIEW above
SELECT * FROM above
> n int8
> 2
fails 42601: REFRESH MATERIALIZED VIEW CONCURRENTLY later WITH NO DATA
REFRESH MATERIALIZED VIEW later WITH NO DATA
fails 55000: SELECT * FROM later
SELECT * FROM above
> n int8
> 2

-- The catalog.
COMMENT ON MATERIALIZED VIEW total IS 'per boat'
COMMENT ON COLUMN total.last IS 'the latest day'
SELECT relname::text, relkind::text, relispopulated, obj_description(oid, 'pg_class') AS remark FROM pg_class
  WHERE relnamespace = 'public'::regnamespace AND relkind <> 'i' ORDER BY 1
> relname text | relkind text | relispopulated bool | remark text
> above | m | t | NULL
> catch | r | t | NULL
> heavy | v | t | NULL
> later | m | f | NULL
> total | m | t | per boat
SELECT attname::text, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'total'::regclass AND attnum > 0 ORDER BY attnum
> attname text | format_type text
> boat | character varying(20)
> count | bigint
> last | date
SELECT table_name::text FROM information_schema.tables WHERE table_schema = 'public' ORDER BY 1
> table_name text
> catch
> heavy
SELECT count(*) FROM information_schema.columns WHERE table_name = 'total'
> count int8
> 0
SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'
> tablename text
> catch
SELECT indexname::text FROM pg_indexes WHERE tablename = 'total'
> indexname text
> total_boat
SELECT pg_get_viewdef('later'::regclass) LIKE '%FROM catch;' AS found
> found bool
> t

-- It depends on what it reads.
fails 2BP01: DROP TABLE catch
fails 2BP01: DROP VIEW heavy
fails 2BP01: DROP MATERIALIZED VIEW later
fails 2BP01: ALTER TABLE catch DROP COLUMN day
refused 0AL01: ALTER TABLE catch ALTER COLUMN kilos TYPE numeric(9,3)
DROP MATERIALIZED VIEW later CASCADE
ALTER TABLE catch RENAME TO haul
ALTER TABLE haul RENAME COLUMN boat TO ship
ALTER MATERIALIZED VIEW total RENAME TO totals
ALTER MATERIALIZED VIEW totals RENAME COLUMN count TO hauls
ALTER MATERIALIZED VIEW IF EXISTS total RENAME TO other
warns: ALTER MATERIALIZED VIEW totals OWNER TO CURRENT_USER
REFRESH MATERIALIZED VIEW totals
SELECT * FROM totals ORDER BY boat
> boat varchar | hauls int8 | last date
> Alma | 2 | 2024-01-02
> Berit | 1 | 2024-01-02
ALTER TABLE haul DROP COLUMN day CASCADE
SELECT count(*) FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind IN ('m', 'v')
> count int8
> 0

-- A star keeps the columns that it had.
CREATE TABLE port (id int, town text)
INSERT INTO port VALUES (1, 'Bergen')
> 1 changed
CREATE MATERIALIZED VIEW joined AS SELECT * FROM haul JOIN port USING (id)
CREATE MATERIALIZED VIEW twice AS SELECT * FROM port UNION ALL SELECT * FROM port
ALTER TABLE haul ADD COLUMN note text DEFAULT 'new'
ALTER TABLE port ADD COLUMN size int
REFRESH MATERIALIZED VIEW joined
REFRESH MATERIALIZED VIEW twice
SELECT * FROM joined
> id int4 | ship varchar | kilos numeric | town text
> 1 | Alma | 10.00 | Bergen
SELECT * FROM twice
> id int4 | town text
> 1 | Bergen
> 1 | Bergen
DROP MATERIALIZED VIEW IF EXISTS joined, missing, twice

-- Functions and types.
CREATE TYPE size AS ENUM ('small', 'large')
CREATE FUNCTION size_of(kilos numeric) RETURNS size LANGUAGE sql AS $$ SELECT CASE WHEN kilos > 6 THEN 'large' ELSE 'small' END::size $$
warns: CREATE MATERIALIZED VIEW sized TABLESPACE pg_default AS SELECT id, size_of(kilos) FROM haul
CREATE OR REPLACE FUNCTION size_of(kilos numeric) RETURNS size LANGUAGE sql AS $$ SELECT CASE WHEN kilos > 8 THEN 'large' ELSE 'small' END::size $$
ALTER TYPE size ADD VALUE 'huge'
SELECT id, size_of::text FROM sized ORDER BY sized.size_of, id
> id int4 | size_of text
> 2 | small
> 1 | large
> 3 | large
CREATE PROCEDURE renew() LANGUAGE plpgsql AS $$ BEGIN REFRESH MATERIALIZED VIEW sized; END $$
CALL renew()
SELECT id, size_of::text FROM sized ORDER BY sized.size_of, id
> id int4 | size_of text
> 2 | small
> 3 | small
> 1 | large
fails 2BP01: DROP FUNCTION size_of
DROP FUNCTION size_of CASCADE
fails 42P01: SELECT * FROM sized
DO $$ BEGIN
  IF NOT EXISTS (SELECT 1 FROM pg_matviews WHERE matviewname = 'ports') THEN
    CREATE MATERIALIZED VIEW ports AS SELECT count(*) AS n FROM port WITH NO DATA;
  END IF;
  INSERT INTO port VALUES (2, 'Oslo');
  REFRESH MATERIALIZED VIEW ports;
  END $$
SELECT * FROM ports
> n int8
> 2
CREATE FUNCTION recount() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN REFRESH MATERIALIZED VIEW ports; RETURN NULL; END $$
CREATE TRIGGER recounting AFTER INSERT OR DELETE ON port FOR EACH STATEMENT EXECUTE FUNCTION recount()
INSERT INTO port VALUES (3, 'Molde'), (4, 'Alta')
> 2 changed
SELECT * FROM ports
> n int8
> 4
REFRESH MATERIALIZED VIEW ports WITH NO DATA
refused 55000: DELETE FROM port
DROP TABLE port CASCADE
SELECT count(*) FROM pg_matviews
> count int8
> 0

-- Dropping a type drops each view that has a column of it.
CREATE TYPE tide AS ENUM ('low', 'high')
CREATE TABLE gauge (id int, level tide)
CREATE MATERIALIZED VIEW levels AS SELECT level FROM gauge
CREATE MATERIALIZED VIEW levels_again AS SELECT level, level AS same FROM levels
fails 2BP01: DROP TYPE tide
DROP TYPE tide CASCADE
SELECT count(*) FROM pg_class WHERE relname LIKE 'levels%'
> count int8
> 0
