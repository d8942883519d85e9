-- As a text and in JSON, an array of instants is in the session's time zone.
CREATE TABLE sale (id int PRIMARY KEY, sold timestamptz, visits timestamptz[])
INSERT INTO sale VALUES (1, '2026-01-31 23:30:00+00', '{"2026-07-01 10:00:00.25+00",NULL}'),
  (2, NULL, '{}'), (3, '2026-10-25 01:30:00+00', NULL)
> 3 changed

quiet: SELECT ARRAY[sold]::text AS a, visits::text AS b FROM sale ORDER BY id
> a text | b text
> {"2026-01-31 23:30:00+00"} | {"2026-07-01 10:00:00.25+00",NULL}
> {NULL} | {}
> {"2026-10-25 01:30:00+00"} | NULL
Berlin> a text | b text
Berlin> {"2026-02-01 00:30:00+01"} | {"2026-07-01 12:00:00.25+02",NULL}
Berlin> {NULL} | {}
Berlin> {"2026-10-25 02:30:00+01"} | NULL
Los Angeles> a text | b text
Los Angeles> {"2026-01-31 15:30:00-08"} | {"2026-07-01 03:00:00.25-07",NULL}
Los Angeles> {NULL} | {}
Los Angeles> {"2026-10-24 18:30:00-07"} | NULL
quiet: SELECT to_json(ARRAY[sold]) AS a, to_jsonb(visits) AS b FROM sale ORDER BY id
> a json | b jsonb
> ["2026-01-31T23:30:00+00:00"] | ["2026-07-01T10:00:00.25+00:00", null]
> [null] | []
> ["2026-10-25T01:30:00+00:00"] | NULL
Berlin> a json | b jsonb
Berlin> ["2026-02-01T00:30:00+01:00"] | ["2026-07-01T12:00:00.25+02:00", null]
Berlin> [null] | []
Berlin> ["2026-10-25T02:30:00+01:00"] | NULL
Los Angeles> a json | b jsonb
Los Angeles> ["2026-01-31T15:30:00-08:00"] | ["2026-07-01T03:00:00.25-07:00", null]
Los Angeles> [null] | []
Los Angeles> ["2026-10-24T18:30:00-07:00"] | NULL
quiet: SELECT array_to_string(visits, ';', '-') AS a, concat('at ', visits) AS b FROM sale ORDER BY id
> a text | b text
> 2026-07-01 10:00:00.25+00;- | at {"2026-07-01 10:00:00.25+00",NULL}
> '' | at {}
> NULL | 'at '
Berlin> a text | b text
Berlin> 2026-07-01 12:00:00.25+02;- | at {"2026-07-01 12:00:00.25+02",NULL}
Berlin> '' | at {}
Berlin> NULL | 'at '
Los Angeles> a text | b text
Los Angeles> 2026-07-01 03:00:00.25-07;- | at {"2026-07-01 03:00:00.25-07",NULL}
Los Angeles> '' | at {}
Los Angeles> NULL | 'at '
SELECT visits::text[] AS a, (visits::varchar[])[1]::text AS b FROM sale ORDER BY id
> a _text | b text
> {"2026-07-01 10:00:00.25+00",NULL} | 2026-07-01 10:00:00.25+00
> {} | NULL
> NULL | NULL
Berlin> a _text | b text
Berlin> {"2026-07-01 12:00:00.25+02",NULL} | 2026-07-01 12:00:00.25+02
Berlin> {} | NULL
Berlin> NULL | NULL
Los Angeles> a _text | b text
Los Angeles> {"2026-07-01 03:00:00.25-07",NULL} | 2026-07-01 03:00:00.25-07
Los Angeles> {} | NULL
Los Angeles> NULL | NULL
SELECT to_jsonb(sale) AS whole FROM sale ORDER BY id
> whole jsonb
> {"id": 1, "sold": "2026-01-31T23:30:00+00:00", "visits": ["2026-07-01T10:00:00.25+00:00", null]}
> {"id": 2, "sold": null, "visits": []}
> {"id": 3, "sold": "2026-10-25T01:30:00+00:00", "visits": null}
Berlin> whole jsonb
Berlin> {"id": 1, "sold": "2026-02-01T00:30:00+01:00", "visits": ["2026-07-01T12:00:00.25+02:00", null]}
Berlin> {"id": 2, "sold": null, "visits": []}
Berlin> {"id": 3, "sold": "2026-10-25T02:30:00+01:00", "visits": null}
Los Angeles> whole jsonb
Los Angeles> {"id": 1, "sold": "2026-01-31T15:30:00-08:00", "visits": ["2026-07-01T03:00:00.25-07:00", null]}
Los Angeles> {"id": 2, "sold": null, "visits": []}
Los Angeles> {"id": 3, "sold": "2026-10-24T18:30:00-07:00", "visits": null}
SELECT jsonb_build_object('sold', array_agg(sold ORDER BY id)) AS doc FROM sale
> doc jsonb
> {"sold": ["2026-01-31T23:30:00+00:00", null, "2026-10-25T01:30:00+00:00"]}
Berlin> doc jsonb
Berlin> {"sold": ["2026-02-01T00:30:00+01:00", null, "2026-10-25T02:30:00+01:00"]}
Los Angeles> doc jsonb
Los Angeles> {"sold": ["2026-01-31T15:30:00-08:00", null, "2026-10-24T18:30:00-07:00"]}
SELECT visits::text::timestamptz[] = visits AS a, visits::text[]::timestamptz[] = visits AS b
  FROM sale ORDER BY id
> a bool | b bool
> t | t
> t | t
> NULL | NULL

CREATE VIEW shown AS SELECT id, visits::text AS a, to_jsonb(visits) AS b, visits::text[] AS c FROM sale
SELECT * FROM shown ORDER BY id
> id int4 | a text | b jsonb | c _text
> 1 | {"2026-07-01 10:00:00.25+00",NULL} | ["2026-07-01T10:00:00.25+00:00", null] | {"2026-07-01 10:00:00.25+00",NULL}
> 2 | {} | [] | {}
> 3 | NULL | NULL | NULL
Berlin> id int4 | a text | b jsonb | c _text
Berlin> 1 | {"2026-07-01 12:00:00.25+02",NULL} | ["2026-07-01T12:00:00.25+02:00", null] | {"2026-07-01 12:00:00.25+02",NULL}
Berlin> 2 | {} | [] | {}
Berlin> 3 | NULL | NULL | NULL
Los Angeles> id int4 | a text | b jsonb | c _text
Los Angeles> 1 | {"2026-07-01 03:00:00.25-07",NULL} | ["2026-07-01T03:00:00.25-07:00", null] | {"2026-07-01 03:00:00.25-07",NULL}
Los Angeles> 2 | {} | [] | {}
Los Angeles> 3 | NULL | NULL | NULL
CREATE TABLE note (id int PRIMARY KEY, body text, parts text[])
INSERT INTO note SELECT id, visits::text, visits::text[] FROM sale
> 3 changed
SELECT * FROM note ORDER BY id
> id int4 | body text | parts _text
> 1 | {"2026-07-01 10:00:00.25+00",NULL} | {"2026-07-01 10:00:00.25+00",NULL}
> 2 | {} | {}
> 3 | NULL | NULL
Berlin> id int4 | body text | parts _text
Berlin> 1 | {"2026-07-01 12:00:00.25+02",NULL} | {"2026-07-01 12:00:00.25+02",NULL}
Berlin> 2 | {} | {}
Berlin> 3 | NULL | NULL
Los Angeles> id int4 | body text | parts _text
Los Angeles> 1 | {"2026-07-01 03:00:00.25-07",NULL} | {"2026-07-01 03:00:00.25-07",NULL}
Los Angeles> 2 | {} | {}
Los Angeles> 3 | NULL | NULL
CREATE FUNCTION listed(moments timestamptz[]) RETURNS text LANGUAGE plpgsql AS $$
  BEGIN RETURN moments::text || array_to_string(moments, ';'); END $$
SELECT listed(visits) FROM sale ORDER BY id
> listed text
> {"2026-07-01 10:00:00.25+00",NULL}2026-07-01 10:00:00.25+00
> {}
> NULL
Berlin> listed text
Berlin> {"2026-07-01 12:00:00.25+02",NULL}2026-07-01 12:00:00.25+02
Berlin> {}
Berlin> NULL
Los Angeles> listed text
Los Angeles> {"2026-07-01 03:00:00.25-07",NULL}2026-07-01 03:00:00.25-07
Los Angeles> {}
Los Angeles> NULL
SELECT listed(ARRAY[timestamptz '2026-01-31 23:30:00+00'])
> listed text
> {"2026-01-31 23:30:00+00"}2026-01-31 23:30:00+00
Berlin> listed text
Berlin> {"2026-02-01 00:30:00+01"}2026-02-01 00:30:00+01
Los Angeles> listed text
Los Angeles> {"2026-01-31 15:30:00-08"}2026-01-31 15:30:00-08
CREATE FUNCTION copied(moments timestamptz[]) RETURNS int LANGUAGE plpgsql AS $$
  BEGIN
    EXECUTE format('INSERT INTO sale (id, visits) VALUES (4, %L)', moments);
    EXECUTE 'INSERT INTO sale (id, visits) VALUES (5, $1)' USING moments;
    RETURN 2;
  END $$
SELECT copied(ARRAY[timestamptz '2026-01-31 23:30:00+00'])
> copied int4
> 2
SELECT visits::text FROM sale WHERE id > 3 ORDER BY id
> visits text
> {"2026-01-31 23:30:00+00"}
> {"2026-01-31 23:30:00+00"}
Berlin> visits text
Berlin> {"2026-02-01 00:30:00+01"}
Berlin> {"2026-02-01 00:30:00+01"}
Los Angeles> visits text
Los Angeles> {"2026-01-31 15:30:00-08"}
Los Angeles> {"2026-01-31 15:30:00-08"}
