CREATE TABLE errand (id int PRIMARY KEY, runner text)
INSERT INTO errand VALUES (1, 'Kim'), (2, NULL), (3, NULL), (4, NULL)
> 4 changed
WITH locked AS (SELECT runner FROM errand WHERE id = 1 FOR UPDATE),
  changed AS (UPDATE errand SET runner = 'Lou' WHERE id = 1 AND runner <> 'Lou' RETURNING id)
  SELECT (SELECT runner FROM locked) AS was, (SELECT count(*) FROM changed) AS changes
> was text | changes int8
> Kim | 1
WITH locked AS (SELECT id, runner FROM errand WHERE id < ? FOR UPDATE) SELECT id, runner FROM locked ORDER BY id
? integer 3
> id int4 | runner text
> 1 | Lou
> 2 | NULL
WITH locked AS (SELECT id FROM errand FOR SHARE) SELECT count(*) FROM locked
> count int8
> 4
WITH wanted AS (SELECT 2 AS id), locked AS (SELECT e.id FROM errand e JOIN wanted USING (id) FOR UPDATE OF e)
  UPDATE errand SET runner = 'Max' WHERE id IN (SELECT id FROM locked)
> 1 changed
WITH next AS (SELECT id FROM errand WHERE runner IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED),
  taken AS (UPDATE errand SET runner = 'Ned' FROM next WHERE errand.id = next.id RETURNING errand.id)
  SELECT id FROM taken
> id int4
> 3
WITH locked AS (SELECT id FROM errand WHERE id = 4 FOR UPDATE) INSERT INTO errand SELECT id + 1, 'Ola' FROM locked RETURNING id
> id int4
> 5
WITH wanted AS (SELECT 2 AS id) SELECT e.runner FROM errand e JOIN wanted USING (id) FOR UPDATE
> runner text
> Max
SELECT id, runner FROM errand ORDER BY id
> id int4 | runner text
> 1 | Lou
> 2 | Max
> 3 | Ned
> 4 | NULL
> 5 | Ola
