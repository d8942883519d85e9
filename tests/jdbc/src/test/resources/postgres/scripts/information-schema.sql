SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
> count int8
> 0
SELECT schema_name FROM information_schema.schemata WHERE schema_name = 'public'
> schema_name name
> public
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
> table_name name | table_type varchar
> Names | VIEW
> customer | BASE TABLE
> sales | BASE TABLE
SELECT table_name, check_option FROM information_schema.views
  WHERE table_schema = 'public' AND view_definition LIKE '%GROUP BY%'
> table_name name | check_option varchar
> Names | NONE
SELECT table_name, column_name, is_nullable, data_type, udt_name, character_maximum_length,
  numeric_precision, numeric_scale, datetime_precision
  FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 1, ordinal_position
> table_name name | column_name name | is_nullable varchar | data_type varchar | udt_name name | character_maximum_length int4 | numeric_precision int4 | numeric_scale int4 | datetime_precision int4
> Names | name | YES | character varying | varchar | 80 | NULL | NULL | NULL
> Names | n | YES | bigint | int8 | NULL | 64 | 0 | NULL
> Names | born | YES | date | date | NULL | NULL | NULL | 0
> customer | id | NO | bigint | int8 | NULL | 64 | 0 | NULL
> customer | name | NO | character varying | varchar | 80 | NULL | NULL | NULL
> customer | nickName | YES | text | text | NULL | NULL | NULL | NULL
> customer | code | YES | character | bpchar | 3 | NULL | NULL | NULL
> customer | free | YES | character varying | varchar | NULL | NULL | NULL | NULL
> customer | born | YES | date | date | NULL | NULL | NULL | 0
> customer | active | YES | boolean | bool | NULL | NULL | NULL | NULL
> customer | seen | YES | timestamp with time zone | timestamptz | NULL | NULL | NULL | 6
> customer | woke | YES | time without time zone | time | NULL | NULL | NULL | 3
> customer | ref | YES | uuid | uuid | NULL | NULL | NULL | NULL
> customer | doc | YES | jsonb | jsonb | NULL | NULL | NULL | NULL
> customer | photo | YES | bytea | bytea | NULL | NULL | NULL | NULL
> customer | tags | YES | ARRAY | _text | NULL | NULL | NULL | NULL
> customer | r | YES | real | float4 | NULL | 24 | NULL | NULL
> customer | d | YES | double precision | float8 | NULL | 53 | NULL | NULL
> customer | s | YES | smallint | int2 | NULL | 16 | 0 | NULL
> customer | m | YES | USER-DEFINED | mood | NULL | NULL | NULL | NULL
> customer | ms | YES | ARRAY | _mood | NULL | NULL | NULL | NULL
> sales | id | NO | integer | int4 | NULL | 32 | 0 | NULL
> sales | customer | YES | bigint | int8 | NULL | 64 | 0 | NULL
> sales | qty | YES | integer | int4 | NULL | 32 | 0 | NULL
> sales | twice | YES | integer | int4 | NULL | 32 | 0 | NULL
> sales | amount | YES | numeric | numeric | NULL | 12 | 2 | NULL
> sales | born | YES | date | date | NULL | NULL | NULL | 0
> sales | code | YES | character | bpchar | 3 | NULL | NULL | NULL
SELECT column_name, column_default, identity_generation, generation_expression
  FROM information_schema.columns WHERE table_schema = 'public'
  AND (column_default IS NOT NULL OR is_identity = 'YES' OR is_generated = 'ALWAYS')
  ORDER BY table_name, ordinal_position
> column_name name | column_default varchar | identity_generation varchar | generation_expression varchar
> id | nextval('customer_id_seq'::regclass) | NULL | NULL
> name | ''it''s'::character varying' | NULL | NULL
> active | true | NULL | NULL
> seen | now() | NULL | NULL
> doc | ''{}'::jsonb' | NULL | NULL
> m | ''low'::mood' | NULL | NULL
> id | NULL | ALWAYS | NULL
> qty | 1 | NULL | NULL
> twice | NULL | NULL | (qty * 2)
SELECT table_name, lower(constraint_name), constraint_type, initially_deferred
  FROM information_schema.table_constraints
  WHERE table_schema = 'public' AND constraint_name NOT LIKE '%not_null' ORDER BY 1, 2
> table_name name | lower text | constraint_type varchar | initially_deferred varchar
> customer | customer_code_born_key | UNIQUE | NO
> customer | customer_nickname_key | UNIQUE | NO
> customer | customer_pkey | PRIMARY KEY | NO
> sales | one_total | UNIQUE | NO
> sales | sale_customer_fkey | FOREIGN KEY | NO
> sales | sale_pkey | PRIMARY KEY | NO
> sales | sale_qty_check | CHECK | NO
> sales | twin | FOREIGN KEY | YES
SELECT constraint_name, k.column_name, position_in_unique_constraint, unique_constraint_name,
  update_rule, delete_rule FROM information_schema.key_column_usage k
  JOIN information_schema.referential_constraints USING (constraint_name)
  ORDER BY 1, k.ordinal_position
> constraint_name name | column_name name | position_in_unique_constraint int4 | unique_constraint_name name | update_rule varchar | delete_rule varchar
> sale_customer_fkey | customer | 1 | customer_pkey | NO ACTION | CASCADE
> twin | born | 2 | customer_code_born_key | SET NULL | NO ACTION
> twin | code | 1 | customer_code_born_key | SET NULL | NO ACTION
SELECT lower(constraint_name), table_name, column_name
  FROM information_schema.constraint_column_usage WHERE table_schema = 'public' ORDER BY 1, 3
> lower text | table_name name | column_name name
> customer_code_born_key | customer | born
> customer_code_born_key | customer | code
> customer_nickname_key | customer | nickName
> customer_pkey | customer | id
> one_total | sales | amount
> sale_customer_fkey | customer | id
> sale_pkey | sales | id
> sale_qty_check | sales | qty
> twin | customer | born
> twin | customer | code
SELECT check_clause FROM information_schema.check_constraints
  WHERE constraint_name = 'sale_qty_check'
> check_clause varchar
> ((qty > 0))
SELECT sequence_name, start_value, minimum_value, maximum_value, increment
  FROM information_schema.sequences ORDER BY 1
> sequence_name name | start_value varchar | minimum_value varchar | maximum_value varchar | increment varchar
> customer_id_seq | 1 | 1 | 9223372036854775807 | 1
> ticket | 100 | 1 | 9223372036854775807 | 5
SELECT EXISTS (SELECT * FROM information_schema.columns
  WHERE information_schema.columns.table_name = 'sales')
> exists bool
> t

-- A transaction sees its own definitions, also in writes and joins.
BEGIN
CREATE TEMP TABLE unlisted (n INT)
CREATE TABLE wanted (name TEXT)
INSERT INTO wanted SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'
> 4 changed
SELECT name, count(*) FROM wanted JOIN information_schema.columns c ON c.table_name = name
  GROUP BY name ORDER BY 2
> name text | count int8
> wanted | 1
> Names | 3
> sales | 7
> customer | 18
SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
> count int8
> 29
ROLLBACK
SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'
> count int8
> 28
CREATE TABLE late (n INT); INSERT INTO late SELECT count(*) FROM information_schema.columns
  WHERE table_name = 'late'
SELECT n FROM late
> n int4
> 1
fails 42703: SELECT nothing_like_it FROM information_schema.tables
refused 0AL01: SELECT * FROM information_schema.sql_features
refused 0AL01: CREATE VIEW frozen AS SELECT table_name FROM information_schema.tables
