-- Every pattern on every text: the matches, their groups, and the texts between them.
CREATE TABLE sample (id SERIAL PRIMARY KEY, s TEXT)
INSERT INTO sample (s) VALUES (''), ('abcd'), ('aaab ab'), ('abc01234xyz'), ('weeknights'),
  ('Jo.Ö@x-y.org'), (E'a\nB c\n'), ('🍎ß_1 ]-'), (NULL)
CREATE TABLE pattern (id SERIAL PRIMARY KEY, p TEXT)
INSERT INTO pattern (p) VALUES (''), ('a|ab|abc'), ('(a|ab)(c|bcd)?(d*)'), ('(a*)*'), ('(a*)+'),
  ('(a*?)*b'), ('(a|b)*'), ('(a|aa){0,2}b'), ('(a+){2}'), ('(.*)(\d+)(.*)'), ('(.*?)(\d+)(.*)'),
  ('(?:(.*?)(\d+)(.*)){1,1}'), ('(week|wee)(night|knights)'), ('a.*?b*(.*)$'), ('a*.*?(b+)'),
  ('((a)|(b))+'), ('(x)?a'), ('(a){0}b'), ('\m\w'), ('\w\M'), ('\y'), ('\s*'), ('\W+'), ('^.|.$'),
  ('(?n)^.*$'), ('(?n)[^a]+'), ('(?i)[^a-bö]+'), ('[]-]'), ('[[:upper:][:punct:]]+'), ('[\d\s]'),
  ('(?<=a)b(?!c)'), ('^(?=.*\d)(?=.*[a-z]).{8,}$'), ('***=.'), ('(?x) a b # c'), ('\x61{2,}?'),
  ('^([\w.+-]+)@((?:[a-z-]+\.)+)([a-z]{2,63})$'), ('a{,2}'), ('(a+?)(a*)(?:b|$)'), ('(?:a|ab)c?(.*)')
SELECT p, s ~ p, s !~* p, regexp_count(s, p), regexp_replace(s, p, '<\&,\1,\2,\3>', 'g'),
  substring(s, p), regexp_instr(s, p, 2, 2, 1), regexp_substr(s, p, 1, 1, 'i', 1),
  regexp_match(s, p)::text, regexp_split_to_array(s, p)::text
  FROM pattern, sample ORDER BY pattern.id, sample.id
SELECT regexp_replace('aaaa', 'a', '\\\x'), regexp_replace('aaaa', 'a', 'b', 2),
  regexp_replace('aaaa', 'A', 'b', 2, 2, 'i'), regexp_replace('aaaa', 'a', 'b', 9, 0)
SELECT s SIMILAR TO '(a|w)%', s NOT SIMILAR TO '_b[c%]d', s SIMILAR TO '%#_%' ESCAPE '#',
  s SIMILAR TO '[[:alpha:]]+.%', substring(s FROM '[0-9]+'), substring(s FROM '%#"b_#"%' FOR '#')
  FROM sample ORDER BY id
SELECT m[1], m[2] FROM regexp_matches('a1 b2', '(\w)(\d)', 'g') AS m
SELECT regexp_split_to_table('a, b,c', ',\s*')
SELECT repeat('a', 5000) ~ '^(a+)+b'
fails 2201B: SELECT 'a' ~ '('
fails 2201B: SELECT 'a' ~ 'a**'
fails 2201B: SELECT 'a' ~ '[b-a]'
fails 2201B: SELECT 'a' ~ '\p{L}'
fails 22023: SELECT regexp_like('a', 'a', 'g')
fails 42883: SELECT id ~ '1' FROM sample
refused 2201B: SELECT 'a' ~ '((a{255}){255}){255}'
refused 0AL01: SELECT 'aa' ~ '(a)\1'

-- Definitions
CREATE TABLE person (id INTEGER PRIMARY KEY,
  email TEXT CHECK (email = lower(email)) CHECK (email ~* '^[^@]+@[^@]+$'),
  code VARCHAR(5) CHECK (code = upper(btrim(code))),
  host TEXT GENERATED ALWAYS AS (split_part(email, '@', 2)) STORED)
CREATE UNIQUE INDEX person_code ON person (upper(btrim(code))) WHERE code !~ '^X'
INSERT INTO person (id, email, code) VALUES (1, 'ö@b', 'AB') RETURNING host
fails 23514: INSERT INTO person (id, email) VALUES (2, 'Ö@b')
fails 23514: INSERT INTO person (id, email) VALUES (2, 'b')
fails 23505: INSERT INTO person (id, code) VALUES (2, 'AB')
ALTER TABLE person ADD CONSTRAINT letters CHECK ((code)::text ~ '^[A-Z]+$'::text)
ALTER TABLE person ADD COLUMN color CHAR(7) DEFAULT '#fff' CHECK (color ~ '^#[a-f]{3} *$')
ALTER TABLE person ALTER COLUMN code TYPE TEXT
ALTER TABLE person RENAME COLUMN code TO sign
fails 23514: UPDATE person SET sign = 'A1'
SELECT color ~ 'f$', color SIMILAR TO '#fff', regexp_like(color, 'f$') FROM person
