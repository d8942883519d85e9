-- An OID compares with numbers and with names, whichever of the two a client sees.
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE DOMAIN price AS numeric(8,2) CHECK (VALUE > 0)
CREATE TABLE author (id bigserial PRIMARY KEY, name varchar(20) NOT NULL UNIQUE, feels mood, cost price)
CREATE TABLE "it's ""odd""" (id int PRIMARY KEY, author_id bigint REFERENCES author MATCH FULL,
  a float8[], b real[], c varchar[], d float(10), e inet, f timetz)
CREATE INDEX by_name ON author (lower(name), id)
CREATE VIEW names AS SELECT name FROM author
CREATE FUNCTION twice(n int, m text DEFAULT NULL) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT n * 2'
CREATE FUNCTION twice(price) RETURNS SETOF author LANGUAGE sql STABLE AS 'SELECT * FROM author'
CREATE FUNCTION pairs(since author.id%TYPE) RETURNS TABLE (id bigint, feels mood) LANGUAGE sql AS 'SELECT id, feels FROM author'
CREATE PROCEDURE bump(INOUT n int) LANGUAGE plpgsql AS $$ BEGIN n := n + 1; END $$
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$
CREATE TRIGGER kept BEFORE INSERT OR UPDATE OF name, feels ON author FOR EACH ROW EXECUTE FUNCTION keep()
COMMENT ON TABLE author IS 'Who writes'
-- Built-in objects have PostgreSQL's numbers.
SELECT typname::text, oid::bigint, typarray::bigint, typlen::int, typbyval, typcategory::text, typispreferred, typcollation::bigint
  FROM pg_type WHERE typname IN ('bool', 'int2', 'int4', 'int8', 'float4', 'float8', 'numeric', 'text', 'varchar', 'bpchar',
  'date', 'time', 'timestamp', 'timestamptz', 'uuid', 'macaddr', 'xml', 'json', 'jsonb', 'bytea', 'interval', 'inet', 'cidr',
  'record', 'trigger', 'void', 'timetz', 'tstzrange', '_text') ORDER BY 2
> typname text | oid int8 | typarray int8 | typlen int4 | typbyval bool | typcategory text | typispreferred bool | typcollation int8
> bool | 16 | 1000 | 1 | t | B | t | 0
> bytea | 17 | 1001 | -1 | f | U | f | 0
> int8 | 20 | 1016 | 8 | t | N | f | 0
> int2 | 21 | 1005 | 2 | t | N | f | 0
> int4 | 23 | 1007 | 4 | t | N | f | 0
> text | 25 | 1009 | -1 | f | S | t | 100
> json | 114 | 199 | -1 | f | U | f | 0
> xml | 142 | 143 | -1 | f | U | f | 0
> cidr | 650 | 651 | -1 | f | I | f | 0
> float4 | 700 | 1021 | 4 | t | N | f | 0
> float8 | 701 | 1022 | 8 | t | N | t | 0
> macaddr | 829 | 1040 | 6 | f | U | f | 0
> inet | 869 | 1041 | -1 | f | I | t | 0
> _text | 1009 | 0 | -1 | f | A | f | 100
> bpchar | 1042 | 1014 | -1 | f | S | f | 100
> varchar | 1043 | 1015 | -1 | f | S | f | 100
> date | 1082 | 1182 | 4 | t | D | f | 0
> time | 1083 | 1183 | 8 | t | D | f | 0
> timestamp | 1114 | 1115 | 8 | t | D | f | 0
> timestamptz | 1184 | 1185 | 8 | t | D | t | 0
> interval | 1186 | 1187 | 16 | f | T | t | 0
> timetz | 1266 | 1270 | 12 | f | D | f | 0
> numeric | 1700 | 1231 | -1 | f | N | f | 0
> record | 2249 | 2287 | -1 | f | P | f | 0
> void | 2278 | 0 | 4 | t | P | f | 0
> trigger | 2279 | 0 | 4 | t | P | f | 0
> uuid | 2950 | 2951 | 16 | f | U | f | 0
> jsonb | 3802 | 3807 | -1 | f | U | f | 0
> tstzrange | 3910 | 3911 | -1 | f | R | f | 0
SELECT 'pg_class'::regclass::oid::bigint AS class, 'pg_catalog'::regnamespace::bigint AS own, 'int'::regtype::int AS int,
  'varchar(5)[]'::regtype::text AS spelled, 1043::regtype::text AS named, 0::regclass::text AS none
> class int8 | own int8 | int int4 | spelled text | named text | none text
> 1259 | 11 | 23 | character varying[] | character varying | -
SELECT format_type(23, NULL) AS a, format_type(1043, 24) AS b, format_type(1231, 524294) AS c, format_type(0, NULL) AS d,
  format_type(7, NULL) AS e, format_type(NULL, NULL) AS f
> a text | b text | c text | d text | e text | f text
> integer | character varying(20) | numeric(8,2)[] | - | ??? | NULL
SELECT format_type(?, ?)
? bigint 1184
? integer 3
> format_type text
> timestamp(3) with time zone
SELECT attname::text FROM pg_attribute WHERE attrelid = 'author'::regclass AND atttypid IN (20, 1043) ORDER BY attnum
> attname text
> id
> name
SELECT attname::text, CASE atttypid WHEN 20 THEN 'long' WHEN 'mood'::regtype THEN 'enum' ELSE atttypid::regtype::text END AS kind
  FROM pg_attribute WHERE attrelid = 'author'::regclass AND attnum > 0 ORDER BY attnum
> attname text | kind text
> id | long
> name | character varying
> feels | enum
> cost | price
SELECT typname::text FROM pg_type WHERE oid = ?
? bigint 1043
> typname text
> varchar
SELECT typname::text, format_type(nullif(typbasetype, 0), typtypmod) FROM pg_type WHERE typname IN ('price', 'mood') ORDER BY 1
> typname text | format_type text
> mood | NULL
> price | numeric(8,2)
-- Every object has a number of its own, also beside those of other views.
SELECT count(*) = count(DISTINCT n) AS differ, min(n) >= 16384 AS above FROM (
  SELECT oid::bigint AS n FROM pg_class WHERE relnamespace = 'public'::regnamespace
  UNION ALL SELECT oid::bigint FROM pg_type WHERE typnamespace = 'public'::regnamespace
  UNION ALL SELECT oid::bigint FROM pg_proc WHERE pronamespace = 'public'::regnamespace
  UNION ALL SELECT oid::bigint FROM pg_constraint WHERE connamespace = 'public'::regnamespace
  UNION ALL SELECT oid::bigint FROM pg_rewrite WHERE ev_class = 'names'::regclass
  UNION ALL SELECT oid::bigint FROM pg_trigger UNION ALL SELECT oid::bigint FROM pg_attrdef
  UNION ALL SELECT oid::bigint FROM pg_enum) AS numbers
> differ bool | above bool
> t | t
-- A number finds its object, wherever it comes from.
CREATE TABLE noted AS SELECT oid::bigint AS n, relname::text AS was FROM pg_class WHERE relnamespace = 'public'::regnamespace
  UNION ALL SELECT oid::bigint, conname::text FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype <> 'u' AND contype <> 'p'
SELECT was, n::regclass::text AS name, obj_description(n, 'pg_class') AS comment, pg_get_viewdef(n) IS NOT NULL AS is_view
  FROM noted JOIN pg_class c ON c.oid = n WHERE relkind IN ('r', 'v', 'S') AND was <> 'noted' ORDER BY was COLLATE "C"
> was text | name text | comment text | is_view bool
> author | author | Who writes | f
> author_id_seq | author_id_seq | NULL | f
> it's "odd" | "it's ""odd""" | NULL | f
> names | names | NULL | t
SELECT pg_get_constraintdef(n) FROM noted WHERE was LIKE '%fkey'
> pg_get_constraintdef text
> FOREIGN KEY (author_id) REFERENCES author(id) MATCH FULL
SELECT pg_get_indexdef(n, 2, true) FROM noted WHERE was = 'by_name'
> pg_get_indexdef text
> id
-- The two forms meet in lists, rows, subqueries and recursions.
SELECT relname::text FROM pg_class WHERE oid = 'public.author'::regclass::oid
> relname text
> author
SELECT relname::text FROM pg_class WHERE oid IN (SELECT 'author'::regclass UNION SELECT 'by_name'::regclass) ORDER BY 1
> relname text
> author
> by_name
SELECT 'author'::regclass IN (SELECT confrelid FROM pg_constraint) AS a, 'names'::regclass IN (SELECT conrelid FROM pg_constraint) AS b
> a bool | b bool
> t | f
SELECT relname::text FROM pg_class WHERE oid = ANY (ARRAY['names'::regclass, 'by_name'::regclass]) ORDER BY 1
> relname text
> by_name
> names
SELECT relname::text FROM pg_class WHERE oid = ANY (ARRAY(SELECT n FROM noted WHERE was = 'names'))
> relname text
> names
SELECT attname::text FROM pg_attribute WHERE (attrelid, attnum) = ('author'::regclass, 2)
> attname text
> name
SELECT x.name FROM (SELECT oid AS id, relname::text AS name FROM pg_class) x WHERE x.id = to_regclass('na' || 'mes')
> name text
> names
SELECT count(*) FROM information_schema.tables t JOIN pg_class c
  ON c.oid = (quote_ident(t.table_schema) || '.' || quote_ident(t.table_name))::regclass::oid WHERE table_schema = 'public'
> count int8
> 4
SELECT relname::text FROM pg_class WHERE oid = CAST(? || '.' || ? AS regclass)
? text public
? text author
> relname text
> author
WITH RECURSIVE children (id, name) AS (SELECT 'author'::regclass::oid, 'author'::text
  UNION SELECT conrelid, c.id::regclass::text || ' > ' || conrelid::regclass::text FROM children c JOIN pg_constraint ON confrelid = c.id)
  SELECT name FROM children ORDER BY length(name)
> name text
> author
> author > "it's ""odd"""
SELECT max(oid::bigint)::regclass::text AS name FROM pg_class WHERE relname = 'names'
> name text
> names
SELECT typname::text FROM pg_type WHERE oid = ANY ('{20,21}'::oid[]) OR oid = ANY ('{bool,"public.mood"}'::regtype[]) ORDER BY 1
> typname text
> bool
> int2
> int8
> mood
SELECT array_to_string(proargtypes::regtype[], ';') AS inputs, proallargtypes::regtype[]::text AS outputs FROM pg_proc
  WHERE proname IN ('twice', 'pairs', 'keep') ORDER BY 1
> inputs text | outputs text
> '' | NULL
> bigint | {bigint,bigint,mood}
> integer;text | NULL
> price | NULL
fails 42P01: SELECT '{author,nothing}'::regclass[]
CREATE DOMAIN required AS int NOT NULL
CREATE TABLE form (field required)
SELECT is_nullable::text FROM information_schema.columns WHERE table_name = 'form'
> is_nullable text
> NO
-- Columns, keys, indexes and triggers.
SELECT column_name::text, udt_schema::text, udt_name::text, data_type::text FROM information_schema.columns
  WHERE table_name = 'it''s "odd"' AND ordinal_position > 2 ORDER BY ordinal_position
> column_name text | udt_schema text | udt_name text | data_type text
> a | pg_catalog | _float8 | ARRAY
> b | pg_catalog | _float4 | ARRAY
> c | pg_catalog | _varchar | ARRAY
> d | pg_catalog | float4 | real
> e | pg_catalog | inet | inet
> f | pg_catalog | timetz | time with time zone
SELECT attname::text, attlen::int, attcollation::bigint, attislocal, attinhcount, atttypmod
  FROM pg_attribute WHERE attrelid = 'author'::regclass AND attnum > 0 ORDER BY attnum
> attname text | attlen int4 | attcollation int8 | attislocal bool | attinhcount int4 | atttypmod int4
> id | 8 | 0 | t | 0 | -1
> name | -1 | 100 | t | 0 | 24
> feels | 4 | 0 | t | 0 | -1
> cost | -1 | 0 | t | 0 | -1
SELECT contype::text, conindid::regclass::text, confmatchtype::text, conislocal FROM pg_constraint
  WHERE connamespace = 'public'::regnamespace ORDER BY conname COLLATE "C"
> contype text | conindid text | confmatchtype text | conislocal bool
> u | author_name_key | ' ' | t
> p | author_pkey | ' ' | t
> f | author_pkey | f | t
> p | "it's ""odd""_pkey" | ' ' | t
> c | - | ' ' | t
SELECT indkey::text, pg_get_expr(indexprs, indrelid) LIKE 'lower(%' AS has_expression, indisready, indisexclusion
  FROM pg_index WHERE indrelid = 'author'::regclass ORDER BY indexrelid::regclass::text COLLATE "C"
> indkey text | has_expression bool | indisready bool | indisexclusion bool
> 2 | NULL | t | f
> 1 | NULL | t | f
> 0 1 | t | t | f
SELECT relname::text, relhasindex, relhasrules, relchecks::int, reltablespace::bigint, pg_get_expr(relpartbound, oid), reloptions::text
  FROM pg_class WHERE relname IN ('author', 'names') ORDER BY 1
> relname text | relhasindex bool | relhasrules bool | relchecks int4 | reltablespace int8 | pg_get_expr text | reloptions text
> author | t | f | 0 | 0 | NULL | NULL
> names | f | t | 0 | 0 | NULL | NULL
SELECT tgtype::int, tgattr::text, tgfoid::regproc::text, pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
> tgtype int4 | tgattr text | tgfoid text | pg_get_triggerdef text
> 23 | 2 3 | keep | CREATE TRIGGER kept BEFORE INSERT OR UPDATE OF name, feels ON public.author FOR EACH ROW EXECUTE FUNCTION keep()
-- Routines.
SELECT p.oid::regprocedure::text AS signature, oidvectortypes(proargtypes), pg_get_function_identity_arguments(p.oid) AS arguments,
  pg_get_function_result(p.oid) AS result, lanname::text, provolatile::text, proisstrict, proargnames, proargmodes::text
  FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE pronamespace = 'public'::regnamespace ORDER BY p.oid::regprocedure::text COLLATE "C"
> signature text | oidvectortypes text | arguments text | result text | lanname text | provolatile text | proisstrict bool | proargnames _text | proargmodes text
> bump(integer) | integer | INOUT n integer | NULL | plpgsql | v | f | {n} | {b}
> keep() | '' | '' | trigger | plpgsql | v | f | NULL | NULL
> pairs(bigint) | bigint | since bigint | TABLE(id bigint, feels mood) | sql | v | f | {since,id,feels} | {i,t,t}
> twice(integer,text) | integer, text | n integer, m text | integer | sql | i | t | {n,m} | NULL
> twice(price) | price | price | SETOF author | sql | s | f | NULL | NULL
SELECT proargtypes::text, proargtypes[0]::regtype::text AS first, pronargdefaults::int FROM pg_proc
  WHERE oid = 'twice(int4, text)'::regprocedure
> proargtypes text | first text | pronargdefaults int4
> 23 25 | integer | 1
SELECT typname::text FROM pg_proc p JOIN pg_type t ON t.oid = ANY (p.proallargtypes) WHERE p.oid = 'pairs'::regproc ORDER BY 1
> typname text
> int8
> mood
SELECT name, mode::text, format_type(type, NULL) FROM pg_proc p
  LEFT JOIN LATERAL unnest(p.proargnames, p.proargmodes, p.proargtypes) x (name, mode, type) ON TRUE WHERE proname = 'pairs' ORDER BY 1
> name text | mode text | format_type text
> feels | t | NULL
> id | t | NULL
> since | i | bigint
SELECT to_regprocedure('twice(date)') IS NULL AS missing
> missing bool
> t
fails 42883: SELECT 'nothing'::regproc
-- The database.
SELECT pg_encoding_to_char(encoding)::text AS encoding, datallowconn, spcname::text, pg_tablespace_location(t.oid)
  FROM pg_database d JOIN pg_tablespace t ON t.oid = dattablespace
  WHERE datname = current_database()
> encoding text | datallowconn bool | spcname text | pg_tablespace_location text
> UTF8 | t | pg_default | ''
SELECT collname::text FROM pg_collation WHERE oid IN (100, 950) ORDER BY oid::bigint
> collname text
> default
> C
SELECT pg_get_userbyid(6171)::text AS owner, shobj_description(1663, 'pg_tablespace')
> owner text | shobj_description text
> pg_database_owner | NULL
SELECT rulename::text FROM pg_rewrite WHERE ev_class = 'names'::regclass AND rulename = '_RETURN'::name AND ev_type = '1'::"char"
> rulename text
> _RETURN
SELECT (SELECT count(*) FROM pg_policies) + (SELECT count(*) FROM pg_event_trigger) + (SELECT count(*) FROM pg_default_acl)
  + (SELECT count(*) FROM pg_foreign_server) + (SELECT count(*) FROM pg_publication) AS absent
> absent int8
> 0
-- Variables of a block hold OIDs too.
DO $$ DECLARE t regclass := 'author'; o oid; r record; BEGIN
  SELECT oid INTO o FROM pg_class WHERE oid = t;
  SELECT oid INTO t FROM pg_class WHERE relname = 'noted';
  EXECUTE format('ALTER TABLE %s ADD COLUMN seen int', t);
  FOR r IN SELECT oid, conrelid, conname FROM pg_constraint WHERE confrelid = o LOOP
  EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I', r.conrelid::regclass, r.conname);
  END LOOP; END $$
SELECT count(seen), (SELECT count(*) FROM pg_constraint WHERE confrelid = 'author'::regclass) AS keys FROM noted
> count int8 | keys int8
> 0 | 0
