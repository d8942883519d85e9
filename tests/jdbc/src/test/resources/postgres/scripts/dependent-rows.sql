-- Renaming a label changes no row of a child, whichever table is older.
CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE TABLE child (m mood)
CREATE TABLE parent (m mood PRIMARY KEY)
ALTER TABLE child ADD FOREIGN KEY (m) REFERENCES parent ON UPDATE CASCADE
INSERT INTO parent VALUES ('ok')
> 1 changed
INSERT INTO child VALUES ('ok')
> 1 changed
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'
CREATE TABLE cleared (m mood REFERENCES parent ON UPDATE SET NULL)
INSERT INTO cleared VALUES ('fine')
> 1 changed
refused 2BP01: ALTER TYPE mood RENAME VALUE 'fine' TO 'good'
SELECT * FROM parent, child, cleared
> m mood | m mood | m mood
> fine | fine | fine

-- A row that refers to itself must not get the key of the row before it.
CREATE TABLE node (id SERIAL PRIMARY KEY, root INT)
INSERT INTO node (root) VALUES (1)
> 1 changed
refused 0AL01: INSERT INTO node (root) VALUES (currval('node_id_seq'))
refused 0AL01: INSERT INTO node VALUES (nextval('node_id_seq'), currval('node_id_seq'))
ALTER SEQUENCE node_id_seq OWNED BY NONE
INSERT INTO node (root) VALUES (currval('node_id_seq'))
> 1 changed
INSERT INTO node VALUES (nextval('node_id_seq'), currval('node_id_seq'))
> 1 changed
INSERT INTO node (root) VALUES (0); INSERT INTO node (root) VALUES (currval('node_id_seq')), (currval('node_id_seq'))
> 1 changed
SELECT * FROM node ORDER BY id
> id serial | root int4
> 1 | 1
> 2 | 2
> 3 | 3
> 4 | 0
> 5 | 4
> 6 | 5
