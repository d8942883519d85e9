-- A queue claims its jobs in a common table.
CREATE TABLE job (id INT PRIMARY KEY, kind TEXT NOT NULL, taken BOOLEAN NOT NULL DEFAULT FALSE, priority INT)
INSERT INTO job (id, kind, priority) VALUES (1, 'mail', 5), (2, 'mail', NULL), (3, 'print', 7), (4, 'print', 1), (5, 'mail', 2), (6, 'fax', 3)
CREATE TABLE kind (name TEXT PRIMARY KEY, cost NUMERIC(6,2) NOT NULL)
INSERT INTO kind VALUES ('mail', 0.10), ('print', 1.25), ('fax', 3.00)
WITH mine AS (UPDATE job j SET taken = ? WHERE (j.id, j.kind) IN (SELECT k.id, k.kind FROM job k
  WHERE taken = ? ORDER BY id FOR UPDATE SKIP LOCKED LIMIT ?) RETURNING j.*)
  SELECT * FROM mine ORDER BY priority DESC
? boolean true
? boolean false
? integer 2
WITH next AS (SELECT id FROM job WHERE NOT taken ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED),
  mine AS (UPDATE job SET taken = TRUE FROM next WHERE job.id = next.id RETURNING job.id, job.kind)
  SELECT m.id, k.cost * ? AS cost FROM mine m JOIN kind k ON k.name = m.kind ORDER BY m.id
? integer 2
-- A query that two pieces read runs once, before the write.
WITH next AS (SELECT id, priority FROM job WHERE NOT taken ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED),
  mine AS (UPDATE job SET taken = TRUE, priority = 0 WHERE id IN (SELECT id FROM next) RETURNING id, priority)
  SELECT id, next.priority AS was, mine.priority AS becomes FROM mine JOIN next USING (id)
WITH none (n) AS (DELETE FROM job WHERE id < 0 RETURNING id) SELECT count(*) AS n, max(n) AS m FROM none
WITH x AS (UPDATE job SET priority = priority + 1 RETURNING kind, priority),
  sums AS (SELECT kind, sum(priority) AS total FROM x GROUP BY kind)
  SELECT * FROM sums ORDER BY kind
-- The write is complete, however few of its rows are read.
WITH x AS (UPDATE job SET taken = FALSE RETURNING id) SELECT 1 AS one FROM x LIMIT 1
WITH x AS (UPDATE job SET priority = 9 WHERE id = 6) SELECT 1 AS one
SELECT * FROM job ORDER BY id
WITH job AS (DELETE FROM job WHERE id = 6 RETURNING id) SELECT * FROM job
WITH RECURSIVE x AS (UPDATE job SET taken = TRUE WHERE id = 3 RETURNING id),
  down (n) AS (SELECT id FROM x UNION ALL SELECT n - 1 FROM down WHERE n > 1)
  SELECT n FROM down ORDER BY n
WITH x AS (WITH y AS (SELECT 4 AS id) UPDATE job SET taken = TRUE WHERE id IN (SELECT id FROM y) RETURNING id) TABLE x

-- All queries see the tables as they were before the write.
WITH gone AS (DELETE FROM job WHERE id = 5 RETURNING id), before AS (SELECT count(*) AS n FROM job)
  SELECT id, n FROM gone, before
CREATE TABLE tag (id SERIAL PRIMARY KEY, name TEXT UNIQUE)
WITH added AS (INSERT INTO tag (name) VALUES (?) ON CONFLICT DO NOTHING RETURNING id, name)
  SELECT id, name FROM added UNION ALL SELECT id, name FROM tag WHERE name = ?
? text red
? text red
WITH added AS (INSERT INTO tag (name) VALUES (?) ON CONFLICT DO NOTHING RETURNING id, name)
  SELECT id, name FROM added UNION ALL SELECT id, name FROM tag WHERE name = ?
? text red
? text red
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
WITH moved AS (DELETE FROM job WHERE id = 3 RETURNING *) INSERT INTO done SELECT * FROM moved RETURNING id, kind
fails 23514: WITH moved AS (DELETE FROM job RETURNING id, kind) INSERT INTO done SELECT id, kind, TRUE, -1 FROM moved
fails 22012: WITH x AS (DELETE FROM job RETURNING id) SELECT 1 / (id - id) FROM x
fails 42703: WITH x AS (DELETE FROM job RETURNING id) SELECT kind FROM x
SELECT id, 'job' AS place FROM job UNION ALL SELECT id, 'done' FROM done ORDER BY id
CREATE TABLE post (id SERIAL PRIMARY KEY, comments INT NOT NULL DEFAULT 0)
CREATE TABLE remark (id SERIAL PRIMARY KEY, post INT NOT NULL REFERENCES post ON DELETE CASCADE, body TEXT)
WITH p AS (INSERT INTO post (comments) VALUES (1) RETURNING id),
  r AS (INSERT INTO remark (post, body) SELECT id, 'first' FROM p RETURNING id)
  SELECT p.id AS post, r.id AS remark FROM p, r
WITH r AS (INSERT INTO remark (post, body) VALUES (1, 'second') RETURNING post)
  UPDATE post SET comments = comments + 1 WHERE id IN (SELECT post FROM r) RETURNING comments
-- PostgreSQL checks keys, cascades and fires triggers at the end of the whole statement.
refused 0AL01: WITH r AS (INSERT INTO remark (post) VALUES (7) RETURNING post) INSERT INTO post (id) SELECT post FROM r
refused 0AL01: WITH p AS (DELETE FROM post RETURNING id) SELECT * FROM p JOIN remark ON post = p.id
CREATE TABLE trail (what TEXT)
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO trail VALUES (OLD.body); RETURN NULL; END $$
CREATE TRIGGER noted AFTER DELETE ON remark FOR EACH ROW EXECUTE FUNCTION note()
refused 0AL01: WITH r AS (DELETE FROM remark RETURNING body) SELECT * FROM r JOIN trail ON what = body
WITH r AS (DELETE FROM remark RETURNING body) SELECT string_agg(body, ',' ORDER BY body) AS bodies FROM r
SELECT * FROM trail ORDER BY what

-- The rows keep their values and types.
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad')
CREATE TABLE sample (n INT, big BIGINT, d NUMERIC(8,3), long NUMERIC, r DOUBLE PRECISION, t VARCHAR(20), c CHAR(4),
  b BYTEA, day DATE, at TIMESTAMPTZ, local TIMESTAMP, u UUID, j JSONB, a INT[], m mood, i INTERVAL)
WITH x AS (INSERT INTO sample VALUES
  (1, 9223372036854775807, 1.500, 12345678901234567890.123456789, 0.1, 'a "b" \ é 😀', 'ab', '\x00ff', '2024-02-29',
  '2024-03-01 12:00:00+00', '2024-03-01 12:00:00.25', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{"k": [1, 2]}', '{1,2}', 'glad', '1 day 2 hours'),
  (2, -1, 0.001, 2.5, 1e300, '', 'abcd', '', '2024-01-01',
  '2024-01-01 00:00:00+00', '2024-01-01 00:00:00', NULL, 'null', '{}', 'sad', '25 hours'),
  (3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
  RETURNING *) SELECT * FROM x ORDER BY n
WITH x AS (UPDATE sample SET n = n WHERE n < 3 RETURNING *)
  SELECT d * 3 AS d, long + 1 AS long, day + 1 AS day, j -> 'k' AS k, a[2] AS a, at + i AS later, length(t) AS t FROM x ORDER BY m
WITH x AS (UPDATE sample SET n = n RETURNING *) SELECT n FROM x WHERE m > 'fine' AND at = '2024-03-01 13:00:00+01' AND d = 1.5 AND c = 'ab'
CREATE TABLE copy (LIKE sample)
WITH x AS (DELETE FROM sample RETURNING *) INSERT INTO copy SELECT * FROM x
SELECT * FROM copy ORDER BY n
