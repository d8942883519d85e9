CREATE TABLE t (id INT PRIMARY KEY, b BYTEA UNIQUE DEFAULT '\x00'::bytea)
INSERT INTO t VALUES (1, '\xDEad00ef'), (2, 'é\\\001'), (3, ''), (4, NULL), (5, '007'), (6, DEFAULT)
> 6 changed
SELECT b, length(b), octet_length(b), b::text, b || '\xff00' || b, md5(b), sha256(b) FROM t ORDER BY 1
> b bytea | length int4 | octet_length int4 | b text | ?column? bytea | md5 text | sha256 bytea
> \\x | 0 | 0 | \\x | \\xff00 | d41d8cd98f00b204e9800998ecf8427e | \\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
> \\x00 | 1 | 1 | \\x00 | \\x00ff0000 | 93b885adfe0da089cdf634904fd59f71 | \\x6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d
> \\x303037 | 3 | 3 | \\x303037 | \\x303037ff00303037 | 9e94b15ed312fa42232fd87a55db0d39 | \\x629f4cf9337b0d0c76f305d860f98894cfa8c279516b425747514ca8710deb97
> \\xc3a95c01 | 4 | 4 | \\xc3a95c01 | \\xc3a95c01ff00c3a95c01 | 660f3175f48ee53a8bf99fb7dfca2b4e | \\xa18caeea2ea090fa407d54b04c0847da899a23a1eb5a5818cbe53f0b75d73445
> \\xdead00ef | 4 | 4 | \\xdead00ef | \\xdead00efff00dead00ef | 29b564299e2a832445f79eca6808cacf | \\xbd458c9347eea067cf90beaa9c32328107168c0fa5da59adce4054cfa9440af8
> NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT substring(b FROM 2 FOR 2), substr(b, 3), position('\x00' IN b), coalesce(b, 'x') FROM t ORDER BY id
> substring bytea | substr bytea | position int4 | coalesce bytea
> \\xad00 | \\x00ef | 3 | \\xdead00ef
> \\xa95c | \\x5c01 | 0 | \\xc3a95c01
> \\x | \\x | 0 | \\x
> NULL | NULL | NULL | \\x78
> \\x3037 | \\x37 | 0 | \\x303037
> \\x | \\x | 1 | \\x00
SELECT encode(b, 'hex'), encode(b, 'escape'), decode(encode(b, 'base64'), 'base64') = b FROM t ORDER BY id
> encode text | encode text | ?column? bool
> dead00ef | \\336\\255\\000\\357 | t
> c3a95c01 | \\303\\251\\\\ | t
> '' | '' | t
> NULL | NULL | NULL
> 303037 | 007 | t
> 00 | \\000 | t
SELECT id, get_byte(b, 0) FROM t WHERE b IN ('007', '\xdead00ef') ORDER BY id
> id int4 | get_byte int4
> 1 | 222
> 5 | 48
SELECT encode(repeat('a', 56)::bytea, 'base64'), encode(repeat('a', 114)::bytea, 'base64')
> encode text | encode text
> YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWE= | YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh\nYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh\n
SELECT convert_to('é', 'LATIN1'), convert_from(convert_to('é', 'UTF8'), 'utf-8')
> convert_to bytea | convert_from text
> \\xe9 | é
fails 22021: SELECT convert_from(b, 'UTF8') FROM t
fails 22023: SELECT '\xabc'::bytea
fails 22023: SELECT decode('a', 'base64')
fails 22P02: SELECT 'a\b'::bytea
fails 42804: UPDATE t SET b = id
refused 0AL01: SELECT b LIKE 'a%' FROM t
-- Unknown types keep their texts.
warns: CREATE TABLE u (x XML, a INET)
INSERT INTO u VALUES ('007', '10.0.0.1'::inet)
> 1 changed
SELECT x::text, a FROM u WHERE a = '10.0.0.1'
> x text | a inet
> 007 | 10.0.0.1

-- What functions for UUIDs of version 7 are made of.
SELECT int2send(258::int2)::text, int2send((-2)::int2)::text, int4send(-1)::text, int8send(258)::text, int8send(NULL)::text
> int2send text | int2send text | int4send text | int8send text | int8send text
> \\x0102 | \\xfffe | \\xffffffff | \\x0000000000000102 | NULL
SELECT set_byte('\x0102'::bytea, 1, 511)::text, set_bit('\x00ff'::bytea, 9, 0)::text, set_bit('\x00ff'::bytea, 7, 1)::text, set_byte('\x01'::bytea, 0, NULL)::text
> set_byte text | set_bit text | set_bit text | set_byte text
> \\x01ff | \\x00fd | \\x80ff | NULL
fails 2202E: SELECT set_byte('\x01'::bytea, 1, 0)
fails 2202E: SELECT set_bit('\x01'::bytea, -1, 0)
CREATE FUNCTION seventh() RETURNS uuid LANGUAGE sql AS $$ SELECT encode(set_bit(set_bit(overlay(uuid_send(gen_random_uuid())
  PLACING substring(int8send(floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint) FROM 3) FROM 1 FOR 6), 52, 1), 53, 1), 'hex')::uuid $$
CREATE TABLE seven (id uuid PRIMARY KEY DEFAULT seventh(), n int)
INSERT INTO seven (n) SELECT generate_series(1, 20)
> 20 changed
SELECT count(*), min(substr(id::text, 15, 1)), max(substr(id::text, 15, 1)) FROM seven
> count int8 | min text | max text
> 20 | 7 | 7
