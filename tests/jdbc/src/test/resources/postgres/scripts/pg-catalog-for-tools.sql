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
> 2 changed
SELECT attname::text, format_type(atttypid, atttypmod), atttypmod, attndims::int, col_description(attrelid, attnum)
  FROM pg_attribute WHERE attrelid = 'author'::regclass AND attnum > 0 ORDER BY attnum
> attname text | format_type text | atttypmod int4 | attndims int4 | col_description text
> id | bigint | -1 | 0 | NULL
> name | character varying(20) | 24 | 0 | In full
> born | timestamp(3) with time zone | 3 | 0 | NULL
> feels | mood | -1 | 0 | NULL
> tags | character varying(5)[] | 9 | 1 | NULL
> code | character(2) | 6 | 0 | NULL
> fee | numeric(6,1) | 393221 | 0 | NULL
> seen | timestamp without time zone | -1 | 0 | NULL
SELECT attname::text, attidentity::text, attgenerated::text, pg_get_expr(adbin, adrelid) FROM pg_attribute
  LEFT JOIN pg_catalog.pg_attrdef ON adrelid = attrelid AND adnum = attnum
  WHERE attrelid = '"Book"'::regclass AND attnum > 0 ORDER BY attnum
> attname text | attidentity text | attgenerated text | pg_get_expr text
> id | a | '' | NULL
> pages | '' | '' | 1
> author_id | '' | '' | NULL
> sheets | '' | s | (pages / 2)
SELECT conname::text, pg_get_constraintdef(oid), conkey::text, confkey::text FROM pg_constraint
  WHERE connamespace = 'public'::regnamespace ORDER BY conname COLLATE "C"
> conname text | pg_get_constraintdef text | conkey text | confkey text
> Book_author_id_fkey | FOREIGN KEY (author_id) REFERENCES author(id) ON DELETE CASCADE DEFERRABLE | {3} | {1}
> Book_pages_check | CHECK ((pages > 0)) | {2} | NULL
> Book_pkey | PRIMARY KEY (id) | {1} | NULL
> author_code_name_key | UNIQUE (code, name) | {6,2} | NULL
> author_pkey | PRIMARY KEY (id) | {1} | NULL
> price_check | CHECK ((VALUE IS NOT NULL)) | NULL | NULL
SELECT conname::text FROM pg_constraint WHERE conrelid = 0 AND contypid = 'price'::regtype
> conname text
> price_check
SELECT indexname::text, indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY indexname COLLATE "C"
> indexname text | indexdef text
> Book_pkey | CREATE UNIQUE INDEX "Book_pkey" ON public."Book" USING btree (id)
> author_code_name_key | CREATE UNIQUE INDEX author_code_name_key ON public.author USING btree (code, name)
> author_pkey | CREATE UNIQUE INDEX author_pkey ON public.author USING btree (id)
> by_pages | CREATE INDEX by_pages ON public."Book" USING btree (author_id, pages DESC) WHERE (pages > 9)
SELECT relname::text, amname::text FROM pg_class c JOIN pg_am am ON am.oid = c.relam WHERE relname = 'by_pages'
> relname text | amname text
> by_pages | btree
-- The keys of an index are counted from 0.
SELECT indkey::text, indkey[0]::int AS first, i.indoption::int[] @> ARRAY[3] AS descends,
  ARRAY(SELECT pg_get_indexdef(i.indexrelid, k + 1, true) FROM generate_subscripts(i.indkey, 1) AS k ORDER BY k) AS keys
  FROM pg_index i WHERE indexrelid = 'by_pages'::regclass
> indkey text | first int4 | descends bool | keys _text
> 3 2 | 3 | t | {author_id,pages}
SELECT attname::text FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey)
  WHERE i.indrelid = 'author'::regclass AND NOT indisprimary ORDER BY 1
> attname text
> code
> name
SELECT k::int FROM pg_index i, unnest(i.indkey) WITH ORDINALITY AS u (k, n) WHERE indexrelid = 'by_pages'::regclass ORDER BY n
> k int4
> 3
> 2
SELECT k FROM generate_subscripts(ARRAY['a', 'b'], 1) AS k
> k int4
> 1
> 2
SELECT count(*) FROM generate_subscripts('{}'::int[], 1)
> count int8
> 0
SELECT relname::text, obj_description(c.oid, 'pg_class'), objsubid, description FROM pg_class c
  JOIN pg_description d ON d.objoid = c.oid AND d.classoid = 'pg_class'::regclass
  WHERE relnamespace = 'public'::regnamespace AND pg_table_is_visible(c.oid) ORDER BY 1, 3
> relname text | obj_description text | objsubid int4 | description text
> author | Who writes | 0 | Who writes
> author | Who writes | 2 | In full
> names | Of authors | 0 | Of authors
> names | Of authors | 1 | As above
SELECT lower(c.relname::text), seqstart, seqincrement, seqmin, seqmax, seqcycle, format_type(seqtypid, NULL),
  pg_sequence_last_value(c.oid::regclass), deptype::text, refobjid::regclass::text, refobjsubid
  FROM pg_class c JOIN pg_sequence s ON c.oid = s.seqrelid
  LEFT JOIN pg_depend d ON c.oid = d.objid AND d.deptype IN ('a', 'i') ORDER BY 1
> lower text | seqstart int8 | seqincrement int8 | seqmin int8 | seqmax int8 | seqcycle bool | format_type text | pg_sequence_last_value int8 | deptype text | refobjid text | refobjsubid int4
> author_id_seq | 1 | 1 | 1 | 9223372036854775807 | f | bigint | 2 | a | author | 1
> book_id_seq | 1 | 1 | 1 | 9223372036854775807 | f | bigint | NULL | i | "Book" | 1
> ticket | 5 | 10 | 1 | 9223372036854775807 | f | bigint | NULL | NULL | NULL | NULL
SELECT nullif(cast(maximum_value AS decimal), power(cast(2 AS decimal), cast((sequences.numeric_precision - 1) AS decimal)) - 1) IS NULL AS unlimited
  FROM information_schema.sequences WHERE sequence_name = 'ticket'
> unlimited bool
> t
SELECT nextval('ticket')
> nextval int8
> 5
SELECT start_value, increment_by, last_value FROM pg_sequences WHERE sequencename = 'ticket'
> start_value int8 | increment_by int8 | last_value int8
> 5 | 10 | 5
SELECT DISTINCT ev_class::regclass::text AS reader, pg_identify_object(refclassid, refobjid, 0)::text AS source
  FROM pg_depend JOIN pg_rewrite r ON r.oid = objid WHERE refobjid = 'author'::regclass AND objid >= 16384
> reader text | source text
> names | (table,public,author,public.author)
SELECT typname::text, typtype::text, typcategory::text, typnotnull, format_type(typbasetype, typtypmod) = 'numeric(8,2)' AS is_price,
  information_schema._pg_numeric_scale(typbasetype, typtypmod) AS scale
  FROM pg_type WHERE typname IN ('price', 'mood', '_mood', '_int4', 'bool') ORDER BY typname COLLATE "C"
> typname text | typtype text | typcategory text | typnotnull bool | is_price bool | scale int4
> _int4 | b | A | f | f | NULL
> _mood | b | A | f | f | NULL
> bool | b | B | f | f | NULL
> mood | e | E | f | f | NULL
> price | d | N | t | t | 2
SELECT column_name::text, domain_name::text, data_type::text FROM information_schema.columns WHERE table_name = 'offer'
> column_name text | domain_name text | data_type text
> cost | price | numeric
SELECT column_name::text, dependent_column::text FROM information_schema.column_column_usage
> column_name text | dependent_column text
> pages | sheets
SELECT p.oid::regprocedure::text AS signature, pg_get_function_arguments(p.oid), proargmodes::text, proretset
  FROM pg_proc p JOIN information_schema.routines ON nameconcatoid(proname, p.oid) = specific_name WHERE proname = 'twice'
> signature text | pg_get_function_arguments text | proargmodes text | proretset bool
> twice(integer) | n integer, OUT doubled integer | {i,o} | f
SELECT table_schema::text FROM information_schema.columns WHERE table_name = 'pg_enum' AND column_name = 'enumsortorder'
> table_schema text
> pg_catalog
SELECT table_schema::text FROM information_schema.tables WHERE table_name = 'routines'
> table_schema text
> information_schema
SELECT count(*) FROM pg_inherits
> count int8
> 0
