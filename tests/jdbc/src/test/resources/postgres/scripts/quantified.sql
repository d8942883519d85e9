CREATE TABLE bid (id INTEGER PRIMARY KEY, price NUMERIC(6,2), best BOOLEAN)
INSERT INTO bid (id, price) VALUES (1, 1.50), (2, 2.25), (3, NULL)
> 3 changed
-- A comparison with ALL or ANY is a boolean like any other.
SELECT id, price >= ALL (SELECT price FROM bid WHERE id < 3) AS best, price < ANY (SELECT price FROM bid) AS beaten FROM bid ORDER BY id
> id int4 | best bool | beaten bool
> 1 | f | t
> 2 | t | NULL
> 3 | NULL | NULL
SELECT (price > ALL (SELECT 2))::text AS word, to_json(price > SOME (SELECT 2)) AS doc FROM bid ORDER BY id
> word text | doc json
> false | false
> true | true
> NULL | NULL
SELECT id FROM bid WHERE NOT price > ALL (SELECT 2) OR id > ALL (SELECT 2) ORDER BY id
> id int4
> 1
> 3
SELECT bool_or(price > ALL (SELECT 2)), count(*) FILTER (WHERE id > ANY (SELECT id FROM bid)) FROM bid
> bool_or bool | count int8
> t | 2
unordered: UPDATE bid SET best = price > ALL (SELECT 2) RETURNING id, best
> id int4 | best bool
> 1 | f
> 2 | t
> 3 | NULL
