CREATE TABLE staff (id INTEGER PRIMARY KEY, name TEXT, pay INTEGER, boss INTEGER, email TEXT)
CREATE TABLE task (id INTEGER PRIMARY KEY, staff_id INTEGER, name TEXT)
INSERT INTO staff VALUES (1, 'ann', 10, NULL, 'Ann@x'), (2, 'bob', 20, 1, 'bob@x'), (3, 'cy', 30, 1, 'cy@x')
> 3 changed
INSERT INTO task VALUES (9, 1, 'plan'), (8, 2, 'dig'), (7, 2, 'fill')
> 3 changed
-- The name of a result wins in ORDER BY.
SELECT s.id, t.name FROM staff s JOIN task t ON t.staff_id = s.id ORDER BY id DESC, name
> id int4 | name text
> 2 | dig
> 2 | fill
> 1 | plan
SELECT t.id FROM staff s LEFT JOIN task t USING (id) ORDER BY id
> id int4
> NULL
> NULL
> NULL
SELECT t.id FROM staff s FULL JOIN task t USING (id) ORDER BY id
> id int4
> 7
> 8
> 9
> NULL
> NULL
> NULL
fails 42702: SELECT s.id, t.id FROM staff s JOIN task t ON t.staff_id = s.id ORDER BY id
fails 42702: SELECT s.pay FROM staff s JOIN task t ON t.staff_id = s.id ORDER BY name
-- Counts of rows, limits, and common tables that hide a table.
SELECT s.id, count(t.*) AS tasks, count(s.*) AS lines FROM staff s LEFT JOIN task t ON t.staff_id = s.id GROUP BY s.id ORDER BY id
> id int4 | tasks int8 | lines int8
> 1 | 1 | 1
> 2 | 2 | 2
> 3 | 0 | 1
SELECT id FROM staff ORDER BY id LIMIT NULL OFFSET NULL
> id int4
> 1
> 2
> 3
WITH staff AS (SELECT * FROM staff WHERE id > 1) SELECT name FROM staff ORDER BY id
> name text
> bob
> cy
WITH busy AS (SELECT staff_id FROM task), task AS (SELECT 0 AS staff_id) SELECT staff_id FROM busy ORDER BY 1
> staff_id int4
> 1
> 2
> 2
-- An index on an expression decides a conflict.
CREATE UNIQUE INDEX staff_email ON staff (lower(email))
INSERT INTO staff (id, email) VALUES (4, 'ANN@X') ON CONFLICT (lower(email)) DO UPDATE SET pay = staff.pay + 1 RETURNING id, pay
> id int4 | pay int4
> 1 | 11
-- A subquery in RETURNING sees the table as it was.
INSERT INTO staff (id, boss) VALUES (4, 2)
  RETURNING (SELECT count(*) FROM staff) AS earlier, (SELECT name FROM staff b WHERE b.id = staff.boss) AS chief
> earlier int8 | chief text
> 3 | bob
DELETE FROM staff WHERE id = 4 RETURNING (SELECT count(*) FROM staff o) AS earlier
> earlier int8
> 4
UPDATE staff SET pay = pay + 1 WHERE id = 2 RETURNING pay, (SELECT name FROM staff b WHERE b.id = staff.boss) AS chief
> pay int4 | chief text
> 21 | ann
refused 0AL01: UPDATE staff SET pay = 0 WHERE id = 2 RETURNING (SELECT pay FROM staff o WHERE o.id = staff.id)
refused 0AL01: UPDATE staff SET pay = 0 RETURNING (SELECT sum(x.pay) FROM (SELECT * FROM staff) x)
refused 0AL01: INSERT INTO staff (id) VALUES (5), (6) RETURNING (SELECT count(*) FROM staff)
refused 0AL01: DELETE FROM staff RETURNING (SELECT count(*) FROM staff)
refused 0AL01: INSERT INTO staff (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET pay = 0
  RETURNING (SELECT pay FROM staff o WHERE o.id = staff.id)
-- Aggregates need their place.
fails 42803: UPDATE staff SET pay = max(pay) + (SELECT min(pay) FROM staff)
fails 42803: SELECT pay FROM staff HAVING pay > 1
fails 42P20: SELECT id FROM staff WHERE row_number() OVER () = 1
-- A subquery in RETURNING can read the columns that a BEFORE trigger leaves alone.
CREATE TABLE part (id int PRIMARY KEY, whole int, name text, weight int, touched int)
INSERT INTO part VALUES (1, NULL, 'car', 0, 0), (2, 1, 'door', 0, 0)
> 2 changed
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.touched := 1; RETURN NEW; END $$
CREATE TRIGGER touch BEFORE UPDATE ON part FOR EACH ROW EXECUTE FUNCTION touch()
UPDATE part SET weight = 5 WHERE id = 2 RETURNING (SELECT name FROM part p WHERE p.id = part.whole) AS whole
> whole text
> car
refused 0AL01: UPDATE part SET weight = 6 RETURNING (SELECT touched FROM part p WHERE p.id = part.whole)
