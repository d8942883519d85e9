-- The objects that 0.4.0 has added.
CREATE TABLE lesson (
  id BIGSERIAL PRIMARY KEY,
  span INTERVAL UNIQUE,
  pause INTERVAL DEFAULT '15 minutes' CHECK (pause < INTERVAL '1 day'),
  begins TIMESTAMPTZ DEFAULT now(),
  "Room Name" TEXT,
  Teacher TEXT
);
CREATE INDEX by_pause ON lesson (pause);
CREATE INDEX by_day ON lesson (((begins AT TIME ZONE 'UTC')::date));
CREATE VIEW timetable AS SELECT id, begins::date AS local_day, span + pause AS slot, Teacher AS tutor FROM lesson;
INSERT INTO lesson (span, pause, begins, "Room Name", Teacher) VALUES
  ('1 day', '1 hour', '2026-07-01 12:00:00+00', 'A', 'Ann');

CREATE FUNCTION twice(t TEXT) RETURNS TEXT LANGUAGE sql AS 'SELECT t || t';
COMMENT ON FUNCTION twice(TEXT) IS 'Repeats';
COMMENT ON TRIGGER noting ON account IS 'Writes the journal';
