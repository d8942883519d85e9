CREATE EXTENSION IF NOT EXISTS btree_gist
CREATE TABLE booking (id SERIAL PRIMARY KEY, room INT, during INT4RANGE, note TEXT UNIQUE, EXCLUDE USING gist (room WITH =, during WITH &&))
INSERT INTO booking (room, during) VALUES (1, '[10,20)'), (1, '[20,30)'), (2, '[10,30)'), (1, '(,0)'), (1, '[100,)'), (1, 'empty'), (1, 'empty'), (1, NULL), (NULL, '(,)'), (NULL, '(,)')
> 10 changed
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[19,20)')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[10,20)')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[5,10]')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[0,100)')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[-5,-4)')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 1, '[500,600)')
fails 23P01: INSERT INTO booking (id, room, during) VALUES (50, 3, '[1,5)'), (51, 3, '[4,6)')
fails 23P01: UPDATE booking SET room = 1 WHERE room = 2
fails 23P01: UPDATE booking SET during = '[10,21)' WHERE id = 1
UPDATE booking SET during = '[0,19)', note = 'taken' WHERE id = 1
> 1 changed
SELECT conname::text, contype::text, conkey, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'booking'::regclass AND contype = 'x'
> conname text | contype text | conkey _int2 | pg_get_constraintdef text
> booking_room_during_excl | x | {2,3} | EXCLUDE USING gist (room WITH =, during WITH &&)
SELECT indisunique, pg_get_indexdef(indexrelid) LIKE '% USING gist (room, during)' AS is_gist FROM pg_index WHERE indrelid = 'booking'::regclass AND indisexclusion
> indisunique bool | is_gist bool
> f | t
SELECT count(*) FROM information_schema.table_constraints WHERE table_name = 'booking' AND constraint_type <> 'CHECK'
> count int8
> 2
-- ON CONFLICT
INSERT INTO booking (id, room, during) VALUES (60, 1, '[25,26)'), (61, 1, '[40,50)'), (62, 1, '[45,55)'), (1, 9, '[1,2)') ON CONFLICT DO NOTHING RETURNING id
> id serial
> 61
INSERT INTO booking (id, room, during) SELECT 70 + n, 4, int4range(n, n + 2) FROM generate_series(0, 5) n ON CONFLICT ON CONSTRAINT booking_room_during_excl DO NOTHING
> 3 changed
INSERT INTO booking (room, during) VALUES (?, int4range(?, 26)) ON CONFLICT DO NOTHING
? integer 1
? integer 25
> 0 changed
fails 23505: INSERT INTO booking (id, room, during, note) VALUES (80, 5, '[1,2)', 'taken') ON CONFLICT ON CONSTRAINT booking_room_during_excl DO NOTHING
fails 23P01: INSERT INTO booking (id, room, during) VALUES (80, 1, '[25,26)') ON CONFLICT (id) DO NOTHING
fails 42809: INSERT INTO booking (id, room, during) VALUES (80, 1, '[25,26)') ON CONFLICT ON CONSTRAINT booking_room_during_excl DO UPDATE SET note = 'x'
fails 23P01: INSERT INTO booking (id, room, during, note) VALUES (80, 1, '[25,26)', '/*format 6: DO NOTHING*//*skips 626f6f6b696e675f726f6f6d5f647572696e675f6578636c*/')
INSERT INTO booking (id, room, during) VALUES (1, 1, '[0,20)') ON CONFLICT (id) DO UPDATE SET during = excluded.during
> 1 changed
fails 23P01: INSERT INTO booking (id, room, during) VALUES (1, 1, '[0,21)') ON CONFLICT (id) DO UPDATE SET during = excluded.during
DO $$ BEGIN INSERT INTO booking (id, room, during) VALUES (81, 1, '[25,26)') ON CONFLICT DO NOTHING; INSERT INTO booking (id, room, during) VALUES (82, 1, '[25,26)'); EXCEPTION WHEN exclusion_violation THEN INSERT INTO booking (id) VALUES (83); END $$
SELECT id, room, during FROM booking WHERE id = 1 OR id >= 50 ORDER BY id
> id serial | room int4 | during int4range/OTHER
> 1 | 1 | [0,20) => PGobject [0,20)
> 61 | 1 | [40,50) => PGobject [40,50)
> 70 | 4 | [0,2) => PGobject [0,2)
> 72 | 4 | [2,4) => PGobject [2,4)
> 74 | 4 | [4,6) => PGobject [4,6)
> 83 | NULL | NULL
-- The constraint follows its table
ALTER TABLE booking RENAME room TO hall
ALTER TABLE booking RENAME TO event
ALTER TABLE event RENAME CONSTRAINT booking_room_during_excl TO one_at_a_time
ALTER TABLE event DROP note, ADD remark TEXT
ALTER TABLE event ALTER hall TYPE BIGINT
fails 23P01: INSERT INTO event (id, hall, during) VALUES (90, 1, '[19,20)')
fails 23P01: ALTER TABLE event ALTER hall TYPE BIGINT USING 1
INSERT INTO event (id, hall, during) VALUES (90, 1, '[19,20)') ON CONFLICT ON CONSTRAINT one_at_a_time DO NOTHING
> 0 changed
CREATE TABLE copy (LIKE event INCLUDING INDEXES)
fails 23P01: INSERT INTO copy (id, hall, during) VALUES (1, 1, '[1,3)'), (2, 1, '[2,3)')
ALTER TABLE copy DROP during
INSERT INTO copy (id, hall) VALUES (1, 1), (2, 1)
> 2 changed
ALTER TABLE event DROP CONSTRAINT one_at_a_time
INSERT INTO event (id, hall, during) VALUES (90, 1, '[19,20)')
> 1 changed
fails 23P01: ALTER TABLE event ADD EXCLUDE USING gist (hall WITH =, during WITH &&)
-- Expressions and conditions
CREATE TABLE loan (id INT PRIMARY KEY, kayak TEXT, starts TIMESTAMPTZ, ends TIMESTAMPTZ, cancelled BOOLEAN NOT NULL DEFAULT false, price NUMERIC(6,2))
INSERT INTO loan VALUES (1, 'Red', '2026-06-01 10:00', '2026-06-01 12:00', false), (2, 'red', '2026-06-01 11:00', '2026-06-01 13:00', true), (3, 'red', '2026-06-02', '2026-06-01', true)
> 3 changed
ALTER TABLE loan ADD CONSTRAINT no_double_loan EXCLUDE USING gist (tstzrange(starts, ends) WITH &&, lower(kayak) WITH =) WHERE (NOT cancelled AND (id > 0 OR price > 0))
fails 23P01: UPDATE loan SET cancelled = false WHERE id = 2
fails 22000: UPDATE loan SET cancelled = false WHERE id = 3
fails 23P01: INSERT INTO loan VALUES (4, 'RED', '2026-06-01 11:59:59.999999', NULL)
INSERT INTO loan VALUES (4, 'RED', '2026-06-01 12:00', NULL, false), (5, 'red', '2026-06-03', '2026-06-01', true) ON CONFLICT DO NOTHING
> 2 changed
TRUNCATE loan
fails 23P01: INSERT INTO loan VALUES (1, 'a', NULL, NULL), (2, 'A', NULL, NULL)
DROP TABLE loan
-- Several ranges, no range, a generated range, and values with several spellings
CREATE TABLE tile (CONSTRAINT apart EXCLUDE USING gist (x WITH &&, y WITH &&), x NUMRANGE, y NUMRANGE)
INSERT INTO tile VALUES ('[0,9)', '[0,1)'), ('[1,2)', '[1,2)'), ('[2,3)', '[1,2)'), ('[3,4)', '[1,2)')
> 4 changed
fails 23P01: INSERT INTO tile VALUES ('[5,6)', '[0.5,0.6)')
CREATE TABLE IF NOT EXISTS tile (x NUMRANGE, EXCLUDE USING gist (x WITH &&))
CREATE TABLE pause (length INTERVAL, a DATE, b DATE, days DATERANGE GENERATED ALWAYS AS (daterange(a, b, '[]')) STORED, EXCLUDE (length WITH =), EXCLUDE USING gist (days WITH &&))
INSERT INTO pause (length, a, b) VALUES ('1 day', '2026-01-01', '2026-01-02'), ('2 days', '2026-01-03', '2026-01-03')
> 2 changed
fails 23P01: INSERT INTO pause (length, a, b) VALUES ('24 hours', '2027-01-01', '2027-01-01')
fails 23P01: UPDATE pause SET b = '2026-01-03'
INSERT INTO pause (length, a, b) VALUES ('3 days', '2026-01-02', '2026-01-02') ON CONFLICT DO NOTHING
> 0 changed
fails 42703: ALTER TABLE pause ADD EXCLUDE (nothing_here WITH =)
fails 42P07: ALTER TABLE pause ADD CONSTRAINT apart EXCLUDE (a WITH =)
