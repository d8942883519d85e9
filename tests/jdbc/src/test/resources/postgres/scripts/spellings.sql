-- Quotes.
SELECT $$it's; here$$, $a$ $$ -- $a$, $$$$, E'it\'s; \\', E'\\\''
-- The default schema.
CREATE TABLE public.item (id pg_catalog.int4 PRIMARY KEY, name TEXT, public BOOLEAN)
CREATE TABLE "public"."line" (id INTEGER, item_id INTEGER REFERENCES public.item (id))
CREATE INDEX by_name ON public.item (pg_catalog.lower(name))
CREATE VIEW public.names AS SELECT public.item.name FROM public.item
INSERT INTO public.item VALUES (1, 'pen', true), (2, 'public.ink', false)
SELECT "public"."item"."id", public.item.* FROM "public"."item" WHERE public ORDER BY 1
SELECT public.id, pg_catalog.upper(name) FROM public.item public, (SELECT 1 AS id) x ORDER BY 1
WITH item AS (SELECT id + 1 AS id FROM public.item) SELECT id FROM item ORDER BY id
SELECT name::pg_catalog.text FROM public.names ORDER BY 1
DROP INDEX IF EXISTS public.by_name
CREATE INDEX by_name ON item (name)
DROP TABLE IF EXISTS public.line
fails 42P01: SELECT * FROM line
-- Operators that need no types.
SELECT 2 ^ 3 ^ 2, -2 ^ 2, 2 * 3 ^ 2
SELECT name ~~ 'p_n', name !~~* 'P' || '_N' FROM item ORDER BY id
SELECT id FROM item WHERE name = ANY (ARRAY['pen', 'a];b']) AND id <> ALL (ARRAY[2, 3])
SELECT id FROM item WHERE name::text = ANY ((ARRAY['pen'::varchar, 'x'::varchar])::text[])
-- No other schema passes for the default one.
fails 3F000: CREATE INDEX elsewhere ON archive.item (name)
fails 3F000: ALTER TABLE item ADD FOREIGN KEY (id) REFERENCES archive.item (id)
fails 42P01: DELETE FROM archive.item USING names
refused 3F000: SELECT NEXT VALUE FOR archive.s
