-- Quotes.
SELECT $$it's; here$$, $a$ $$ -- $a$, $$$$, E'it\'s; \\', E'\\\''
> ?column? text | ?column? text | ?column? text | ?column? text | ?column? text
> it's; here | ' $$ -- ' | '' | it's; \\ | \\'
-- The default schema.
CREATE TABLE public.item (id pg_catalog.int4 PRIMARY KEY, name TEXT, public BOOLEAN)
CREATE TABLE "public"."line" (id INTEGER, item_id INTEGER REFERENCES public.item (id))
CREATE INDEX by_name ON public.item (pg_catalog.lower(name))
CREATE VIEW public.names AS SELECT public.item.name FROM public.item
INSERT INTO public.item VALUES (1, 'pen', true), (2, 'public.ink', false)
> 2 changed
SELECT "public"."item"."id", public.item.* FROM "public"."item" WHERE public ORDER BY 1
> id int4 | id int4 | name text | public bool
> 1 | 1 | pen | t
SELECT public.id, pg_catalog.upper(name) FROM public.item public, (SELECT 1 AS id) x ORDER BY 1
> id int4 | upper text
> 1 | PEN
> 2 | PUBLIC.INK
WITH item AS (SELECT id + 1 AS id FROM public.item) SELECT id FROM item ORDER BY id
> id int4
> 2
> 3
SELECT name::pg_catalog.text FROM public.names ORDER BY 1
> name text
> pen
> public.ink
DROP INDEX IF EXISTS public.by_name
CREATE INDEX by_name ON item (name)
DROP TABLE IF EXISTS public.line
fails 42P01: SELECT * FROM line
-- Operators that need no types.
SELECT 2 ^ 3 ^ 2, -2 ^ 2, 2 * 3 ^ 2
> ?column? float8 | ?column? float8 | ?column? float8
> 64 | 4 | 18
SELECT name ~~ 'p_n', name !~~* 'P' || '_N' FROM item ORDER BY id
> ?column? bool | ?column? text
> t | true_N
> f | true_N
SELECT id FROM item WHERE name = ANY (ARRAY['pen', 'a];b']) AND id <> ALL (ARRAY[2, 3])
> id int4
> 1
SELECT id FROM item WHERE name::text = ANY ((ARRAY['pen'::varchar, 'x'::varchar])::text[])
> id int4
> 1
-- No other schema passes for the default one.
fails 3F000: CREATE INDEX elsewhere ON archive.item (name)
fails 3F000: ALTER TABLE item ADD FOREIGN KEY (id) REFERENCES archive.item (id)
fails 42P01: DELETE FROM archive.item USING names
refused 3F000: SELECT NEXT VALUE FOR archive.s
