-- A domain gives its collation to its columns and casts.
CREATE COLLATION finnish (provider = icu, locale = 'fi-FI')
CREATE DOMAIN text_fi AS TEXT COLLATE finnish CHECK (VALUE <> '')
CREATE TABLE citizen (id int PRIMARY KEY, name text_fi NOT NULL UNIQUE, own text_fi COLLATE "de-x-icu", plain text)
INSERT INTO citizen VALUES (1, 'Äijälä', 'Äijälä', 'Äijälä'), (2, 'aho', 'aho', 'aho'), (3, 'Zetterberg', 'Zetterberg', 'Zetterberg'),
  (4, 'Åberg', 'Åberg', 'Åberg')
> 4 changed
fails 23514: INSERT INTO citizen VALUES (5, '', 'a', 'a')
SELECT id FROM citizen ORDER BY name
> id int4
> 2
> 3
> 4
> 1
SELECT id FROM citizen ORDER BY own
> id int4
> 4
> 2
> 1
> 3
SELECT id FROM citizen ORDER BY plain::text_fi
> id int4
> 2
> 3
> 4
> 1
ALTER TABLE citizen ALTER plain TYPE text_fi
ALTER TABLE citizen ADD added text_fi
UPDATE citizen SET added = name
> 4 changed
ALTER DOMAIN text_fi SET NOT NULL
ALTER DOMAIN text_fi RENAME TO finnish_text
SELECT min(plain) AS plain, max(added) AS added, min(own) AS own FROM citizen
> plain text | added text | own text
> aho | Äijälä | Åberg
SELECT id FROM citizen WHERE name > 'b' ORDER BY name
> id int4
> 3
> 4
> 1
ALTER TABLE citizen ALTER plain TYPE text COLLATE "C"
SELECT min(plain) AS plain FROM citizen
> plain text
> Zetterberg
DROP TABLE citizen
fails 2BP01: DROP COLLATION finnish
DROP DOMAIN finnish_text
DROP COLLATION finnish
fails 42704: CREATE DOMAIN text_fi AS TEXT COLLATE finnish
fails 42804: CREATE DOMAIN number AS INTEGER COLLATE "fi-x-icu"
