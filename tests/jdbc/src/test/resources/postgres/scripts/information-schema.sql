SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
SELECT schema_name FROM information_schema.schemata WHERE schema_name = 'public'
CREATE TYPE mood AS ENUM ('low', 'high')
CREATE TABLE CUSTOMER (ID BIGSERIAL PRIMARY KEY, name VARCHAR(80) NOT NULL DEFAULT 'it''s',
  "nickName" TEXT UNIQUE, code CHAR(3), free VARCHAR, born DATE, active BOOLEAN DEFAULT TRUE,
  seen TIMESTAMPTZ DEFAULT now(), woke TIME(3), ref UUID, doc JSONB DEFAULT '{}', photo BYTEA,
  tags TEXT[], r REAL, d DOUBLE PRECISION, s SMALLINT, m mood DEFAULT 'low', ms mood[],
  UNIQUE (code, born))
CREATE TABLE sale (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  customer BIGINT REFERENCES customer ON DELETE CASCADE, qty INT DEFAULT 1 CHECK (qty > 0),
  twice INT GENERATED ALWAYS AS (qty * 2) STORED, total NUMERIC(12,2), born DATE, code CHAR(3),
  CONSTRAINT Twin FOREIGN KEY (born, code) REFERENCES customer (born, code) ON UPDATE SET NULL
  DEFERRABLE INITIALLY DEFERRED)
ALTER TABLE sale ADD CONSTRAINT one_total UNIQUE (total)
CREATE UNIQUE INDEX no_constraint ON sale (qty)
ALTER TABLE sale RENAME TO SALES
ALTER TABLE sales RENAME total TO amount
CREATE VIEW "Names" AS SELECT name, count(*) AS n, max(born) AS born FROM customer GROUP BY name
CREATE SEQUENCE ticket START 100 INCREMENT 5

SELECT table_name, table_type FROM INFORMATION_SCHEMA.TABLES WHERE table_schema = 'public'
  ORDER BY 1
SELECT table_name, check_option FROM information_schema.views
  WHERE table_schema = 'public' AND view_definition LIKE '%GROUP BY%'
SELECT table_name, column_name, is_nullable, data_type, udt_name, character_maximum_length,
  numeric_precision, numeric_scale, datetime_precision
  FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 1, ordinal_position
SELECT column_name, column_default, identity_generation, generation_expression
  FROM information_schema.columns WHERE table_schema = 'public'
  AND (column_default IS NOT NULL OR is_identity = 'YES' OR is_generated = 'ALWAYS')
  ORDER BY table_name, ordinal_position
SELECT table_name, lower(constraint_name), constraint_type, initially_deferred
  FROM information_schema.table_constraints
  WHERE table_schema = 'public' AND constraint_name NOT LIKE '%not_null' ORDER BY 1, 2
SELECT constraint_name, k.column_name, position_in_unique_constraint, unique_constraint_name,
  update_rule, delete_rule FROM information_schema.key_column_usage k
  JOIN information_schema.referential_constraints USING (constraint_name)
  ORDER BY 1, k.ordinal_position
SELECT lower(constraint_name), table_name, column_name
  FROM information_schema.constraint_column_usage WHERE table_schema = 'public' ORDER BY 1, 3
SELECT check_clause FROM information_schema.check_constraints
  WHERE constraint_name = 'sale_qty_check'
SELECT sequence_name, start_value, minimum_value, maximum_value, increment
  FROM information_schema.sequences ORDER BY 1
SELECT EXISTS (SELECT * FROM information_schema.columns
  WHERE information_schema.columns.table_name = 'sales')

-- A transaction sees its own definitions, also in writes and joins.
BEGIN
CREATE TEMP TABLE unlisted (n INT)
CREATE TABLE wanted (name TEXT)
INSERT INTO wanted SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'
SELECT name, count(*) FROM wanted JOIN information_schema.columns c ON c.table_name = name
  GROUP BY name ORDER BY 2
SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
ROLLBACK
SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
CREATE TABLE late (n INT); INSERT INTO late SELECT count(*) FROM information_schema.columns
  WHERE table_name = 'late'
SELECT n FROM late
fails 42703: SELECT nothing_like_it FROM information_schema.tables
refused 0AL01: SELECT * FROM information_schema.routine_privileges
refused 0AL01: CREATE VIEW frozen AS SELECT table_name FROM information_schema.tables
