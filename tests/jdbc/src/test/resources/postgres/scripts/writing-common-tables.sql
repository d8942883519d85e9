-- A queue claims its jobs in a common table.
CREATE TABLE job (id INT PRIMARY KEY, kind TEXT NOT NULL, taken BOOLEAN NOT NULL DEFAULT FALSE, priority INT)
INSERT INTO job (id, kind, priority) VALUES (1, 'mail', 5), (2, 'mail', NULL), (3, 'print', 7), (4, 'print', 1), (5, 'mail', 2), (6, 'fax', 3)
> 6 changed
CREATE TABLE kind (name TEXT PRIMARY KEY, cost NUMERIC(6,2) NOT NULL)
INSERT INTO kind VALUES ('mail', 0.10), ('print', 1.25), ('fax', 3.00)
> 3 changed
WITH mine AS (UPDATE job j SET taken = ? WHERE (j.id, j.kind) IN (SELECT k.id, k.kind FROM job k
  WHERE taken = ? ORDER BY id FOR UPDATE SKIP LOCKED LIMIT ?) RETURNING j.*)
  SELECT * FROM mine ORDER BY priority DESC
? boolean true
? boolean false
? integer 2
> id int4 | kind text | taken bool | priority int4
> 2 | mail | t | NULL
> 1 | mail | t | 5
WITH next AS (SELECT id FROM job WHERE NOT taken ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED),
  mine AS (UPDATE job SET taken = ? FROM next WHERE job.id = next.id RETURNING job.id, job.kind, UPPER(kind), CAST(0.5 AS FLOAT4) AS Half)
  SELECT m.id * ? AS twice, k.cost, upper, half FROM mine m JOIN kind k ON k.name = m.kind ORDER BY m.id
? boolean true
? integer 2
> twice int4 | cost numeric | upper text | half float4
> 6 | 1.25 | PRINT | 0.5
> 8 | 1.25 | PRINT | 0.5
-- A query that two pieces read runs once, before the write.
WITH next AS (SELECT id, priority FROM job WHERE NOT taken ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED),
  mine AS (UPDATE job SET taken = TRUE, priority = 0 WHERE id IN (SELECT id FROM next) RETURNING id, priority)
  SELECT id, next.priority AS was, mine.priority AS becomes FROM mine JOIN next USING (id)
> id int4 | was int4 | becomes int4
> 5 | 2 | 0
WITH none (n) AS (DELETE FROM job WHERE id < 0 RETURNING id) SELECT count(*) AS n, max(n) AS m FROM none
> n int8 | m int4
> 0 | NULL
WITH x AS (UPDATE job SET priority = priority + 1 RETURNING kind, priority),
  sums AS (SELECT kind, sum(priority) AS total FROM x GROUP BY kind)
  SELECT * FROM sums ORDER BY kind
> kind text | total int8
> fax | 4
> mail | 7
> print | 10
-- The write is complete, however few of its rows are read.
WITH x AS (UPDATE job SET taken = FALSE RETURNING id) SELECT 1 AS one FROM x LIMIT 1
> one int4
> 1
WITH x AS (UPDATE job SET priority = 9 WHERE id = 6) SELECT 1 AS one
> one int4
> 1
SELECT * FROM job ORDER BY id
> id int4 | kind text | taken bool | priority int4
> 1 | mail | f | 6
> 2 | mail | f | NULL
> 3 | print | f | 8
> 4 | print | f | 2
> 5 | mail | f | 1
> 6 | fax | f | 9
WITH job AS (DELETE FROM job WHERE id = 6 RETURNING id) SELECT * FROM job
> id int4
> 6
WITH RECURSIVE x AS (UPDATE job SET taken = TRUE WHERE id = 3 RETURNING id),
  down (n) AS (SELECT id FROM x UNION ALL SELECT n - 1 FROM down WHERE n > 1)
  SELECT n FROM down ORDER BY n
> n int4
> 1
> 2
> 3
WITH x AS (WITH y AS (SELECT 4 AS id) UPDATE job SET taken = TRUE WHERE id IN (SELECT id FROM y) RETURNING id) TABLE x
> id int4
> 4

-- All queries see the tables as they were before the write.
WITH gone AS (DELETE FROM job WHERE id = 5 RETURNING id), before AS (SELECT count(*) AS n FROM job)
  SELECT id, n FROM gone, before
> id int4 | n int8
> 5 | 5
CREATE TABLE tag (id SERIAL PRIMARY KEY, name TEXT UNIQUE)
WITH added AS (INSERT INTO tag (name) VALUES (?) ON CONFLICT DO NOTHING RETURNING id, name)
  SELECT id, name FROM added UNION ALL SELECT id, name FROM tag WHERE name = ?
? text red
? text red
> id int4 | name text
> 1 | red
WITH added AS (INSERT INTO tag (name) VALUES (?) ON CONFLICT DO NOTHING RETURNING id, name)
  SELECT id, name FROM added UNION ALL SELECT id, name FROM tag WHERE name = ?
? text red
? text red
> id int4 | name text
> 1 | red
CREATE VIEW open_job AS SELECT * FROM job WHERE NOT taken
refused 0AL01: WITH x AS (DELETE FROM job RETURNING id) SELECT * FROM x JOIN job USING (id)
refused 0AL01: WITH x AS (DELETE FROM job RETURNING id) SELECT id, (SELECT count(*) FROM open_job) FROM x
refused 0AL01: WITH x AS (DELETE FROM job RETURNING *) INSERT INTO job SELECT * FROM x
refused 0AL01: WITH x AS (DELETE FROM job) SELECT * FROM x
refused 0AL01: SELECT * FROM (WITH x AS (DELETE FROM job RETURNING id) SELECT * FROM x) AS y
refused 0AL01: CREATE VIEW v AS WITH x AS (DELETE FROM job RETURNING id) SELECT * FROM x

-- The main statement may write too.
CREATE TABLE done (id INT PRIMARY KEY, kind TEXT NOT NULL, taken BOOLEAN, priority INT CHECK (priority > 0))
WITH moved AS (DELETE FROM job WHERE id IN (?, ?) RETURNING *) INSERT INTO done SELECT * FROM moved
? integer 1
? integer 2
> 2 changed
WITH moved AS (DELETE FROM job WHERE id = 3 RETURNING *) INSERT INTO done SELECT * FROM moved RETURNING id, kind
> id int4 | kind text
> 3 | print
fails 23514: WITH moved AS (DELETE FROM job RETURNING id, kind) INSERT INTO done SELECT id, kind, TRUE, -1 FROM moved
fails 22012: WITH x AS (DELETE FROM job RETURNING id) SELECT 1 / (id - id) FROM x
fails 42703: WITH x AS (DELETE FROM job RETURNING id) SELECT kind FROM x
SELECT id, 'job' AS place FROM job UNION ALL SELECT id, 'done' FROM done ORDER BY id
> id int4 | place text
> 1 | done
> 2 | done
> 3 | done
> 4 | job
CREATE TABLE post (id SERIAL PRIMARY KEY, comments INT NOT NULL DEFAULT 0)
CREATE TABLE remark (id SERIAL PRIMARY KEY, post INT NOT NULL REFERENCES post ON DELETE CASCADE, body TEXT)
WITH p AS (INSERT INTO post (comments) VALUES (1) RETURNING id),
  r AS (INSERT INTO remark (post, body) SELECT id, 'first' FROM p RETURNING id)
  SELECT p.id + 0 AS post, r.id + 0 AS remark FROM p, r
> post int4 | remark int4
> 1 | 1
WITH r AS (INSERT INTO remark (post, body) VALUES (1, 'second') RETURNING post)
  UPDATE post SET comments = comments + 1 WHERE id IN (SELECT post FROM r) RETURNING comments
> comments int4
> 2
-- PostgreSQL checks keys, cascades and fires triggers at the end of the whole statement.
refused 0AL01: WITH r AS (INSERT INTO remark (post) VALUES (7) RETURNING post) INSERT INTO post (id) SELECT post FROM r
CREATE TABLE pin (post INT REFERENCES post)
INSERT INTO pin VALUES (1)
> 1 changed
refused 0AL01: WITH p AS (DELETE FROM post RETURNING id) DELETE FROM pin WHERE post IN (SELECT id FROM p)
WITH p AS (DELETE FROM pin RETURNING post) DELETE FROM post WHERE id NOT IN (SELECT post FROM p)
> 0 changed
refused 0AL01: WITH p AS (DELETE FROM post RETURNING id) SELECT * FROM p JOIN remark ON post = p.id
CREATE TABLE trail (what TEXT)
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO trail VALUES (OLD.body); RETURN NULL; END $$
CREATE TRIGGER noted AFTER DELETE ON remark FOR EACH ROW EXECUTE FUNCTION note()
refused 0AL01: WITH r AS (DELETE FROM remark RETURNING body) SELECT * FROM r JOIN trail ON what = body
WITH r AS (DELETE FROM remark RETURNING body) SELECT string_agg(body, ',' ORDER BY body) AS bodies FROM r
> bodies text
> first,second
SELECT * FROM trail ORDER BY what
> what text
> first
> second

-- The rows keep their values and types.
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad')
CREATE TABLE sample (n INT, big BIGINT, d NUMERIC(8,3), long NUMERIC, r DOUBLE PRECISION, t VARCHAR(20), c CHAR(4),
  b BYTEA, day DATE, at TIMESTAMPTZ, local TIMESTAMP, u UUID, j JSONB, a INT[], m mood, i INTERVAL)
WITH x AS (INSERT INTO sample VALUES
  (1, 9223372036854775807, 1.500, 123456.123456789, 0.1, 'a "b" \ é 😀', 'ab', '\x00ff', '2024-02-29',
  '2024-03-01 12:00:00+00', '2024-03-01 12:00:00.25', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{"k": [1, 2]}', '{1,2}', 'glad', '1 day 2 hours'),
  (2, -1, 0.001, 2.5, 1e300, '', 'abcd', '', '2024-01-01',
  '2024-01-01 00:00:00+00', '2024-01-01 00:00:00', NULL, 'null', '{}', 'sad', '25 hours'),
  (3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
  RETURNING *) SELECT * FROM x ORDER BY n
> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 12:00:00+00 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2024-01-01 00:00:00+00 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
Berlin> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
Berlin> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 13:00:00+01 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
Berlin> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2024-01-01 01:00:00+01 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
Berlin> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
Los Angeles> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
Los Angeles> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 04:00:00-08 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
Los Angeles> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2023-12-31 16:00:00-08 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
Los Angeles> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
WITH x AS (UPDATE sample SET n = n WHERE n < 3 RETURNING *)
  SELECT d * 3 AS d, long + 1 AS long, day + 1 AS day, j -> 'k' AS k, a[2] AS a, at + i AS later, length(t) AS t FROM x ORDER BY m
> d numeric | long numeric | day date | k jsonb | a int4 | later timestamptz | t int4
> 0.003 | 3.5 | 2024-01-02 | NULL | NULL | 2024-01-02 01:00:00+00 | 0
> 4.500 | 123457.123456789 | 2024-03-01 | [1, 2] | 2 | 2024-03-02 14:00:00+00 | 11
Berlin> d numeric | long numeric | day date | k jsonb | a int4 | later timestamptz | t int4
Berlin> 0.003 | 3.5 | 2024-01-02 | NULL | NULL | 2024-01-02 02:00:00+01 | 0
Berlin> 4.500 | 123457.123456789 | 2024-03-01 | [1, 2] | 2 | 2024-03-02 15:00:00+01 | 11
Los Angeles> d numeric | long numeric | day date | k jsonb | a int4 | later timestamptz | t int4
Los Angeles> 0.003 | 3.5 | 2024-01-02 | NULL | NULL | 2024-01-01 17:00:00-08 | 0
Los Angeles> 4.500 | 123457.123456789 | 2024-03-01 | [1, 2] | 2 | 2024-03-02 06:00:00-08 | 11
WITH x AS (UPDATE sample SET n = n RETURNING *) SELECT n FROM x WHERE m > 'fine' AND at = '2024-03-01 13:00:00+01' AND d = 1.5 AND c = 'ab'
> n int4
> 1
CREATE TABLE copy (LIKE sample)
WITH x AS (DELETE FROM sample RETURNING *) INSERT INTO copy SELECT * FROM x
> 3 changed
SELECT * FROM copy ORDER BY n
> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 12:00:00+00 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2024-01-01 00:00:00+00 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
Berlin> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
Berlin> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 13:00:00+01 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
Berlin> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2024-01-01 01:00:00+01 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
Berlin> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
Los Angeles> n int4 | big int8 | d numeric | long numeric | r float8 | t varchar | c bpchar | b bytea | day date | at timestamptz | local timestamp | u uuid | j jsonb | a _int4 | m mood | i interval
Los Angeles> 1 | 9223372036854775807 | 1.500 | 123456.123456789 | 0.1 | a "b" \\ é 😀 | 'ab  ' | \\x00ff | 2024-02-29 | 2024-03-01 04:00:00-08 | 2024-03-01 12:00:00.25 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | {"k": [1, 2]} | {1,2} | glad | 1 day 02:00:00
Los Angeles> 2 | -1 | 0.001 | 2.5 | 1e+300 | '' | abcd | \\x | 2024-01-01 | 2023-12-31 16:00:00-08 | 2024-01-01 00:00:00 | NULL | null | {} | sad | 25:00:00
Los Angeles> 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
