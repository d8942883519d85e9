-- The literals of checks and indexes keep their instants when another zone changes or copies them
SET TIME ZONE 'UTC'
CREATE TABLE sale (seat INT, sold TIMESTAMPTZ CHECK (sold >= '2026-07-01 08:00'), CHECK (sold < '2026-07-02 00:00:00'))
CREATE UNIQUE INDEX ON sale (seat) WHERE sold > '2026-07-01 12:00'
CREATE UNIQUE INDEX ON sale (seat) WHERE sold < '2026-07-01 09:00:00'
SET TIME ZONE 'Europe/Berlin'
ALTER TABLE sale ADD CHECK (sold <> '2026-07-01 20:00')
ALTER TABLE sale ALTER sold TYPE TIMESTAMPTZ(3)
CREATE TABLE resale (LIKE sale INCLUDING ALL, paid TIMESTAMPTZ CHECK (paid >= '2026-07-01 08:00'))
INSERT INTO sale (seat, sold) VALUES (1, '2026-07-01 11:00Z'), (1, '2026-07-01 11:00Z'), (1, '2026-07-01 23:00Z'), (1, '2026-07-01 08:00Z')
> 4 changed
fails 23505: INSERT INTO sale (seat, sold) VALUES (1, '2026-07-01 12:01Z')
fails 23505: INSERT INTO sale (seat, sold) VALUES (1, '2026-07-01 08:30Z')
fails 23514: INSERT INTO sale (seat, sold) VALUES (2, '2026-07-01 07:00Z')
fails 23514: INSERT INTO sale (seat, sold) VALUES (2, '2026-07-01 18:00Z')
INSERT INTO resale (seat, sold) VALUES (1, '2026-07-01 11:00Z'), (1, '2026-07-01 11:00Z'), (1, '2026-07-01 23:00Z'), (1, '2026-07-01 08:00Z')
> 4 changed
fails 23505: INSERT INTO resale (seat, sold) VALUES (1, '2026-07-01 12:01Z')
fails 23505: INSERT INTO resale (seat, sold) VALUES (1, '2026-07-01 08:30Z')
fails 23514: INSERT INTO resale (seat, sold) VALUES (2, '2026-07-01 07:00Z')
fails 23514: INSERT INTO resale (seat, sold) VALUES (2, '2026-07-01 18:00Z')
INSERT INTO resale (paid) VALUES ('2026-07-01 06:00Z')
> 1 changed
-- A definition that depends on no zone can be changed in any
CREATE TABLE visit (guest INT, came TIMESTAMP)
CREATE UNIQUE INDEX ON visit (guest) WHERE guest > 0
SET TIME ZONE 'Asia/Tokyo'
ALTER TABLE visit ALTER guest TYPE BIGINT, ALTER came TYPE TIMESTAMPTZ
CREATE TABLE revisit (LIKE visit INCLUDING ALL)
RESET TIME ZONE
