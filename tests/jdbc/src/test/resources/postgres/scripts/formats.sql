-- Texts
SELECT btrim('xax', 'x'), initcap('élan o''NEIL 1st a_b'), translate('a🍎bca', '🍎ac', 'x🍐'), md5('ö')
SELECT split_part('a,,b', ',', 3), split_part('a,b', ',', -2), split_part('a,b', ',', -3),
  split_part('a', ',', 2), split_part('a', '', 1), starts_with('ab', 'a'), starts_with('', '')
fails 22023: SELECT split_part('a', ',', 0)
SELECT quote_ident('a'), quote_ident('user'), quote_ident('A"'), quote_literal('it''s \'),
  quote_literal(1.50), quote_nullable(NULL), to_hex(255), to_hex(-1), to_hex(-1::bigint)
SELECT format('%I = %L, %L %1$5s|%-4s|%%', 'A', true, NULL), num_nonnulls(1, NULL), num_nulls(1)
CREATE EXTENSION IF NOT EXISTS "uuid-ossp"
CREATE TABLE token (id UUID DEFAULT uuid_generate_v4())
INSERT INTO token DEFAULT VALUES RETURNING length(id::text)
warns: SELECT length(md5(random()::text || clock_timestamp()::text)::uuid::text)
SELECT current_schema, current_schema()
refused 0AL01: SELECT current_user
refused 0AL01: CREATE TABLE audit (who TEXT DEFAULT session_user)
refused 0AL01: CREATE TABLE login (hash TEXT DEFAULT crypt('a', gen_salt('bf')))
refused 0AL01: SELECT pg_try_advisory_xact_lock(1)

-- Numbers
CREATE TABLE amount (n NUMERIC(12,3))
INSERT INTO amount VALUES (0), (0.5), (-0.004), (-0.1), (7), (-12.345), (100), (1234.5), (-1234567)
CREATE TABLE shape (t TEXT)
INSERT INTO shape VALUES ('999'), ('000'), ('FM00000'), ('9,999.99'), ('FM9G999D99'), ('FM990.00'),
  ('FM999.09'), ('9099.9'), ('S9999'), ('9999.9S'), ('FM999.99S'), ('999MI'), ('MI999.9'), ('SG999'),
  ('9999PR'), ('FM999PR'), ('$9,999,990.00'), ('"No. "FM000-0'), ('.99'), ('0,000'), ('990.9%'), ('')
SELECT t, n, to_char(n, t), to_char(n::float8, t), to_char(n::int, t) FROM shape, amount ORDER BY t, n
SELECT to_number('12,454.8-', '99G999D9S'), to_number('-12.345', '999.99'), to_number('123', '99'),
  to_number('$1,234.56', '$9,999.99'), to_number('42', '999,999'), to_number(' 007', 'FM000')
fails 22P02: SELECT to_number('abc', '999')
refused 0AL01: SELECT to_char(1, 'L999')
