CREATE TABLE lamp (id int PRIMARY KEY, watts int, price numeric(30,2), tags text[])
CREATE TABLE offer (lamp int, power int, since date, cost numeric(30,2), ok boolean)
INSERT INTO lamp VALUES (1, 60, 1.50, '{a}'), (2, 40, 12345678901234567890.25, '{b}'), (3, 25, NULL, NULL)
> 3 changed
INSERT INTO offer VALUES (1, 9, '2024-05-01', 2.50, true), (2, 5, NULL, 98765432109876543210.75, false)
> 2 changed
unordered: UPDATE lamp AS l SET watts = l.watts + 1 FROM (SELECT id, watts, price FROM lamp) AS was
  WHERE was.id = l.id RETURNING l.id, was.watts, l.watts, was.price
> id int4 | watts int4 | watts int4 | price numeric
> 1 | 60 | 61 | 1.50
> 2 | 40 | 41 | 12345678901234567890.25
> 3 | 25 | 26 | NULL
unordered: UPDATE lamp SET watts = power FROM offer WHERE lamp = id AND power < ?
  RETURNING id, power * ? AS twice, since + 1 AS next, cost + price AS total, ok
? integer 100
? integer 2
> id int4 | twice int4 | next date | total numeric | ok bool
> 1 | 18 | 2024-05-02 | 4.00 | t
> 2 | 10 | NULL | 111111111011111111101.00 | f
UPDATE lamp l SET tags = '{d}' FROM lamp WHERE lamp.id = l.id AND l.id = 1 RETURNING lamp.tags, l.*
> tags _text | id int4 | watts int4 | price numeric | tags _text
> {a} | 1 | 9 | 1.50 | {d}
UPDATE lamp SET tags[1] = 'c' FROM offer WHERE lamp = id AND id = 1 RETURNING power, tags
> power int4 | tags _text
> 9 | {c}
UPDATE lamp SET watts = 7 FROM offer o WHERE o.lamp = id AND id = 1 RETURNING *
> id int4 | watts int4 | price numeric | tags _text | lamp int4 | power int4 | since date | cost numeric | ok bool
> 1 | 7 | 1.50 | {c} | 1 | 9 | 2024-05-01 | 2.50 | t
UPDATE lamp SET watts = 8 FROM offer o WHERE o.lamp = id AND id = 1 RETURNING o.*, watts
> lamp int4 | power int4 | since date | cost numeric | ok bool | watts int4
> 1 | 9 | 2024-05-01 | 2.50 | t | 8
UPDATE lamp SET watts = v.w FROM (VALUES (3, 1), (3, 2), (3, 3)) v (id, w) WHERE v.id = lamp.id RETURNING v.w = watts AS same
> same bool
> t
UPDATE lamp l SET watts = 4 FROM (SELECT id, watts FROM lamp WHERE id = 2 FOR UPDATE) old WHERE old.id = l.id RETURNING old.watts
> watts int4
> 5
WITH changed AS (UPDATE lamp SET watts = 0 FROM offer WHERE lamp = id RETURNING id, power) SELECT sum(power * id) AS total FROM changed
> total int8
> 19
CREATE FUNCTION dim() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.watts := NEW.watts - 1; RETURN NEW; END $$
CREATE TRIGGER dim BEFORE UPDATE ON lamp FOR EACH ROW EXECUTE FUNCTION dim()
unordered: UPDATE lamp SET watts = power FROM offer WHERE lamp = id RETURNING watts, power
> watts int4 | power int4
> 4 | 5
> 8 | 9
CREATE TABLE shade (id serial PRIMARY KEY)
refused 0AL01: UPDATE shade SET id = power FROM offer WHERE lamp = id RETURNING offer.power
refused 0AL01: UPDATE lamp SET watts = 1 FROM offer WHERE lamp = id RETURNING (SELECT offer.power)
DELETE FROM lamp USING offer WHERE lamp = id AND ok RETURNING id, offer.power
> id int4 | power int4
> 1 | 9
DELETE FROM lamp l USING offer WHERE lamp = l.id RETURNING *
> id int4 | watts int4 | price numeric | tags _text | lamp int4 | power int4 | since date | cost numeric | ok bool
> 2 | 4 | 12345678901234567890.25 | {b} | 2 | 5 | NULL | 98765432109876543210.75 | f
