-- What Liquibase, jOOQ's generator and hand-written tools ask the catalog.
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE DOMAIN price AS numeric(8,2) NOT NULL CHECK (VALUE IS NOT NULL)
CREATE TABLE author (id bigserial PRIMARY KEY, name varchar(20) NOT NULL, born timestamptz(3), feels mood,
  tags varchar(5)[], code char(2), fee numeric(6,1), seen timestamp, UNIQUE (code, name))
CREATE TABLE "Book" (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, pages int DEFAULT 1 CHECK (pages > 0),
  author_id bigint REFERENCES author ON DELETE CASCADE DEFERRABLE, sheets int GENERATED ALWAYS AS (pages / 2) STORED)
CREATE TABLE offer (cost price)
CREATE INDEX by_pages ON "Book" (author_id, pages DESC) WHERE pages > 9
CREATE VIEW names AS SELECT name FROM author
CREATE SEQUENCE ticket START 5 INCREMENT 10
CREATE FUNCTION twice(n int, OUT doubled int) LANGUAGE sql AS 'SELECT n * 2'
COMMENT ON TABLE author IS 'Who writes'
COMMENT ON COLUMN author.name IS 'In full'
COMMENT ON VIEW names IS 'Of authors'
COMMENT ON COLUMN names.name IS 'As above'
INSERT INTO author (name) VALUES ('Ann'), ('Bob')
SELECT attname::text, format_type(atttypid, atttypmod), atttypmod, attndims::int, col_description(attrelid, attnum)
  FROM pg_attribute WHERE attrelid = 'author'::regclass AND attnum > 0 ORDER BY attnum
SELECT attname::text, attidentity::text, attgenerated::text, pg_get_expr(adbin, adrelid) FROM pg_attribute
  LEFT JOIN pg_catalog.pg_attrdef ON adrelid = attrelid AND adnum = attnum
  WHERE attrelid = '"Book"'::regclass AND attnum > 0 ORDER BY attnum
SELECT conname::text, pg_get_constraintdef(oid), conkey::text, confkey::text FROM pg_constraint
  WHERE connamespace = 'public'::regnamespace ORDER BY conname COLLATE "C"
SELECT conname::text FROM pg_constraint WHERE conrelid = 0 AND contypid = 'price'::regtype
SELECT indexname::text, indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY indexname COLLATE "C"
SELECT relname::text, amname::text FROM pg_class c JOIN pg_am am ON am.oid = c.relam WHERE relname = 'by_pages'
-- The keys of an index are counted from 0.
SELECT indkey::text, indkey[0]::int AS first, i.indoption::int[] @> ARRAY[3] AS descends,
  ARRAY(SELECT pg_get_indexdef(i.indexrelid, k + 1, true) FROM generate_subscripts(i.indkey, 1) AS k ORDER BY k) AS keys
  FROM pg_index i WHERE indexrelid = 'by_pages'::regclass
SELECT attname::text FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey)
  WHERE i.indrelid = 'author'::regclass AND NOT indisprimary ORDER BY 1
SELECT k::int FROM pg_index i, unnest(i.indkey) WITH ORDINALITY AS u (k, n) WHERE indexrelid = 'by_pages'::regclass ORDER BY n
SELECT k FROM generate_subscripts(ARRAY['a', 'b'], 1) AS k
SELECT count(*) FROM generate_subscripts('{}'::int[], 1)
SELECT relname::text, obj_description(c.oid, 'pg_class'), objsubid, description FROM pg_class c
  JOIN pg_description d ON d.objoid = c.oid AND d.classoid = 'pg_class'::regclass
  WHERE relnamespace = 'public'::regnamespace AND pg_table_is_visible(c.oid) ORDER BY 1, 3
SELECT c.relname::text, seqstart, seqincrement, seqmin, seqmax, seqcycle, format_type(seqtypid, NULL),
  pg_sequence_last_value(c.oid::regclass), deptype::text, refobjid::regclass::text, refobjsubid
  FROM pg_class c JOIN pg_sequence s ON c.oid = s.seqrelid
  LEFT JOIN pg_depend d ON c.oid = d.objid AND d.deptype IN ('a', 'i') ORDER BY c.relname COLLATE "C"
SELECT nextval('ticket')
SELECT start_value, increment_by, last_value FROM pg_sequences WHERE sequencename = 'ticket'
SELECT DISTINCT ev_class::regclass::text AS reader, pg_identify_object(refclassid, refobjid, 0)::text AS source
  FROM pg_depend JOIN pg_rewrite r ON r.oid = objid WHERE refobjid = 'author'::regclass AND objid >= 16384
SELECT typname::text, typtype::text, typcategory::text, typnotnull, format_type(typbasetype, typtypmod) = 'numeric(8,2)' AS is_price,
  information_schema._pg_numeric_scale(typbasetype, typtypmod) AS scale
  FROM pg_type WHERE typname IN ('price', 'mood', '_mood', '_int4', 'bool') ORDER BY typname COLLATE "C"
SELECT column_name::text, domain_name::text, data_type::text FROM information_schema.columns WHERE table_name = 'offer'
SELECT column_name::text, dependent_column::text FROM information_schema.column_column_usage
SELECT p.oid::regprocedure::text AS signature, pg_get_function_arguments(p.oid), proargmodes::text, proretset
  FROM pg_proc p JOIN information_schema.routines ON nameconcatoid(proname, p.oid) = specific_name WHERE proname = 'twice'
SELECT table_schema::text FROM information_schema.columns WHERE table_name = 'pg_enum' AND column_name = 'enumsortorder'
SELECT table_schema::text FROM information_schema.tables WHERE table_name = 'routines'
SELECT count(*) FROM pg_inherits
