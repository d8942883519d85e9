-- The name that a cast implies wins in ORDER BY and DISTINCT ON.
CREATE TABLE sale (id INT PRIMARY KEY, sold TIMESTAMP, email VARCHAR(40), kind VARCHAR(9), code CHAR(3))
INSERT INTO sale VALUES (1, '2026-01-01 12:00', 'A@x', 'a', 'p'), (2, '2026-01-01 08:00', 'b@x', NULL, 'q'), (10, '2026-01-02 08:00', 'c@x', 'c', 'r')
> 3 changed
SELECT string_agg(n, ' ') AS ids FROM (SELECT id::text FROM sale ORDER BY id LIMIT 2) s (n)
> ids text
> 1 10
SELECT n FROM (SELECT sold::date, id FROM sale ORDER BY sold, id LIMIT 1) s (day, n)
> n int4
> 1
SELECT day FROM (SELECT a.sold::date FROM sale a JOIN sale b ON a.id = b.id GROUP BY 1 ORDER BY sold DESC LIMIT 1) s (day)
> day date
> 2026-01-02
SELECT n FROM (SELECT DISTINCT ON (sold) sold::date, id FROM sale ORDER BY sold, id) s (day, n) ORDER BY n
> n int4
> 1
> 10
-- A computed limit or offset may be NULL.
SELECT id FROM sale ORDER BY id LIMIT nullif(0, 0) OFFSET NULL::int
> id int4
> 1
> 2
> 10
SELECT id FROM sale ORDER BY id LIMIT (SELECT min(id) FROM sale)
> id int4
> 1
-- ON CONFLICT ignores the casts between texts that pg_dump writes.
CREATE UNIQUE INDEX sale_email ON sale USING btree (lower((email)::text))
CREATE UNIQUE INDEX sale_kind ON sale (code, COALESCE(kind, ''::character varying)) WHERE ((email)::text <> 'x'::text)
INSERT INTO sale (id, email) VALUES (3, 'a@X') ON CONFLICT (lower(email)) DO UPDATE SET kind = 'z' RETURNING id
> id int4
> 1
INSERT INTO sale (id, email, code) VALUES (3, 'd@x', 'q') ON CONFLICT (coalesce(kind, ''), code) WHERE email <> 'x' DO UPDATE SET kind = 'y' RETURNING id
> id int4
> 2
