-- A check computes in the zone of the session that has created it
SET TIME ZONE 'Asia/Tokyo'
CREATE TABLE remark (id INT, written TIMESTAMP DEFAULT now() CHECK (written <= now()), born DATE CHECK (born <= current_date), due TIMESTAMPTZ CHECK (due >= '2026-01-01' AND extract(hour FROM due) < 12))
INSERT INTO remark (id, born) VALUES (1, current_date)
> 1 changed
fails 23514: INSERT INTO remark (written) VALUES (localtimestamp + INTERVAL '1 minute')
fails 23514: INSERT INTO remark (born) VALUES (current_date + 1)
INSERT INTO remark (id, due) VALUES (2, '2026-01-01 00:30')
> 1 changed
fails 23514: INSERT INTO remark (due) VALUES ('2026-01-01 12:00')
fails 23514: INSERT INTO remark (due) VALUES ('2025-12-31 11:00')
-- It outlasts changes of its table
ALTER TABLE remark ADD PRIMARY KEY (id), ADD ends TIMESTAMPTZ, ADD CHECK (ends::date = due::date AND ends < due + INTERVAL '1 day' AND date_trunc('day', ends) <= due AND to_char(ends, 'HH24') <> '23')
ALTER TABLE remark RENAME due TO starts
ALTER TABLE remark ALTER id TYPE BIGINT, ALTER starts TYPE TIMESTAMPTZ(3)
INSERT INTO remark (id, starts, ends) VALUES (3, '2026-01-01 00:00', '2026-01-01 22:00')
> 1 changed
fails 23514: INSERT INTO remark (id, starts) VALUES (4, '2025-12-31 11:00')
fails 23514: INSERT INTO remark (id, starts, ends) VALUES (4, '2026-01-01 11:00', '2026-01-02 00:00')
CREATE DOMAIN past AS TIMESTAMP CHECK (VALUE <= now())
CREATE TABLE log (at past, span TSTZRANGE CHECK (span <@ '[2026-01-01,)'))
INSERT INTO log VALUES (localtimestamp, '[2026-01-01,2026-01-02)')
> 1 changed
SELECT (localtimestamp::past IS NOT NULL) AS fits
> fits bool
> t
-- The literal of a partial index is read once
SET TIME ZONE 'Europe/Berlin'
CREATE TABLE ticket (seat INT, at TIMESTAMPTZ)
CREATE UNIQUE INDEX ON ticket (seat) WHERE at >= '2026-01-01'
INSERT INTO ticket VALUES (1, '2026-01-01 00:30'), (1, '2025-12-31 23:30')
> 2 changed
fails 23505: INSERT INTO ticket VALUES (1, '2026-01-01 00:30')
INSERT INTO ticket VALUES (1, '2026-01-01 00:30') ON CONFLICT (seat) WHERE at >= '2026-01-01' DO NOTHING
> 0 changed
SET TIME ZONE 'UTC'
fails 23505: INSERT INTO ticket VALUES (1, '2025-12-31 23:00')
SELECT count(*) FROM ticket WHERE seat = 1 AND at >= '2026-01-01'
> count int8
> 0
RESET TIME ZONE
