-- ICU's collations in queries, columns, indexes and views
CREATE TABLE guest (id int PRIMARY KEY, name text, nick varchar(20), team int)
INSERT INTO guest VALUES (1, 'Zimmer', 'z', 1), (2, 'Özdemir', 'Ö', 1), (3, 'de Vries', NULL, 1), (4, 'Adler', 'a', 2), (5, 'Émile', 'É', 2), (6, 'Otto', 'O', 2), (7, 'adler', 'A', 1), (8, NULL, 'n', 1)
> 8 changed
SELECT name FROM guest ORDER BY name COLLATE "und-x-icu"
> name text
> adler
> Adler
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
> NULL
SELECT name FROM guest ORDER BY name COLLATE pg_catalog."sv-x-icu" DESC
> name text
> NULL
> Özdemir
> Zimmer
> Otto
> Émile
> de Vries
> Adler
> adler
SELECT name FROM guest ORDER BY name COLLATE "C"
> name text
> Adler
> Otto
> Zimmer
> adler
> de Vries
> Émile
> Özdemir
> NULL
SELECT name COLLATE "de-x-icu" FROM guest WHERE team = 1 ORDER BY 1
> name text
> adler
> de Vries
> Özdemir
> Zimmer
> NULL
SELECT id FROM guest WHERE name COLLATE "de-x-icu" BETWEEN 'e' AND ? ORDER BY id
? text p
> id int4
> 2
> 5
> 6
SELECT 'a' < 'B' COLLATE "en-US-x-icu" AS icu, 'a' < 'B' COLLATE "C" AS c, 'a' = 'A' COLLATE "en-x-icu" AS same
> icu bool | c bool | same bool
> t | f | f
SELECT min(name COLLATE "de-x-icu") AS least, max(name COLLATE "de-x-icu") AS greatest FROM guest
> least text | greatest text
> adler | Zimmer
SELECT x FROM (SELECT upper(name) COLLATE "de-x-icu" AS x FROM guest WHERE team = 1) AS q ORDER BY x
> x text
> ADLER
> DE VRIES
> ÖZDEMIR
> ZIMMER
> NULL
fails 42704: SELECT name FROM guest ORDER BY name COLLATE "klingon-x-icu"
fails 42704: CREATE TABLE wrong (name text COLLATE "nothing")
fails 42804: SELECT id COLLATE "de-x-icu" FROM guest
fails 42804: CREATE TABLE wrong (id int COLLATE "de-x-icu")
fails 42P21: SELECT name COLLATE "de-x-icu" < nick COLLATE "sv-x-icu" FROM guest

CREATE TABLE person (id int PRIMARY KEY, name text COLLATE "de-x-icu" UNIQUE, nick varchar(20) COLLATE "de-x-icu", swedish text COLLATE "sv-x-icu", code text COLLATE "C", team int, CHECK (name < 'zz'))
CREATE INDEX ON person (team, name)
CREATE UNIQUE INDEX person_lower ON person (lower(nick), id)
CREATE INDEX person_swedish ON person (name COLLATE "sv-x-icu") WHERE name > 'b'
INSERT INTO person SELECT id, name, nick, name, name, team FROM guest
> 8 changed
fails 23505: INSERT INTO person (id, name) VALUES (9, 'Otto')
fails 23514: INSERT INTO person (id, name) VALUES (9, 'ZZZ')
INSERT INTO person (id, name) VALUES (9, 'Otto') ON CONFLICT (name) DO NOTHING
> 0 changed
INSERT INTO person (id, nick) VALUES (6, 'o') ON CONFLICT (lower(nick), id) DO NOTHING
> 0 changed
SELECT name, swedish FROM person ORDER BY name
> name text | swedish text
> adler | adler
> Adler | Adler
> de Vries | de Vries
> Émile | Émile
> Otto | Otto
> Özdemir | Özdemir
> Zimmer | Zimmer
> NULL | NULL
SELECT swedish FROM person ORDER BY swedish NULLS FIRST LIMIT 7 OFFSET 1
> swedish text
> adler
> Adler
> de Vries
> Émile
> Otto
> Zimmer
> Özdemir
SELECT name FROM person ORDER BY name COLLATE "C"
> name text
> Adler
> Otto
> Zimmer
> adler
> de Vries
> Émile
> Özdemir
> NULL
SELECT name FROM person ORDER BY name COLLATE "default"
> name text
> Adler
> Otto
> Zimmer
> adler
> de Vries
> Émile
> Özdemir
> NULL
SELECT name FROM person WHERE team = 1 AND name >= 'ad' AND name < 'P' ORDER BY name DESC
> name text
> Özdemir
> de Vries
> adler
SELECT id FROM person WHERE (name, id) > (?, 4) ORDER BY name, id LIMIT 3
? text Adler
> id int4
> 3
> 5
> 6
SELECT id FROM person WHERE name > ? OR (name = ? AND id > 1) ORDER BY name, id LIMIT 3
? text Émile
? text Émile
> id int4
> 5
> 6
> 2
SELECT name FROM person WHERE name LIKE 'A%' OR name IN ('Otto', 'otto') ORDER BY name
> name text
> Adler
> Otto
SELECT lower(nick) AS n FROM person ORDER BY lower(nick), id
> n text
> a
> a
> é
> n
> o
> ö
> z
> NULL
SELECT substr(name, 1, 2) || '!' AS n FROM person ORDER BY n
> n text
> ad!
> Ad!
> de!
> Ém!
> Ot!
> Öz!
> Zi!
> NULL
SELECT coalesce(nick, ?) AS nick FROM person ORDER BY nick
? text b
> nick varchar
> a
> A
> b
> É
> n
> O
> Ö
> z
SELECT name::varchar(3) AS n FROM person ORDER BY 1
> n varchar
> adl
> Adl
> 'de '
> Émi
> Ott
> Özd
> Zim
> NULL
SELECT CASE WHEN team = 1 THEN name ELSE 'B' END AS n FROM person ORDER BY 1
> n text
> adler
> B
> B
> B
> de Vries
> Özdemir
> Zimmer
> NULL
SELECT CASE name WHEN 'Otto' THEN 'a' ELSE 'B' END AS n FROM person WHERE team = 2 ORDER BY 1
> n text
> B
> B
> a
SELECT team, min(name), max(name), string_agg(name, ',' ORDER BY name), array_agg(DISTINCT nick::text) FROM person GROUP BY team ORDER BY max(name)
> team int4 | min text | max text | string_agg text | array_agg _text
> 2 | Adler | Otto | Adler,Émile,Otto | {a,É,O}
> 1 | adler | Zimmer | adler,de Vries,Özdemir,Zimmer | {A,n,Ö,z,NULL}
SELECT least(name, 'b', NULL) AS l, greatest(name, 'P') AS g FROM person ORDER BY id
> l text | g text
> b | Zimmer
> b | P
> b | P
> Adler | P
> b | P
> b | P
> adler | P
> b | P
SELECT id, rank() OVER (ORDER BY name), max(name) OVER (ORDER BY id ROWS 1 PRECEDING) FROM person ORDER BY id
> id int4 | rank int8 | max text
> 1 | 7 | Zimmer
> 2 | 6 | Zimmer
> 3 | 3 | Özdemir
> 4 | 2 | de Vries
> 5 | 4 | Émile
> 6 | 5 | Otto
> 7 | 1 | Otto
> 8 | 8 | adler
SELECT DISTINCT ON (team) team, name FROM person ORDER BY team, name
> team int4 | name text
> 1 | adler
> 2 | Adler
SELECT DISTINCT nick FROM person ORDER BY nick
> nick varchar
> a
> A
> É
> n
> O
> Ö
> z
> NULL
SELECT name FROM person UNION SELECT 'b' ORDER BY name
> name text
> adler
> Adler
> b
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
> NULL
SELECT id, name, name FROM person WHERE team = 2 UNION ALL SELECT 0, 'b', 'c' ORDER BY 2
> id int4 | name text | name text
> 4 | Adler | Adler
> 0 | b | c
> 5 | Émile | Émile
> 6 | Otto | Otto
WITH q AS (SELECT * FROM person WHERE team = 2) SELECT name FROM q ORDER BY name
> name text
> Adler
> Émile
> Otto
SELECT (SELECT name FROM person p WHERE p.id = g.id) FROM guest g WHERE team = 2 ORDER BY 1
> name text
> Adler
> Émile
> Otto
SELECT id FROM person WHERE name < ALL (SELECT nick FROM person WHERE id IN (2, 5)) ORDER BY id
> id int4
> 3
> 4
> 7
SELECT team, name FROM person WHERE team = 2 GROUP BY ROLLUP (team, name) ORDER BY name, team
> team int4 | name text
> 2 | Adler
> 2 | Émile
> 2 | Otto
> 2 | NULL
> NULL | NULL
fails 42P22: SELECT id FROM person WHERE name < swedish
SELECT count(*) FROM person WHERE name < swedish COLLATE "C"
> count int8
> 0
SELECT name || swedish AS both FROM person WHERE id = 1
> both text
> ZimmerZimmer

CREATE VIEW shown AS SELECT name, upper(name) AS loud, name COLLATE "C" AS plain, code COLLATE "sv-x-icu" AS code FROM person WHERE name > 'B'
SELECT name FROM shown ORDER BY name
> name text
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
SELECT loud FROM shown ORDER BY loud
> loud text
> DE VRIES
> ÉMILE
> OTTO
> ÖZDEMIR
> ZIMMER
SELECT plain FROM shown ORDER BY plain
> plain text
> Otto
> Zimmer
> de Vries
> Émile
> Özdemir
SELECT code FROM shown ORDER BY code
> code text
> de Vries
> Émile
> Otto
> Zimmer
> Özdemir
CREATE VIEW totals AS SELECT upper(name) AS loud, count(*) AS n FROM person WHERE team = 2 GROUP BY ROLLUP (upper(name))
SELECT loud FROM totals ORDER BY loud, n
> loud text
> ADLER
> ÉMILE
> OTTO
> NULL
DROP VIEW shown, totals
CREATE TABLE copied AS SELECT name FROM person
SELECT name FROM copied ORDER BY name
> name text
> adler
> Adler
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
> NULL
CREATE TABLE alike (LIKE person)
INSERT INTO alike SELECT * FROM person WHERE team = 2
> 3 changed
SELECT name FROM alike ORDER BY name
> name text
> Adler
> Émile
> Otto
UPDATE person SET team = 3 WHERE name > 'f' AND name < 'P'
> 2 changed
DELETE FROM person WHERE name < 'B'
> 2 changed

ALTER TABLE person RENAME COLUMN name TO surname
ALTER TABLE person DROP COLUMN nick
ALTER TABLE person ADD COLUMN town text COLLATE "und-x-icu" NOT NULL DEFAULT 'x'
SELECT surname FROM person ORDER BY town, surname
> surname text
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
> NULL
ALTER TABLE guest ADD CONSTRAINT early CHECK (nick < 'zz' OR id IN (2, 5))
CREATE INDEX ON guest (name)
ALTER TABLE guest ALTER COLUMN name TYPE text COLLATE "de-x-icu", ALTER COLUMN nick TYPE varchar(20) COLLATE "de-x-icu"
SELECT name FROM guest ORDER BY name
> name text
> adler
> Adler
> de Vries
> Émile
> Otto
> Özdemir
> Zimmer
> NULL
fails 23514: UPDATE guest SET nick = 'ZZZ'
ALTER TABLE guest ALTER COLUMN name TYPE text COLLATE "sv-x-icu"
SELECT name FROM guest ORDER BY name
> name text
> adler
> Adler
> de Vries
> Émile
> Otto
> Zimmer
> Özdemir
> NULL
SELECT collation_name::text FROM information_schema.columns WHERE table_name = 'guest' ORDER BY ordinal_position
> collation_name text
> NULL
> sv-x-icu
> de-x-icu
> NULL
ALTER TABLE guest ALTER COLUMN name TYPE text
ALTER TABLE guest ALTER COLUMN nick TYPE text COLLATE pg_catalog."default"
SELECT name FROM guest ORDER BY name
> name text
> Adler
> Otto
> Zimmer
> adler
> de Vries
> Émile
> Özdemir
> NULL

CREATE COLLATION numbers (provider = icu, locale = 'en-u-kn-true')
CREATE COLLATION IF NOT EXISTS numbers (provider = icu, locale = 'de')
fails 42710: CREATE COLLATION numbers FROM "de-x-icu"
CREATE COLLATION public.phonebook (PROVIDER = 'icu', LOCALE = 'de@collation=phonebook', DETERMINISTIC = true)
CREATE COLLATION german FROM "de-x-icu"
fails 42P17: CREATE COLLATION wrong (provider = icu)
fails 42601: CREATE COLLATION wrong (colour = red)
CREATE TABLE file (name text COLLATE public.numbers PRIMARY KEY)
INSERT INTO file VALUES ('a10'), ('a9'), ('A9'), ('a09')
> 4 changed
SELECT name FROM file ORDER BY name
> name text
> a09
> a9
> A9
> a10
SELECT collation_name::text FROM information_schema.columns WHERE table_name = 'file'
> collation_name text
> numbers
SELECT x FROM (VALUES ('Göbel'), ('Goethe'), ('Gof')) AS v (x) ORDER BY x COLLATE phonebook
> x text
> Göbel
> Goethe
> Gof
SELECT collname::text, collprovider::text, colliculocale, collcollate FROM pg_collation WHERE collname IN ('german', 'und-x-icu') ORDER BY 1
> collname text | collprovider text | colliculocale text | collcollate text
> german | i | de | NULL
> und-x-icu | i | und | NULL
CREATE FUNCTION first_of(a text, b text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN IF a < b COLLATE german THEN RETURN a; END IF; RETURN b; END $$
SELECT first_of('a', 'B')
> first_of text
> a
fails 2BP01: DROP COLLATION numbers
DROP TABLE file
DROP COLLATION numbers, phonebook
DROP COLLATION IF EXISTS numbers
fails 42704: DROP COLLATION numbers
fails 42704: SELECT 'a' < 'b' COLLATE numbers

CREATE TABLE glued (a text COLLATE "de-x-icu"NOT NULL, b text COLLATE "C"NOT NULL)
SELECT a FROM glued ORDER BY a COLLATE "sv-x-icu"DESC, b COLLATE "C"DESC
> a text
CREATE DOMAIN plain AS text COLLATE "default"
CREATE TABLE coded (code text COLLATE "C", note plain COLLATE "de-x-icu")
CREATE UNIQUE INDEX ON coded (code COLLATE "C")
INSERT INTO coded VALUES ('a', 'a'), ('B', 'B') ON CONFLICT (code COLLATE "C") DO NOTHING
> 2 changed
SELECT min(code) AS code, min(note) AS note FROM coded
> code text | note text
> B | a

CREATE EXTENSION IF NOT EXISTS unaccent
SELECT unaccent('Crème brûlée, Łódź, Straße, Æ ½ “ά” ёж 日本') AS plain, unaccent('unaccent', 'é') AS named, unaccent(NULL) AS nothing
> plain text | named text | nothing text
> Creme brulee, Lodz, Strasse, AE 1/2 "α" еж 日本 | e | NULL
CREATE FUNCTION searched(t text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT lower(public.unaccent('public.unaccent', t)) $$
CREATE INDEX ON guest (lower(name))
SELECT id FROM guest WHERE searched(name) = 'emile'
> id int4
> 5
SELECT unaccent('unaccent'::regdictionary, 'é') AS cast
> cast text
> e
