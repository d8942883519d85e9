-- Renaming a label changes no row of a child, whichever table is older.
CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE TABLE child (m mood)
CREATE TABLE parent (m mood PRIMARY KEY)
ALTER TABLE child ADD FOREIGN KEY (m) REFERENCES parent ON UPDATE CASCADE
INSERT INTO parent VALUES ('ok')
INSERT INTO child VALUES ('ok')
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'
CREATE TABLE cleared (m mood REFERENCES parent ON UPDATE SET NULL)
INSERT INTO cleared VALUES ('fine')
refused 2BP01: ALTER TYPE mood RENAME VALUE 'fine' TO 'good'
SELECT * FROM parent, child, cleared

-- A row that refers to itself must not get the key of the row before it.
CREATE TABLE node (id SERIAL PRIMARY KEY, root INT)
INSERT INTO node (root) VALUES (1)
refused 0AL01: INSERT INTO node (root) VALUES (currval('node_id_seq'))
refused 0AL01: INSERT INTO node VALUES (nextval('node_id_seq'), currval('node_id_seq'))
ALTER SEQUENCE node_id_seq OWNED BY NONE
INSERT INTO node (root) VALUES (currval('node_id_seq'))
INSERT INTO node VALUES (nextval('node_id_seq'), currval('node_id_seq'))
INSERT INTO node (root) VALUES (0); INSERT INTO node (root) VALUES (currval('node_id_seq')), (currval('node_id_seq'))
SELECT * FROM node ORDER BY id
