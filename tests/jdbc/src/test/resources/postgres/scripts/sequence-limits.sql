CREATE SEQUENCE few START WITH 3 INCREMENT BY 2 MAXVALUE 6
SELECT nextval('few')
> nextval int8
> 3
SELECT nextval('few')
> nextval int8
> 5
fails 2200H: SELECT nextval('few')
CREATE TABLE visit (id int, turn bigint DEFAULT nextval('few'))
fails 2200H: INSERT INTO visit (id) VALUES (1)
SELECT last_value, is_called FROM few
> last_value int8 | is_called bool
> 5 | t
fails 22023: ALTER SEQUENCE few MAXVALUE 4
fails 22023: ALTER SEQUENCE few RESTART WITH 7
fails 22003: SELECT setval('few', 7)
ALTER SEQUENCE few CYCLE
INSERT INTO visit (id) SELECT generate_series(1, 5)
> 5 changed
SELECT id, turn FROM visit ORDER BY id
> id int4 | turn bigserial
> 1 | 1
> 2 | 3
> 3 | 5
> 4 | 1
> 5 | 3
ALTER SEQUENCE few RENAME TO several
CREATE SEQUENCE few INCREMENT BY -1 MINVALUE 1 MAXVALUE 2 CYCLE CACHE 1
SELECT nextval('few')
> nextval int8
> 2
SELECT nextval('few')
> nextval int8
> 1
SELECT nextval('few')
> nextval int8
> 2
SELECT setval('several', 6)
> setval int8
> 6
SELECT nextval('several')
> nextval int8
> 1
ALTER SEQUENCE several NO MAXVALUE NO CYCLE RESTART WITH 6
SELECT nextval('several')
> nextval int8
> 6
SELECT nextval('several')
> nextval int8
> 8
fails 22023: CREATE SEQUENCE wrong MINVALUE 5 MAXVALUE 5
fails 22023: CREATE SEQUENCE wrong START WITH 10 MAXVALUE 9
CREATE SEQUENCE small AS smallint MINVALUE 10 START WITH 32767 CYCLE
SELECT nextval('small')
> nextval int8
> 32767
SELECT nextval('small')
> nextval int8
> 10
CREATE SEQUENCE later MINVALUE 5 START WITH 7
ALTER SEQUENCE later MAXVALUE 7 CYCLE
SELECT nextval('later')
> nextval int8
> 7
SELECT nextval('later')
> nextval int8
> 5
CREATE TABLE seat (id int GENERATED ALWAYS AS IDENTITY (MAXVALUE 2) PRIMARY KEY, name text)
INSERT INTO seat (name) VALUES ('a'), ('b') RETURNING id
> id serial
> 1
> 2
fails 2200H: INSERT INTO seat (name) VALUES ('c')
CREATE TABLE bench (id bigserial PRIMARY KEY, name text)
INSERT INTO bench (name) VALUES ('a')
> 1 changed
ALTER SEQUENCE bench_id_seq MAXVALUE 2
INSERT INTO bench (name) VALUES ('b') RETURNING id
> id bigserial
> 2
fails 2200H: INSERT INTO bench (name) VALUES ('c')
SELECT sequencename::text, start_value, min_value, max_value, cycle FROM pg_sequences ORDER BY 1
> sequencename text | start_value int8 | min_value int8 | max_value int8 | cycle bool
> bench_id_seq | 1 | 1 | 2 | f
> few | 2 | 1 | 2 | t
> later | 7 | 5 | 7 | t
> seat_id_seq | 1 | 1 | 2 | f
> several | 3 | 1 | 9223372036854775807 | f
> small | 32767 | 10 | 32767 | t
SELECT cycle_option::text, maximum_value::text FROM information_schema.sequences WHERE sequence_name = 'few'
> cycle_option text | maximum_value text
> YES | 2
SELECT count(*) FROM pg_trigger
> count int8
> 0
DROP TABLE seat, bench
DROP SEQUENCE few, small, later
SELECT sequencename::text FROM pg_sequences
> sequencename text
> several
