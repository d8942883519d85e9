-- The decimals in an array keep their trailing zeros, also if they are bound.
SELECT array_to_string(ARRAY[?], ',') AS a
? decimal 2.50
> a text
> 2.50
SELECT ARRAY[?, ?, NULL]::text AS a
? decimal 2.50
? decimal 1.0
> a text
> {2.50,1.0,NULL}
SELECT to_jsonb(ARRAY[?, ?, ?]) AS a
? decimal 2.50
? decimal -1.0
? integer 3
> a jsonb
> [2.50, -1.0, 3]
SELECT to_jsonb(ARRAY[?]) AS a
? decimal 100
> a jsonb
> [100]
SELECT to_json(ARRAY[2.50, 1.0, NULL]) AS a, to_jsonb('{}'::numeric[]) AS b, to_jsonb(NULL::numeric[]) AS c
> a json | b jsonb | c jsonb
> [2.50,1.0,null] | [] | NULL

CREATE TABLE offer (id int PRIMARY KEY, prices numeric[], rounded numeric(6,1)[])
INSERT INTO offer VALUES (1, ARRAY[?, ?], ARRAY[?])
? decimal 2.50
? decimal 0.125
? decimal 2.450
> 1 changed
UPDATE offer SET prices = array_append(prices, ?), rounded = array_prepend(?, rounded)
? decimal 7.00
? decimal 1.25
> 1 changed
SELECT prices::text, rounded::text, to_jsonb(offer) AS whole FROM offer
> prices text | rounded text | whole jsonb
> {2.50,0.125,7.00} | {1.3,2.5} | {"id": 1, "prices": [2.50, 0.125, 7.00], "rounded": [1.3, 2.5]}
SELECT id FROM offer WHERE prices @> ARRAY[?] AND rounded && ARRAY[?] AND NOT rounded @> ARRAY[?]
? decimal 2.5
? decimal 1.300
? decimal 1.31
> id int4
> 1
SELECT (prices || ARRAY[?])::text AS a, (ARRAY[?] || '{1.234}')::text AS b FROM offer
? decimal 1.10
? decimal 1.10
> a text | b text
> {2.50,0.125,7.00,1.10} | {1.10,1.234}
SELECT id FROM offer WHERE id = ANY (ARRAY[?, ?])
? decimal 1.00
? decimal 2.5
> id int4
> 1
SELECT x::text FROM unnest(ARRAY[?, ?]) x ORDER BY x
? decimal 9.50
? decimal 1.25
> x text
> 1.25
> 9.50
CREATE VIEW listed AS SELECT jsonb_build_object('prices', prices) AS doc FROM offer
SELECT doc FROM listed
> doc jsonb
> {"prices": [2.50, 0.125, 7.00]}
