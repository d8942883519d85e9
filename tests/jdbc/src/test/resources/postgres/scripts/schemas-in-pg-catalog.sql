-- The views of pg_catalog and information_schema, where two schemas have the same names.
CREATE SCHEMA billing
CREATE SCHEMA "Old Stock"
CREATE TYPE billing.state AS ENUM ('open', 'paid')
CREATE DOMAIN billing.amount AS numeric(8,2) CHECK (VALUE > 0)
CREATE SEQUENCE billing.ticket
CREATE TABLE item (id serial PRIMARY KEY, name text UNIQUE)
CREATE TABLE billing.item (id serial PRIMARY KEY, sold int REFERENCES public.item, state billing.state DEFAULT 'open',
  earlier billing.state[], total billing.amount, ticket bigint DEFAULT nextval('billing.ticket'::regclass),
  CONSTRAINT early CHECK (id < 99))
CREATE TABLE "Old Stock"."Item" (id int PRIMARY KEY, billed int REFERENCES billing.item)
CREATE INDEX by_state ON billing.item (state)
CREATE VIEW billing.open AS SELECT id FROM billing.item
CREATE FUNCTION billing.next(s billing.state) RETURNS SETOF billing.item LANGUAGE sql AS 'SELECT * FROM billing.item'
CREATE FUNCTION billing.keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$
CREATE TRIGGER kept BEFORE INSERT ON billing.item FOR EACH ROW EXECUTE FUNCTION billing.keep()
COMMENT ON TABLE billing.item IS 'Billed'
SELECT schema_name::text FROM information_schema.schemata WHERE schema_name !~ '^pg_' ORDER BY schema_name COLLATE "C"
> schema_name text
> Old Stock
> billing
> information_schema
> public
SELECT nspname::text, relname::text, relkind::text, c.oid::regclass::text AS name, pg_table_is_visible(c.oid) AS visible
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname !~ '^(pg_|information)'
  ORDER BY nspname COLLATE "C", relname COLLATE "C"
> nspname text | relname text | relkind text | name text | visible bool
> Old Stock | Item | r | "Old Stock"."Item" | f
> Old Stock | Item_pkey | i | "Old Stock"."Item_pkey" | f
> billing | by_state | i | billing.by_state | f
> billing | item | r | billing.item | f
> billing | item_id_seq | S | billing.item_id_seq | f
> billing | item_pkey | i | billing.item_pkey | f
> billing | open | v | billing.open | f
> billing | ticket | S | billing.ticket | f
> public | item | r | item | t
> public | item_id_seq | S | item_id_seq | t
> public | item_name_key | i | item_name_key | t
> public | item_pkey | i | item_pkey | t
SELECT table_schema::text, table_type::text FROM information_schema.tables WHERE table_name = 'item' ORDER BY 1
> table_schema text | table_type text
> billing | BASE TABLE
> public | BASE TABLE
SELECT column_name::text, column_default::text, udt_schema::text, udt_name::text, domain_schema::text, domain_name::text
  FROM information_schema.columns WHERE table_schema = 'billing' AND table_name = 'item' ORDER BY ordinal_position
> column_name text | column_default text | udt_schema text | udt_name text | domain_schema text | domain_name text
> id | nextval('billing.item_id_seq'::regclass) | pg_catalog | int4 | NULL | NULL
> sold | NULL | pg_catalog | int4 | NULL | NULL
> state | ''open'::billing.state' | billing | state | NULL | NULL
> earlier | NULL | billing | _state | NULL | NULL
> total | NULL | pg_catalog | numeric | billing | amount
> ticket | nextval('billing.ticket'::regclass) | pg_catalog | int8 | NULL | NULL
SELECT attname::text, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'billing.item'::regclass AND attnum > 0
  ORDER BY attnum
> attname text | format_type text
> id | integer
> sold | integer
> state | billing.state
> earlier | billing.state[]
> total | billing.amount
> ticket | bigint
SELECT connamespace::regnamespace::text AS schema, conname::text, conindid::regclass::text AS index FROM pg_constraint
  WHERE connamespace = 'billing'::regnamespace ORDER BY 2
> schema text | conname text | index text
> billing | amount_check | -
> billing | early | -
> billing | item_pkey | billing.item_pkey
> billing | item_sold_fkey | item_pkey
SELECT conname::text, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f' ORDER BY conname COLLATE "C"
> conname text | pg_get_constraintdef text
> Item_billed_fkey | FOREIGN KEY (billed) REFERENCES billing.item(id)
> item_sold_fkey | FOREIGN KEY (sold) REFERENCES item(id)
SELECT constraint_schema::text, unique_constraint_schema::text, unique_constraint_name::text
  FROM information_schema.referential_constraints ORDER BY constraint_name COLLATE "C"
> constraint_schema text | unique_constraint_schema text | unique_constraint_name text
> Old Stock | billing | item_pkey
> billing | public | item_pkey
SELECT table_schema::text, table_name::text, constraint_schema::text FROM information_schema.constraint_column_usage
  WHERE constraint_name = 'item_sold_fkey'
> table_schema text | table_name text | constraint_schema text
> public | item | billing
SELECT schemaname::text, indexname::text, indexdef FROM pg_indexes WHERE tablename IN ('item', 'Item')
  ORDER BY schemaname COLLATE "C", 2
> schemaname text | indexname text | indexdef text
> Old Stock | Item_pkey | CREATE UNIQUE INDEX "Item_pkey" ON "Old Stock"."Item" USING btree (id)
> billing | by_state | CREATE INDEX by_state ON billing.item USING btree (state)
> billing | item_pkey | CREATE UNIQUE INDEX item_pkey ON billing.item USING btree (id)
> public | item_name_key | CREATE UNIQUE INDEX item_name_key ON public.item USING btree (name)
> public | item_pkey | CREATE UNIQUE INDEX item_pkey ON public.item USING btree (id)
SELECT schemaname::text, sequencename::text FROM pg_sequences ORDER BY 1, 2
> schemaname text | sequencename text
> billing | item_id_seq
> billing | ticket
> public | item_id_seq
SELECT typname::text, oid::regtype::text AS name, pg_type_is_visible(oid) AS visible FROM pg_type
  WHERE typnamespace = 'billing'::regnamespace ORDER BY typname COLLATE "C"
> typname text | name text | visible bool
> _amount | billing.amount[] | f
> _item | billing.item[] | f
> _open | billing.open[] | f
> _state | billing.state[] | f
> amount | billing.amount | f
> item | billing.item | f
> open | billing.open | f
> state | billing.state | f
SELECT proname::text, oid::regprocedure::text AS signature, pg_get_function_result(oid) AS result FROM pg_proc
  WHERE pronamespace = 'billing'::regnamespace ORDER BY 1
> proname text | signature text | result text
> keep | billing.keep() | trigger
> next | billing.next(billing.state) | SETOF billing.item
SELECT routine_schema::text, routine_name::text, type_udt_schema::text, type_udt_name::text, routine_definition::text
  FROM information_schema.routines WHERE routine_name = 'next'
> routine_schema text | routine_name text | type_udt_schema text | type_udt_name text | routine_definition text
> billing | next | billing | item | SELECT * FROM billing.item
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
> pg_get_triggerdef text
> CREATE TRIGGER kept BEFORE INSERT ON billing.item FOR EACH ROW EXECUTE FUNCTION billing.keep()
SELECT trigger_schema::text, event_object_schema::text, event_object_table::text FROM information_schema.triggers
> trigger_schema text | event_object_schema text | event_object_table text
> billing | billing | item
SELECT schemaname::text, definition LIKE '%FROM billing.item;' AS is_qualified FROM pg_views WHERE viewname = 'open'
> schemaname text | is_qualified bool
> billing | t
SELECT obj_description('item'::regclass, 'pg_class') AS a, obj_description('billing.item'::regclass, 'pg_class') AS b,
  to_regclass('open')::text AS c, '"Old Stock"."Item"'::regclass::text AS d, '"Old Stock"'::regnamespace::text AS e
> a text | b text | c text | d text | e text
> NULL | Billed | NULL | "Old Stock"."Item" | "Old Stock"
SELECT pg_get_viewdef('"billing".OPEN') LIKE '%billing.item;' AS found
> found bool
> t
-- Names follow the search path.
SET search_path = billing, public
SELECT 'item'::regclass = 'billing.item'::regclass AS same, 'public.item'::regclass::text AS hidden,
  'billing.item'::regclass::text AS shown, 'state[]'::regtype::text AS type, to_regclass('op' || 'en')::text AS computed,
  'item_name_key'::regclass::text AS later
> same bool | hidden text | shown text | type text | computed text | later text
> t | public.item | item | state[] | open | item_name_key
SELECT relnamespace::regnamespace::text AS schema FROM pg_class WHERE relname = 'item' AND pg_table_is_visible(oid)
> schema text
> billing
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'item'::regclass AND contype = 'f'
> pg_get_constraintdef text
> FOREIGN KEY (sold) REFERENCES public.item(id)
RESET search_path
-- An object keeps its number in another schema and under another name.
CREATE TABLE noted AS SELECT oid::bigint AS n FROM pg_class WHERE oid IN ('"Old Stock"."Item"'::regclass, 'billing.by_state'::regclass)
ALTER TABLE "Old Stock"."Item" RENAME TO moved
ALTER INDEX billing.by_state RENAME TO of_state
ALTER TABLE "Old Stock".moved SET SCHEMA public
SELECT n::regclass::text AS name FROM noted ORDER BY 1
> name text
> billing.of_state
> moved
DROP SCHEMA billing, "Old Stock" CASCADE
