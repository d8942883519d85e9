-- No condition of a view's reader sees a row that the view hides.
CREATE TABLE memo (id int PRIMARY KEY, tenant int, body text)
CREATE INDEX ON memo (body)
INSERT INTO memo VALUES (1, 1, '10'), (2, 2, 'secret')
> 2 changed
CREATE VIEW mine WITH (security_barrier) AS SELECT * FROM memo WHERE tenant = 1
SELECT id FROM mine WHERE body > '' AND body::int > 0
> id int4
> 1
SELECT *, id + ? FROM mine JOIN memo USING (id, tenant) WHERE mine.body > ? AND mine.body::int > ?
? integer 1
? text 0
? integer 5
> id int4 | tenant int4 | body text | body text | ?column? int4
> 1 | 1 | 10 | 10 | 2
SELECT memo.id FROM memo JOIN mine ON mine.body::int = memo.id + ? AND mine.id = ? FOR UPDATE
? integer 9
? integer 1
> id int4
> 1
UPDATE memo SET tenant = ? FROM mine WHERE mine.id = memo.id AND mine.body::int > ? RETURNING memo.id
? integer 1
? integer 5
> id int4
> 1
-- The options are kept as they are written.
CREATE VIEW plain (n) WITH (security_invoker = on, security_barrier = 'False') AS SELECT id FROM memo
SELECT relname::text, reloptions FROM pg_class WHERE relname IN ('memo', 'mine', 'plain') ORDER BY 1
> relname text | reloptions _text
> memo | NULL
> mine | {security_barrier=true}
> plain | {security_invoker=on,security_barrier=False}
ALTER VIEW plain SET (security_invoker = false)
ALTER VIEW mine RESET (security_barrier)
SELECT relname::text, reloptions FROM pg_class WHERE relname IN ('mine', 'plain') ORDER BY 1
> relname text | reloptions _text
> mine | NULL
> plain | {security_barrier=False,security_invoker=false}
CREATE OR REPLACE VIEW plain (n) AS SELECT id FROM memo
ALTER TABLE mine SET (security_barrier)
SELECT relname::text, reloptions FROM pg_class WHERE relname IN ('mine', 'plain') ORDER BY 1
> relname text | reloptions _text
> mine | {security_barrier=true}
> plain | NULL
fails 22023: CREATE VIEW other WITH (security_barrier = maybe) AS SELECT 1
fails 22023: ALTER VIEW mine SET (fillfactor = 50)
fails 42809: ALTER VIEW memo SET (security_barrier)
