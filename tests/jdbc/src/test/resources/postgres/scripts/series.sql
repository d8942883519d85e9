CREATE TABLE item (id INTEGER PRIMARY KEY, value INTEGER, due DATE)
INSERT INTO item SELECT g, g - 1, DATE '2026-01-30' + g FROM generate_series(1, 3) g
> 3 changed
SELECT * FROM generate_series(5, 1, -2) WITH ORDINALITY
> generate_series int4 | ordinality int8
> 5 | 1
> 3 | 2
> 1 | 3
SELECT generate_series / 2 FROM generate_series(1, 4, 2)
> ?column? int4
> 0
> 1
SELECT n, place FROM generate_series(0.1, 0.35, 0.1) WITH ORDINALITY AS s (n, place)
> n numeric | place int8
> 0.1 | 1
> 0.2 | 2
> 0.3 | 3
SELECT * FROM generate_series(2, 1) UNION ALL SELECT * FROM generate_series(1, NULL)
> generate_series int4
SELECT * FROM generate_series(9223372036854775806, 9223372036854775807)
> generate_series int8
> 9223372036854775806
> 9223372036854775807
fails 22023: SELECT * FROM generate_series(1, 2, 0)
fails 42883: SELECT * FROM generate_series(1)
SELECT * FROM generate_series(TIMESTAMP '2026-01-31 10:00', '2026-04-30', '1 month')
> generate_series timestamp
> 2026-01-31 10:00:00
> 2026-02-28 10:00:00
> 2026-03-28 10:00:00
> 2026-04-28 10:00:00
SELECT * FROM generate_series(TIMESTAMP '2026-01-02', '2026-01-01', INTERVAL '-12 hours')
> generate_series timestamp
> 2026-01-02 00:00:00
> 2026-01-01 12:00:00
> 2026-01-01 00:00:00
SELECT d::date, count(i.id) FROM generate_series(DATE '2026-02-01', DATE '2026-02-03', INTERVAL '1 day') d
  LEFT JOIN item i ON i.due = d::date GROUP BY 1 ORDER BY 1
> d date | count int8
> 2026-02-01 | 1
> 2026-02-02 | 1
> 2026-02-03 | 0
SELECT * FROM generate_series((SELECT min(id) FROM item), (SELECT max(id) FROM item))
> generate_series int4
> 1
> 2
> 3
-- A call reads the sources before it.
SELECT id, g FROM item, generate_series(1, value) g ORDER BY 1, 2
> id int4 | g int4
> 2 | 1
> 3 | 1
> 3 | 2
SELECT * FROM item i LEFT JOIN LATERAL generate_series(2, i.id) g ON g < 3 ORDER BY id
> id int4 | value int4 | due date | g int4
> 1 | 0 | 2026-01-31 | NULL
> 2 | 1 | 2026-02-01 | 2
> 3 | 2 | 2026-02-02 | 2
SELECT a, b, c FROM generate_series(1, 2) a, generate_series(a, 2) b, generate_series(a, b) c ORDER BY 1, 2, 3
> a int4 | b int4 | c int4
> 1 | 1 | 1
> 1 | 2 | 1
> 1 | 2 | 2
> 2 | 2 | 2
SELECT id, (SELECT sum(g) FROM generate_series(1, id) g) FROM item ORDER BY id
> id int4 | sum int8
> 1 | 1
> 2 | 3
> 3 | 6
SELECT id FROM item JOIN generate_series(2, 9) s (id) USING (id) ORDER BY id
> id int4
> 2
> 3
SELECT g FROM (SELECT id FROM item) i, generate_series(2, id) g ORDER BY g
> g int4
> 2
> 2
> 3
-- In the select list.
SELECT generate_series(1, 2) * 2, generate_series(5, 7)
> ?column? int4 | generate_series int4
> 2 | 5
> 4 | 6
> NULL | 7
SELECT *, generate_series(1, value) AS n FROM item WHERE id > 1 ORDER BY id, n
> id int4 | value int4 | due date | n int4
> 2 | 1 | 2026-02-01 | 1
> 3 | 2 | 2026-02-02 | 1
> 3 | 2 | 2026-02-02 | 2
SELECT generate_series(1, id) AS n, count(*) FROM item GROUP BY n ORDER BY n
> n int4 | count int8
> 1 | 3
> 2 | 2
> 3 | 1
SELECT id FROM item WHERE id IN (SELECT generate_series(2, 5)) ORDER BY id
> id int4
> 2
> 3
SELECT generate_series FROM (SELECT generate_series(1, 2)) s
> generate_series int4
> 1
> 2
refused 0AL01: SELECT generate_series(1, 2), row_number() OVER () FROM item
refused 0AL01: SELECT generate_series(1, max(id)) FROM item
-- In definitions and changes.
CREATE VIEW days AS SELECT id, d::date AS day FROM item, generate_series(due, due + 1, '1 day') d
SELECT id, day + 1 FROM days ORDER BY 1, 2
> id int4 | ?column? date
> 1 | 2026-02-01
> 1 | 2026-02-02
> 2 | 2026-02-02
> 2 | 2026-02-03
> 3 | 2026-02-03
> 3 | 2026-02-04
UPDATE item SET value = g * 10 FROM generate_series(1, 2) g WHERE id = g
> 2 changed
INSERT INTO item (id) SELECT generate_series(3, 4) ON CONFLICT DO NOTHING
> 1 changed
SELECT * FROM item ORDER BY id
> id int4 | value int4 | due date
> 1 | 10 | 2026-01-31
> 2 | 20 | 2026-02-01
> 3 | 2 | 2026-02-02
> 4 | NULL | NULL
