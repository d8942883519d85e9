-- The texts that are taken from an array have the collation of those that went into it.
CREATE TABLE guest (id int PRIMARY KEY, name text COLLATE "de-x-icu", code text COLLATE "C")
INSERT INTO guest VALUES (1, 'b', 'b'), (2, 'Z', 'Z'), (3, 'ä', 'ä')
> 3 changed

SELECT * FROM unnest((SELECT array_agg(name) FROM guest)) ORDER BY 1
> unnest text
> ä
> b
> Z
SELECT * FROM unnest((SELECT array_agg(code) FROM guest)) ORDER BY 1
> unnest text
> Z
> b
> ä
SELECT * FROM unnest(ARRAY(SELECT name FROM guest)) ORDER BY 1
> unnest text
> ä
> b
> Z
SELECT x FROM guest, unnest(ARRAY[name, 'c']) x WHERE id > 1 ORDER BY x
> x text
> ä
> c
> c
> Z
SELECT unnest(string_to_array(name || ',c', ',')) AS x FROM guest WHERE id > 1 ORDER BY 1
> x text
> ä
> c
> c
> Z
SELECT max(x) FROM (SELECT array_agg(name) AS names FROM guest) s, unnest(names) x
> max text
> Z
SELECT id FROM guest ORDER BY (ARRAY[name])[1]
> id int4
> 3
> 1
> 2
SELECT id FROM guest ORDER BY array_to_string(ARRAY[name, 'x'], ' ')
> id int4
> 3
> 1
> 2
SELECT x FROM unnest((SELECT array_agg(name) FROM guest)) x ORDER BY x COLLATE "C"
> x text
> Z
> b
> ä
SELECT array_to_string(ARRAY[name, code], ' ') AS a, name = ANY (ARRAY[code] || 'x'::text COLLATE "C") AS b
  FROM guest ORDER BY id
> a text | b bool
> b b | t
> Z Z | t
> ä ä | t

CREATE VIEW sorted AS SELECT id, (ARRAY[name])[1] AS first, ARRAY[name] AS names FROM guest
SELECT first, names FROM sorted ORDER BY first
> first text | names _text
> ä | {ä}
> b | {b}
> Z | {Z}
CREATE TABLE copied AS SELECT array_agg(name ORDER BY id) AS names FROM guest
SELECT names FROM copied
> names _text
> {b,Z,ä}
