-- Defaults, views, triggers and routines have the time zone of the session that runs them.
CREATE TABLE event (id INT PRIMARY KEY, at TIMESTAMPTZ DEFAULT now(), noted TIMESTAMP DEFAULT now(),
  whole TIMESTAMP(0) DEFAULT CURRENT_TIMESTAMP, local TIMESTAMP DEFAULT LOCALTIMESTAMP, day DATE DEFAULT CURRENT_DATE,
  ends TIMESTAMPTZ DEFAULT now() + INTERVAL '200 days', fixed TIMESTAMPTZ DEFAULT '2026-07-01 12:00+00', since TIMESTAMPTZ DEFAULT '2026-07-01')
INSERT INTO event (id) VALUES (1)
> 1 changed
ALTER TABLE event ADD COLUMN added TIMESTAMP DEFAULT now()
ALTER TABLE event ADD COLUMN later TIMESTAMP, ALTER COLUMN id TYPE BIGINT
ALTER TABLE event ALTER COLUMN later SET DEFAULT now()
INSERT INTO event (id) VALUES (2)
> 1 changed
SELECT noted = at::timestamp AS a, whole = at::timestamp(0) AS b, local = noted AS c, day = at::date AS d, ends::time = at::time AS e,
  added - noted BETWEEN '0' AND '20 minutes' AS f, later = noted AS g, fixed, since FROM event ORDER BY id
> a bool | b bool | c bool | d bool | e bool | f bool | g bool | fixed timestamptz | since timestamptz
> t | t | t | t | t | t | NULL | 2026-07-01 12:00:00+00 | 2026-07-01 00:00:00+00
> t | t | t | t | t | t | t | 2026-07-01 12:00:00+00 | 2026-07-01 00:00:00+00
Berlin> a bool | b bool | c bool | d bool | e bool | f bool | g bool | fixed timestamptz | since timestamptz
Berlin> t | t | t | t | t | t | NULL | 2026-07-01 14:00:00+02 | 2026-07-01 00:00:00+02
Berlin> t | t | t | t | t | t | t | 2026-07-01 14:00:00+02 | 2026-07-01 00:00:00+02
Los Angeles> a bool | b bool | c bool | d bool | e bool | f bool | g bool | fixed timestamptz | since timestamptz
Los Angeles> t | t | t | t | t | t | NULL | 2026-07-01 05:00:00-07 | 2026-07-01 00:00:00-07
Los Angeles> t | t | t | t | t | t | t | 2026-07-01 05:00:00-07 | 2026-07-01 00:00:00-07

-- A change of type converts the values and the default.
CREATE TABLE moved (id INT, a TIMESTAMP DEFAULT now(), b TIMESTAMPTZ DEFAULT now(), c TIMESTAMPTZ, d TIMESTAMP, e TEXT)
INSERT INTO moved VALUES (1, '2026-07-01 12:00', '2026-07-01 12:00+00', '2026-07-01 23:00+00', '2026-07-01 12:00', '2026-07-01 12:00')
> 1 changed
ALTER TABLE moved ALTER a TYPE TIMESTAMPTZ, ALTER b TYPE TIMESTAMP, ALTER c TYPE DATE,
  ALTER d TYPE TIMESTAMPTZ USING d AT TIME ZONE 'UTC', ALTER e TYPE TIMESTAMPTZ USING e::timestamptz
SELECT * FROM moved
> id int4 | a timestamptz | b timestamp | c date | d timestamptz | e timestamptz
> 1 | 2026-07-01 12:00:00+00 | 2026-07-01 12:00:00 | 2026-07-01 | 2026-07-01 12:00:00+00 | 2026-07-01 12:00:00+00
Berlin> id int4 | a timestamptz | b timestamp | c date | d timestamptz | e timestamptz
Berlin> 1 | 2026-07-01 12:00:00+02 | 2026-07-01 14:00:00 | 2026-07-02 | 2026-07-01 14:00:00+02 | 2026-07-01 12:00:00+02
Los Angeles> id int4 | a timestamptz | b timestamp | c date | d timestamptz | e timestamptz
Los Angeles> 1 | 2026-07-01 12:00:00-07 | 2026-07-01 05:00:00 | 2026-07-01 | 2026-07-01 05:00:00-07 | 2026-07-01 12:00:00-07
INSERT INTO moved (id) VALUES (2) RETURNING a = now() AS a, b = localtimestamp AS b
> a bool | b bool
> t | t

CREATE TABLE sale (id INT PRIMARY KEY, sold TIMESTAMPTZ, noted TIMESTAMP, day DATE)
INSERT INTO sale (id, sold) VALUES (1, '2026-01-31 23:30+00'), (2, '2026-03-01 03:00+00')
> 2 changed
CREATE VIEW monthly AS SELECT id, date_trunc('month', sold) AS month, sold::date AS day, sold + INTERVAL '2 months' AS ends,
  sold + INTERVAL '1 hour' AS soon, sold >= '2026-02-01' AS is_late, sold = '2026-02-01 00:30+01' AS is_first FROM sale
CREATE VIEW monthly_days AS SELECT id, month::date AS first, soon::date AS soon FROM monthly
SELECT * FROM monthly ORDER BY id
> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool
> 1 | 2026-01-01 00:00:00+00 | 2026-01-31 | 2026-03-31 23:30:00+00 | 2026-02-01 00:30:00+00 | f | t
> 2 | 2026-03-01 00:00:00+00 | 2026-03-01 | 2026-05-01 03:00:00+00 | 2026-03-01 04:00:00+00 | t | f
Berlin> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool
Berlin> 1 | 2026-02-01 00:00:00+01 | 2026-02-01 | 2026-04-01 00:30:00+02 | 2026-02-01 01:30:00+01 | t | t
Berlin> 2 | 2026-03-01 00:00:00+01 | 2026-03-01 | 2026-05-01 04:00:00+02 | 2026-03-01 05:00:00+01 | t | f
Los Angeles> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool
Los Angeles> 1 | 2026-01-01 00:00:00-08 | 2026-01-31 | 2026-03-31 15:30:00-07 | 2026-01-31 16:30:00-08 | f | t
Los Angeles> 2 | 2026-02-01 00:00:00-08 | 2026-02-28 | 2026-04-28 19:00:00-07 | 2026-02-28 20:00:00-08 | t | f
ALTER TABLE sale RENAME COLUMN sold TO sold_at
ALTER TABLE sale RENAME COLUMN sold_at TO sold
SELECT * FROM monthly JOIN monthly_days USING (id) ORDER BY id
> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool | first date | soon date
> 1 | 2026-01-01 00:00:00+00 | 2026-01-31 | 2026-03-31 23:30:00+00 | 2026-02-01 00:30:00+00 | f | t | 2026-01-01 | 2026-02-01
> 2 | 2026-03-01 00:00:00+00 | 2026-03-01 | 2026-05-01 03:00:00+00 | 2026-03-01 04:00:00+00 | t | f | 2026-03-01 | 2026-03-01
Berlin> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool | first date | soon date
Berlin> 1 | 2026-02-01 00:00:00+01 | 2026-02-01 | 2026-04-01 00:30:00+02 | 2026-02-01 01:30:00+01 | t | t | 2026-02-01 | 2026-02-01
Berlin> 2 | 2026-03-01 00:00:00+01 | 2026-03-01 | 2026-05-01 04:00:00+02 | 2026-03-01 05:00:00+01 | t | f | 2026-03-01 | 2026-03-01
Los Angeles> id int4 | month timestamptz | day date | ends timestamptz | soon timestamptz | is_late bool | is_first bool | first date | soon date
Los Angeles> 1 | 2026-01-01 00:00:00-08 | 2026-01-31 | 2026-03-31 15:30:00-07 | 2026-01-31 16:30:00-08 | f | t | 2026-01-01 | 2026-01-31
Los Angeles> 2 | 2026-02-01 00:00:00-08 | 2026-02-28 | 2026-04-28 19:00:00-07 | 2026-02-28 20:00:00-08 | t | f | 2026-02-01 | 2026-02-28
CREATE TABLE copied AS SELECT id, sold + INTERVAL '1 day' AS next, sold::date AS day FROM sale
SELECT next, next::date AS a, day FROM copied ORDER BY id
> next timestamptz | a date | day date
> 2026-02-01 23:30:00+00 | 2026-02-01 | 2026-01-31
> 2026-03-02 03:00:00+00 | 2026-03-02 | 2026-03-01
Berlin> next timestamptz | a date | day date
Berlin> 2026-02-02 00:30:00+01 | 2026-02-02 | 2026-02-01
Berlin> 2026-03-02 04:00:00+01 | 2026-03-02 | 2026-03-01
Los Angeles> next timestamptz | a date | day date
Los Angeles> 2026-02-01 15:30:00-08 | 2026-02-01 | 2026-01-31
Los Angeles> 2026-03-01 19:00:00-08 | 2026-03-01 | 2026-02-28

CREATE FUNCTION day_of(at TIMESTAMPTZ) RETURNS DATE LANGUAGE sql AS $$ SELECT at::date $$
SELECT day_of(sold) AS a, day_of('2026-02-01 00:30') AS b, day_of(TIMESTAMP '2026-02-01 00:30') AS c FROM sale ORDER BY id
> a date | b date | c date
> 2026-01-31 | 2026-02-01 | 2026-02-01
> 2026-03-01 | 2026-02-01 | 2026-02-01
Berlin> a date | b date | c date
Berlin> 2026-02-01 | 2026-02-01 | 2026-02-01
Berlin> 2026-03-01 | 2026-02-01 | 2026-02-01
Los Angeles> a date | b date | c date
Los Angeles> 2026-01-31 | 2026-02-01 | 2026-02-01
Los Angeles> 2026-02-28 | 2026-02-01 | 2026-02-01
CREATE TABLE log (id INT, at TIMESTAMPTZ, noted TIMESTAMP, memo TEXT)
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.noted := NEW.sold; NEW.day := NEW.sold; RETURN NEW; END $$
CREATE TRIGGER stamp BEFORE INSERT OR UPDATE ON sale FOR EACH ROW EXECUTE FUNCTION stamp()
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO log VALUES (NEW.id, NEW.sold, NEW.sold, 'sold ' || NEW.sold); RETURN NULL; END $$
CREATE TRIGGER audit AFTER INSERT OR UPDATE ON sale FOR EACH ROW EXECUTE FUNCTION audit()
INSERT INTO sale (id, sold) VALUES (3, '2026-07-01 23:30'), (4, '2026-07-01 23:30+00')
> 2 changed
INSERT INTO sale (id, sold) VALUES (5, ?)
? Timestamp 2026-07-01T23:30:00Z
> 1 changed
UPDATE sale SET sold = sold + INTERVAL '2 months' WHERE id = 1
> 1 changed
UPDATE sale SET sold = ? WHERE id = 2
? timestamp 2026-07-01T23:30
> 1 changed
SELECT * FROM sale ORDER BY id
> id int4 | sold timestamptz | noted timestamp | day date
> 1 | 2026-03-31 23:30:00+00 | 2026-03-31 23:30:00 | 2026-03-31
> 2 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | 2026-07-01
> 3 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | 2026-07-01
> 4 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | 2026-07-01
> 5 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | 2026-07-01
Berlin> id int4 | sold timestamptz | noted timestamp | day date
Berlin> 1 | 2026-04-01 00:30:00+02 | 2026-04-01 00:30:00 | 2026-04-01
Berlin> 2 | 2026-07-01 23:30:00+02 | 2026-07-01 23:30:00 | 2026-07-01
Berlin> 3 | 2026-07-01 23:30:00+02 | 2026-07-01 23:30:00 | 2026-07-01
Berlin> 4 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | 2026-07-02
Berlin> 5 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | 2026-07-02
Los Angeles> id int4 | sold timestamptz | noted timestamp | day date
Los Angeles> 1 | 2026-03-31 15:30:00-07 | 2026-03-31 15:30:00 | 2026-03-31
Los Angeles> 2 | 2026-07-01 23:30:00-07 | 2026-07-01 23:30:00 | 2026-07-01
Los Angeles> 3 | 2026-07-01 23:30:00-07 | 2026-07-01 23:30:00 | 2026-07-01
Los Angeles> 4 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | 2026-07-01
Los Angeles> 5 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | 2026-07-01
CREATE FUNCTION note(given TIMESTAMPTZ, local TIMESTAMP) RETURNS TIMESTAMP LANGUAGE plpgsql AS $$
  DECLARE found_at TIMESTAMPTZ; wall TIMESTAMP := given; start TIMESTAMPTZ := '2026-07-01'; r RECORD;
  BEGIN
    SELECT sold INTO found_at FROM sale WHERE sold = given ORDER BY id LIMIT 1;
    INSERT INTO log VALUES (10, found_at, wall, given), (11, local, start, given::date);
    FOR r IN SELECT id, sold, sold + INTERVAL '1 hour' AS soon FROM sale WHERE sold = local ORDER BY id LOOP
      INSERT INTO log VALUES (20 + r.id, r.soon, r.sold, NULL);
    END LOOP;
    RETURN given;
  END $$
SELECT note(?, ?) AS wall
? timestamptz 2026-07-01T23:30Z
? timestamp 2026-07-01T23:30
> wall timestamp
> 2026-07-01 23:30:00
Berlin> wall timestamp
Berlin> 2026-07-02 01:30:00
Los Angeles> wall timestamp
Los Angeles> 2026-07-01 16:30:00
DO $$ DECLARE at TIMESTAMPTZ := TIMESTAMPTZ '2026-07-01 23:30+00'; BEGIN
  CREATE TABLE made (id INT); INSERT INTO log VALUES (30, at, at, NULL); END $$
SELECT * FROM log ORDER BY id
> id int4 | at timestamptz | noted timestamp | memo text
> 1 | 2026-03-31 23:30:00+00 | 2026-03-31 23:30:00 | sold 2026-03-31 23:30:00+00
> 2 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+00
> 3 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+00
> 4 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+00
> 5 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+00
> 10 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | 2026-07-01 23:30:00+00
> 11 | 2026-07-01 23:30:00+00 | 2026-07-01 00:00:00 | 2026-07-01
> 22 | 2026-07-02 00:30:00+00 | 2026-07-01 23:30:00 | NULL
> 23 | 2026-07-02 00:30:00+00 | 2026-07-01 23:30:00 | NULL
> 24 | 2026-07-02 00:30:00+00 | 2026-07-01 23:30:00 | NULL
> 25 | 2026-07-02 00:30:00+00 | 2026-07-01 23:30:00 | NULL
> 30 | 2026-07-01 23:30:00+00 | 2026-07-01 23:30:00 | NULL
Berlin> id int4 | at timestamptz | noted timestamp | memo text
Berlin> 1 | 2026-04-01 00:30:00+02 | 2026-04-01 00:30:00 | sold 2026-04-01 00:30:00+02
Berlin> 2 | 2026-07-01 23:30:00+02 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+02
Berlin> 3 | 2026-07-01 23:30:00+02 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00+02
Berlin> 4 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | sold 2026-07-02 01:30:00+02
Berlin> 5 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | sold 2026-07-02 01:30:00+02
Berlin> 10 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | 2026-07-02 01:30:00+02
Berlin> 11 | 2026-07-01 23:30:00+02 | 2026-07-01 00:00:00 | 2026-07-02
Berlin> 22 | 2026-07-02 00:30:00+02 | 2026-07-01 23:30:00 | NULL
Berlin> 23 | 2026-07-02 00:30:00+02 | 2026-07-01 23:30:00 | NULL
Berlin> 30 | 2026-07-02 01:30:00+02 | 2026-07-02 01:30:00 | NULL
Los Angeles> id int4 | at timestamptz | noted timestamp | memo text
Los Angeles> 1 | 2026-03-31 15:30:00-07 | 2026-03-31 15:30:00 | sold 2026-03-31 15:30:00-07
Los Angeles> 2 | 2026-07-01 23:30:00-07 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00-07
Los Angeles> 3 | 2026-07-01 23:30:00-07 | 2026-07-01 23:30:00 | sold 2026-07-01 23:30:00-07
Los Angeles> 4 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | sold 2026-07-01 16:30:00-07
Los Angeles> 5 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | sold 2026-07-01 16:30:00-07
Los Angeles> 10 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | 2026-07-01 16:30:00-07
Los Angeles> 11 | 2026-07-01 23:30:00-07 | 2026-07-01 00:00:00 | 2026-07-01
Los Angeles> 22 | 2026-07-02 00:30:00-07 | 2026-07-01 23:30:00 | NULL
Los Angeles> 23 | 2026-07-02 00:30:00-07 | 2026-07-01 23:30:00 | NULL
Los Angeles> 30 | 2026-07-01 16:30:00-07 | 2026-07-01 16:30:00 | NULL

-- Indexes and generated columns cannot depend on the zone.
fails 42P17: CREATE INDEX by_day ON sale ((sold::date))
fails 42P17: CREATE INDEX by_month ON sale (date_trunc('month', sold))
fails 42P17: CREATE TABLE derived (at TIMESTAMPTZ, day DATE GENERATED ALWAYS AS (at::date) STORED)
refused 42P17: CREATE INDEX by_function ON sale (lockstep_local(sold))
refused 42P17: CREATE TABLE checked (at TIMESTAMPTZ CHECK (lockstep_local(at) IS NOT NULL))
CREATE INDEX by_utc_day ON sale (((sold AT TIME ZONE 'UTC')::date))
CREATE INDEX by_noted_day ON sale ((noted::date)) WHERE sold >= '2026-07-01 23:00+00'
SELECT id FROM sale WHERE sold::date = '2026-07-02' ORDER BY id
> id int4
Berlin> id int4
Berlin> 4
Berlin> 5
SELECT id FROM sale WHERE (sold AT TIME ZONE 'UTC')::date = '2026-07-02' ORDER BY id
> id int4
Los Angeles> id int4
Los Angeles> 2
Los Angeles> 3
CREATE TABLE checked (at TIMESTAMPTZ CHECK (at >= '2026-01-01' AND at::date < '2027-01-01'), until TIMESTAMPTZ CHECK (until < at + INTERVAL '1 day'))
INSERT INTO checked VALUES ('2026-07-01', '2026-07-01 12:00')
> 1 changed
fails 23514: INSERT INTO checked VALUES ('2025-07-01', NULL)
