-- pg_size_pretty at the borders of its units.
CREATE TABLE file (id INT PRIMARY KEY, size BIGINT)
INSERT INTO file VALUES (1, 0), (2, 10239), (3, 10240), (4, 10751), (5, 10752), (6, 10485247),
  (7, 10485248), (8, -10752), (9, 10736893951), (10, 10736893952), (11, 9223372036854775807),
  (12, NULL)
> 12 changed
SELECT id, pg_size_pretty(size) FROM file ORDER BY id
> id int4 | pg_size_pretty text
> 1 | 0 bytes
> 2 | 10239 bytes
> 3 | 10 kB
> 4 | 10 kB
> 5 | 11 kB
> 6 | 10239 kB
> 7 | 10 MB
> 8 | -11 kB
> 9 | 10239 MB
> 10 | 10 GB
> 11 | 8192 PB
> 12 | NULL
SELECT pg_size_pretty(sum(size)) AS total, pg_size_pretty(10.5) AS fraction FROM file WHERE id < 11
> total text | fraction text
> 20 GB | 10.5 bytes
