CREATE TABLE t (id INT PRIMARY KEY, b BYTEA UNIQUE DEFAULT '\x00'::bytea)
INSERT INTO t VALUES (1, '\xDEad00ef'), (2, 'é\\\001'), (3, ''), (4, NULL), (5, '007'), (6, DEFAULT)
SELECT b, length(b), octet_length(b), b::text, b || '\xff00' || b, md5(b), sha256(b) FROM t ORDER BY 1
SELECT substring(b FROM 2 FOR 2), substr(b, 3), position('\x00' IN b), coalesce(b, 'x') FROM t ORDER BY id
SELECT encode(b, 'hex'), encode(b, 'escape'), decode(encode(b, 'base64'), 'base64') = b FROM t ORDER BY id
SELECT id, get_byte(b, 0) FROM t WHERE b IN ('007', '\xdead00ef') ORDER BY id
SELECT encode(repeat('a', 56)::bytea, 'base64'), encode(repeat('a', 114)::bytea, 'base64')
SELECT convert_to('é', 'LATIN1'), convert_from(convert_to('é', 'UTF8'), 'utf-8')
fails 22021: SELECT convert_from(b, 'UTF8') FROM t
fails 22023: SELECT '\xabc'::bytea
fails 22023: SELECT decode('a', 'base64')
fails 22P02: SELECT 'a\b'::bytea
fails 42804: UPDATE t SET b = id
refused 0AL01: SELECT b LIKE 'a%' FROM t
-- Unknown types keep their texts.
warns: CREATE TABLE u (x XML, a INET)
INSERT INTO u VALUES ('007', '10.0.0.1'::inet)
SELECT x::text, a FROM u WHERE a = '10.0.0.1'
