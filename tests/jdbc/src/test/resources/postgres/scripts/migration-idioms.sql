CREATE TABLE parcel (id INT PRIMARY KEY, town TEXT, grams INT, label JSONB)
INSERT INTO parcel (id, town, grams) VALUES (1, 'Ulm', 20), (2, 'Ulm', 100), (3, 'Bonn', NULL)
> 3 changed

-- A result without an alias has the name of its function or column.
WITH towns AS (SELECT town, count(*), max(grams) FROM parcel GROUP BY town)
  SELECT town, towns.count, max FROM towns ORDER BY town
> town text | count int8 | max int4
> Bonn | 1 | NULL
> Ulm | 2 | 100
SELECT sum FROM (SELECT sum(count)::int FROM (SELECT count(*) FROM parcel GROUP BY town) a) b
> sum int4
> 3
SELECT town, count(*) FROM parcel GROUP BY town ORDER BY count DESC
> town text | count int8
> Ulm | 2
> Bonn | 1
SELECT id FROM parcel WHERE id IN (SELECT id FROM (SELECT id::bigint FROM parcel WHERE grams = 20) p)
> id int4
> 1
SELECT min FROM (SELECT (SELECT min(id) FROM parcel)) p
> min int4
> 1
SELECT town FROM parcel JOIN (SELECT id::bigint FROM parcel WHERE id > 2) p USING (id)
> town text
> Bonn
SELECT count FROM (SELECT count(*), 7 AS count_all FROM parcel UNION SELECT 9, 9) p ORDER BY 1
> count int8
> 3
> 9
SELECT unnest FROM (SELECT unnest(ARRAY[4, 5])) p ORDER BY 1
> unnest int4
> 4
> 5

-- The row of a subquery becomes JSON.
SELECT jsonb_agg((SELECT r FROM (SELECT p.town, p.grams) r) ORDER BY id) FROM parcel p
> jsonb_agg jsonb
> [{"town": "Ulm", "grams": 20}, {"town": "Ulm", "grams": 100}, {"town": "Bonn", "grams": null}]
SELECT row_to_json((SELECT r FROM (SELECT p.id, p.town) r)) FROM parcel p ORDER BY id
> row_to_json json
> {"id":1,"town":"Ulm"}
> {"id":2,"town":"Ulm"}
> {"id":3,"town":"Bonn"}
UPDATE parcel SET (label) = (SELECT jsonb_agg((SELECT r FROM
  (SELECT DISTINCT p.town, ARRAY(SELECT id FROM parcel WHERE id < p.id ORDER BY id) AS earlier) r))
  FROM parcel p WHERE p.id = parcel.id GROUP BY p.id)
> 3 changed
SELECT label FROM parcel ORDER BY id
> label jsonb
> [{"town": "Ulm", "earlier": []}]
> [{"town": "Ulm", "earlier": [1]}]
> [{"town": "Bonn", "earlier": [1, 2]}]

-- Dates have other spellings.
ALTER TABLE parcel ADD sent TIMESTAMPTZ NOT NULL DEFAULT TIMESTAMP WITH TIME ZONE 'epoch'
ALTER TABLE parcel ADD due DATE DEFAULT 'epoch'
ALTER TABLE parcel ADD seen TIMESTAMP
UPDATE parcel SET sent = '03/04/2021 05:06:07.25+2', due = '2021/3/4' WHERE id = 1
> 1 changed
UPDATE parcel SET seen = '12/31/1999 23:00:00+0' WHERE id = 2
> 1 changed
SELECT sent AT TIME ZONE 'UTC', due, seen, sent > 'epoch' FROM parcel ORDER BY id
> timezone timestamp | due date | seen timestamp | ?column? bool
> 2021-03-04 03:06:07.25 | 2021-03-04 | NULL | t
> 1970-01-01 00:00:00 | 1970-01-01 | 1999-12-31 23:00:00 | f
> 1970-01-01 00:00:00 | 1970-01-01 | NULL | f
fails 22008: SELECT DATE '31/01/2026'
refused 22007: SELECT DATE 'infinity'

-- EXISTS needs no select list.
SELECT id FROM parcel p WHERE EXISTS (SELECT FROM parcel WHERE id < p.id)
  AND NOT EXISTS (SELECT FROM parcel WHERE id > p.id)
> id int4
> 3

-- A common table may list only its first columns.
WITH RECURSIVE route (stop) AS (SELECT 10, 0 AS hops UNION SELECT stop * 2, hops + 1 FROM route
  WHERE hops < 2) SELECT stop, hops FROM route ORDER BY hops
> stop int4 | hops int4
> 10 | 0
> 20 | 1
> 40 | 2
