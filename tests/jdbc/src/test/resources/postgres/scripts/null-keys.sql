-- An UPDATE that sets an integer key to NULL violates NOT NULL.
CREATE TABLE ticket (id serial PRIMARY KEY, n int)
CREATE TABLE seat (id integer PRIMARY KEY, n int)
INSERT INTO ticket (n) VALUES (1), (NULL)
> 2 changed
INSERT INTO seat VALUES (1, NULL)
> 1 changed

fails 23502: UPDATE ticket SET id = NULL
fails 23502: UPDATE ticket SET id = n + 10
fails 23502: UPDATE seat SET n = 1, id = ? WHERE id = 1
? null
fails 23502: UPDATE seat SET (id, n) = (n, id)
fails 23502: UPDATE seat SET id = t.n FROM ticket t WHERE t.id = 2
UPDATE ticket SET id = NULL WHERE id = 9
> 0 changed
UPDATE seat SET id = ?, n = 5 WHERE id = ? RETURNING id, n
? integer 7
? integer 1
> id int4 | n int4
> 7 | 5
UPDATE ticket SET id = id + 10
> 2 changed
UPDATE seat SET (id, n) = (SELECT max(id), 6 FROM ticket)
> 1 changed
SELECT id, n FROM ticket UNION ALL SELECT id, n FROM seat ORDER BY id, n
> id int4 | n int4
> 11 | 1
> 12 | 6
> 12 | NULL

CREATE FUNCTION keep_key() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.id := coalesce(NEW.id, OLD.id); RETURN NEW; END $$
CREATE TRIGGER keeps BEFORE UPDATE ON seat FOR EACH ROW EXECUTE FUNCTION keep_key()
UPDATE seat SET id = NULL, n = 8 RETURNING id, n
> id int4 | n int4
> 12 | 8
