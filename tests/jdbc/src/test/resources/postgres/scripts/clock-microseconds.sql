CREATE TABLE visit (id INT, at TIMESTAMPTZ DEFAULT now(), local TIMESTAMP DEFAULT now(), short TIMESTAMP(3) DEFAULT now(), due TIMESTAMPTZ(3) DEFAULT now() + INTERVAL '1 day', clock TIME(3) DEFAULT localtime, said TEXT DEFAULT now())
INSERT INTO visit (id) VALUES (1) RETURNING at = now() AS same, local = localtimestamp AS same_local, abs(extract(epoch FROM short - local)) < 0.001 AS near
> same bool | same_local bool | near bool
> t | t | t
INSERT INTO visit (id, short, due) VALUES (2, now(), current_timestamp(3))
> 1 changed
INSERT INTO visit (id) VALUES (3)
> 1 changed
INSERT INTO visit (id) VALUES (4)
> 1 changed
-- All four stamps are whole milliseconds once in 10^11 runs.
SELECT bool_or(extract(microseconds FROM at)::bigint % 1000 <> 0) AS fine, bool_or(extract(microseconds FROM short)::bigint % 1000 <> 0) AS short FROM visit
> fine bool | short bool
> t | f
CREATE VIEW present AS SELECT now() AS at
INSERT INTO visit (id, at, short) SELECT 5, at, at FROM present RETURNING at = now() AS same
> same bool
> t
ALTER TABLE visit ALTER local TYPE TIMESTAMP(0), ALTER at TYPE TIMESTAMPTZ(3)
INSERT INTO visit (id) VALUES (6)
> 1 changed
