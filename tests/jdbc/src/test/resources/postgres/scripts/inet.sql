-- Input and output
SELECT '192.0.2.7'::inet, '192.0.2.7/32'::inet, '192.0.2.7/24'::inet, '010.001.0.1'::inet, '10.1/16'::inet, '10/8'::inet, '1.2.3.4.'::inet, inet '0.0.0.0/0'
> inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet
> 192.0.2.7 | 192.0.2.7 | 192.0.2.7/24 | 10.1.0.1 | 10.1.0.0/16 | 10.0.0.0/8 | 1.2.3.4 | 0.0.0.0/0
SELECT '2001:DB8:0:0:0:0:0:1'::inet, '0:0:0:0:0:0:0:1'::inet, '::'::inet, '::2'::inet, '1::'::inet, '1:0:0:2:0:0:0:3'::inet, '1:0:0:2:0:0:3:4'::inet, '1:0:2:3:4:5:6:7'::inet, '1:2:3:4:5:6:7::'::inet
> inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet
> 2001:db8::1 | ::1 | :: | ::2 | 1:: | 1:0:0:2::3 | 1::2:0:0:3:4 | 1:0:2:3:4:5:6:7 | 1:2:3:4:5:6:7:0
SELECT '::ffff:c000:207'::inet, '::1.2.3.4'::inet, '64:ff9b::192.0.2.7/96'::inet, '::ffff:0:0/96'::inet, '::1:0:0'::inet, 'FE80::0001/128'::inet, '::0.0.1.2'::inet
> inet inet | inet inet | inet inet | inet inet | inet inet | inet inet | inet inet
> ::ffff:192.0.2.7 | ::1.2.3.4 | 64:ff9b::c000:207/96 | ::ffff:0.0.0.0/96 | ::1:0:0 | fe80::1 | ::102
SELECT '10'::cidr, '10.1'::cidr, '128'::cidr, '192.168'::cidr, '192.168.1.7'::cidr, '224'::cidr, '240'::cidr, '10/16'::cidr, '0x0a1'::cidr, '2001:db8::/32'::cidr, '::1'::cidr
> cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr | cidr cidr
> 10.0.0.0/8 | 10.1.0.0/16 | 128.0.0.0/16 | 192.168.0.0/24 | 192.168.1.7/32 | 224.0.0.0/4 | 240.0.0.0/32 | 10.0.0.0/16 | 10.16.0.0/16 | 2001:db8::/32 | ::1/128
fails 22P02: SELECT ''::inet
fails 22P02: SELECT 'localhost'::inet
fails 22P02: SELECT '10.1'::inet
fails 22P02: SELECT '10/16'::inet
fails 22P02: SELECT '1.2.3.256'::inet
fails 22P02: SELECT '1.2.3.4/33'::inet
fails 22P02: SELECT '1.2.3.4.5'::inet
fails 22P02: SELECT ' 1.2.3.4'::inet
fails 22P02: SELECT '1::2::3'::inet
fails 22P02: SELECT '1:2:3:4:5:6:7'::inet
fails 22P02: SELECT '1:2:3:4::5:6:7:8'::inet
fails 22P02: SELECT ':1::2'::inet
fails 22P02: SELECT '12345::'::inet
fails 22P02: SELECT '::1/129'::inet
fails 22P02: SELECT 'fe80::1%eth0'::inet
fails 22P02: SELECT '1.2.3.4::'::inet
fails 22P02: SELECT '10.0.0.1/8'::cidr
fails 22P02: SELECT '2001:db8::1/32'::cidr

-- Casts and texts
SELECT a::text, a::varchar(30), 'at ' || a, concat(a, '!'), format('%s', a), text(a), to_json(a), a::cidr, json_build_object('a', a) ->> 'a'
  FROM (VALUES ('192.0.2.7'::inet), ('192.0.2.7/24'), ('::1')) AS v (a)
> a text | a varchar | ?column? text | concat text | format text | text text | to_json json | a cidr | ?column? text
> 192.0.2.7/32 | 192.0.2.7/32 | at 192.0.2.7/32 | 192.0.2.7! | 192.0.2.7 | 192.0.2.7/32 | "192.0.2.7" | 192.0.2.7/32 | 192.0.2.7
> 192.0.2.7/24 | 192.0.2.7/24 | at 192.0.2.7/24 | 192.0.2.7/24! | 192.0.2.7/24 | 192.0.2.7/24 | "192.0.2.7/24" | 192.0.2.0/24 | 192.0.2.7/24
> ::1/128 | ::1/128 | at ::1/128 | ::1! | ::1 | ::1/128 | "::1" | ::1/128 | ::1
SELECT n::inet, n::text, concat(n), abbrev(n), abbrev(n::inet) FROM (VALUES ('192.0.2.7'::cidr), ('10.1.0.0/16'), ('10.128.0.0/9'), ('0.0.0.0/0')) AS v (n)
> n inet | n text | concat text | abbrev text | abbrev text
> 192.0.2.7 | 192.0.2.7/32 | 192.0.2.7/32 | 192.0.2.7/32 | 192.0.2.7
> 10.1.0.0/16 | 10.1.0.0/16 | 10.1.0.0/16 | 10.1/16 | 10.1.0.0/16
> 10.128.0.0/9 | 10.128.0.0/9 | 10.128.0.0/9 | 10.128/9 | 10.128.0.0/9
> 0.0.0.0/0 | 0.0.0.0/0 | 0.0.0.0/0 | 0/0 | 0.0.0.0/0
refused 0AL01: SELECT abbrev('2001:db8::/32'::cidr)
refused 42804: SELECT '1.2.3.4'::inet::bigint
refused 42804: SELECT 7::inet

-- Columns, keys and order
CREATE TABLE host (id INTEGER PRIMARY KEY, ip INET UNIQUE, net CIDR, seen INET DEFAULT '::0001')
CREATE INDEX host_net ON host (net DESC)
INSERT INTO host (id, ip, net) VALUES (1, '10.0.0.10', '10.0.0.0/8'), (2, '10.0.0.9', '10.0.0.0/24'), (3, '9.255.0.1', '9.255.0.1'),
  (4, '10.0.0.200/8', '10.0.0.0/8'), (5, '10.0.0.3/24', '192.168.0.0/16'), (6, '2001:db8::a', '2001:db8::/32'), (7, '::1', '::/0'), (8, NULL, NULL),
  (9, '10.0.0.0/7', '0.0.0.0/0'), (10, '10.0.0.0/24', '10.0.0.9/32')
> 10 changed
INSERT INTO host (id, ip, net) VALUES (11, ?, ?)
? other 2001:DB8::0009/64
? other 172.16
> 1 changed
INSERT INTO host (id, ip, net) VALUES (12, ?::inet, CAST(? AS inet))
? text 100.64.0.1/32
? text 100.64.0.1/10
> 1 changed
fails 23505: INSERT INTO host (id, ip) VALUES (20, '10.0.0.9/32')
fails 23505: INSERT INTO host (id, ip) VALUES (20, '2001:0DB8:0::A')
fails 22P02: INSERT INTO host (id, ip) VALUES (20, 'unknown')
fails 22P02: INSERT INTO host (id, net) VALUES (20, '10.0.0.1/8')
fails 22P02: INSERT INTO host (id, ip) VALUES (20, ?)
? other 10.0.0.1, 10.0.0.2
fails 42804: INSERT INTO host (id, ip) VALUES (20, 7)
INSERT INTO host (id, ip) VALUES (20, '0::1') ON CONFLICT (ip) DO UPDATE SET seen = excluded.ip + 1 RETURNING id, seen
> id int4 | seen inet
> 7 | ::2
SELECT id, ip, net, seen FROM host ORDER BY ip
> id int4 | ip inet | net cidr | seen inet
> 3 | 9.255.0.1 | 9.255.0.1/32 | ::1
> 9 | 10.0.0.0/7 | 0.0.0.0/0 | ::1
> 4 | 10.0.0.200/8 | 10.0.0.0/8 | ::1
> 10 | 10.0.0.0/24 | 10.0.0.9/32 | ::1
> 5 | 10.0.0.3/24 | 192.168.0.0/16 | ::1
> 2 | 10.0.0.9 | 10.0.0.0/24 | ::1
> 1 | 10.0.0.10 | 10.0.0.0/8 | ::1
> 12 | 100.64.0.1 | 100.64.0.0/10 | ::1
> 7 | ::1 | ::/0 | ::2
> 11 | 2001:db8::9/64 | 172.16.0.0/16 | ::1
> 6 | 2001:db8::a | 2001:db8::/32 | ::1
> 8 | NULL | NULL | ::1
SELECT net, id FROM host ORDER BY 1 DESC, id LIMIT 5
> net cidr | id int4
> NULL | 8
> 2001:db8::/32 | 6
> ::/0 | 7
> 192.168.0.0/16 | 5
> 172.16.0.0/16 | 11
SELECT net, count(*) FROM host GROUP BY net ORDER BY net
> net cidr | count int8
> 0.0.0.0/0 | 1
> 9.255.0.1/32 | 1
> 10.0.0.0/8 | 2
> 10.0.0.0/24 | 1
> 10.0.0.9/32 | 1
> 100.64.0.0/10 | 1
> 172.16.0.0/16 | 1
> 192.168.0.0/16 | 1
> ::/0 | 1
> 2001:db8::/32 | 1
> NULL | 1
SELECT DISTINCT net FROM host WHERE net < '11.0.0.0' ORDER BY net
> net cidr
> 0.0.0.0/0
> 9.255.0.1/32
> 10.0.0.0/8
> 10.0.0.0/24
> 10.0.0.9/32
SELECT min(ip), max(ip), min(net), max(net), count(DISTINCT net) FROM host
> min inet | max inet | min inet | max inet | count int8
> 9.255.0.1 | 2001:db8::a | 0.0.0.0/0 | 2001:db8::/32 | 10
SELECT id, least(ip, '10.0.0.9'), greatest(net, '10.0.0.9'), greatest(net, ip), coalesce(net, ip), nullif(ip, '10.0.0.9/32') FROM host WHERE id < 4 ORDER BY id
> id int4 | least inet | greatest cidr | greatest inet | coalesce inet | nullif inet
> 1 | 10.0.0.9 | 10.0.0.9/32 | 10.0.0.10 | 10.0.0.0/8 | 10.0.0.10
> 2 | 10.0.0.9 | 10.0.0.9/32 | 10.0.0.9 | 10.0.0.0/24 | NULL
> 3 | 9.255.0.1 | 10.0.0.9/32 | 9.255.0.1 | 9.255.0.1 | 9.255.0.1
SELECT id, rank() OVER (ORDER BY net), max(ip) OVER (ORDER BY id) FROM host WHERE id < 8 ORDER BY id
> id int4 | rank int8 | max inet
> 1 | 2 | 10.0.0.10
> 2 | 4 | 10.0.0.10
> 3 | 1 | 10.0.0.10
> 4 | 2 | 10.0.0.10
> 5 | 5 | 10.0.0.10
> 6 | 7 | 2001:db8::a
> 7 | 6 | 2001:db8::a
SELECT array_agg(ip ORDER BY ip), string_agg(host(ip), ' ' ORDER BY ip DESC) FROM host WHERE id < 4
> array_agg _inet | string_agg text
> {9.255.0.1,10.0.0.9,10.0.0.10} | 10.0.0.10 10.0.0.9 9.255.0.1
SELECT array_agg(DISTINCT ip) FROM host WHERE id < 4
> array_agg _inet
> {9.255.0.1,10.0.0.9,10.0.0.10}
SELECT ip FROM host WHERE id < 4 UNION SELECT net FROM host WHERE id IN (3, 10) ORDER BY 1
> ip inet
> 9.255.0.1
> 10.0.0.9
> 10.0.0.10
SELECT ip FROM host INTERSECT SELECT net FROM host ORDER BY ip
> ip inet
> 9.255.0.1
> 10.0.0.0/24
> 10.0.0.9
> NULL
SELECT DISTINCT ON (net) net, ip FROM host WHERE id < 5 ORDER BY net, ip DESC
> net cidr | ip inet
> 9.255.0.1/32 | 9.255.0.1
> 10.0.0.0/8 | 10.0.0.10
> 10.0.0.0/24 | 10.0.0.9

-- Comparisons
SELECT id FROM host WHERE ip = '2001:db8:0::A' OR ip IN ('10.0.0.9/32', '010.0.0.10') ORDER BY id
> id int4
> 1
> 2
> 6
SELECT id FROM host WHERE ip = ?::inet
? text 0:0:0:0:0:0:0:1
> id int4
> 7
SELECT id FROM host WHERE ip > ? AND ip <= ? ORDER BY ip
? other 10.0.0.9
? other 100.64.0.1
> id int4
> 1
> 12
SELECT id FROM host WHERE ip BETWEEN '9.0.0.0' AND '10.0.0.9' ORDER BY ip
> id int4
> 3
> 9
> 4
> 10
> 5
> 2
SELECT id FROM host WHERE (ip, id) > ('10.0.0.9'::inet, 2) ORDER BY ip, id LIMIT 2
> id int4
> 1
> 12
SELECT id FROM host WHERE net = '10.0.0.9' OR net = '10.0.0.1/8' OR net = '192.168.0.1/16'::inet
> id int4
> 10
SELECT a.id, b.id FROM host a JOIN host b ON a.ip = b.net ORDER BY 1, 2
> id int4 | id int4
> 2 | 10
> 3 | 3
> 10 | 2
SELECT a.id, b.id FROM host a JOIN host b ON a.net = b.ip ORDER BY 1, 2
> id int4 | id int4
> 2 | 10
> 3 | 3
> 10 | 2
SELECT id FROM host WHERE ip IN (SELECT net FROM host) ORDER BY id
> id int4
> 2
> 3
> 10
SELECT id, ip < net FROM host ORDER BY id
> id int4 | ?column? bool
> 1 | f
> 2 | f
> 3 | f
> 4 | f
> 5 | t
> 6 | f
> 7 | f
> 8 | NULL
> 9 | f
> 10 | t
> 11 | f
> 12 | f
SELECT count(*) FROM host a JOIN host b USING (ip)
> count int8
> 11
fails 42883: SELECT id FROM host WHERE ip = 7

-- Containment and overlap
SELECT id, ip << '10.0.0.0/24' AS a, ip <<= '10.0.0.0/24' AS b, ip >> '10.0.0.0/24' AS c, ip >>= '10.0.0.0/24' AS d, ip && '10.0.0.0/24' AS e FROM host ORDER BY id
> id int4 | a bool | b bool | c bool | d bool | e bool
> 1 | t | t | f | f | t
> 2 | t | t | f | f | t
> 3 | f | f | f | f | f
> 4 | f | f | t | t | t
> 5 | f | t | f | t | t
> 6 | f | f | f | f | f
> 7 | f | f | f | f | f
> 8 | NULL | NULL | NULL | NULL | NULL
> 9 | f | f | t | t | t
> 10 | f | t | f | t | t
> 11 | f | f | f | f | f
> 12 | f | f | f | f | f
SELECT id FROM host WHERE ip << '::/0' OR ip <<= '10.0.0.9' OR ip << '10.0.0.10' ORDER BY id
> id int4
> 2
> 6
> 7
> 11
SELECT id FROM host WHERE ip <<= ? ORDER BY ip
? other 10.0.0.77/8
> id int4
> 4
> 10
> 5
> 2
> 1
SELECT id FROM host WHERE net >>= ?::inet ORDER BY masklen(net) DESC, id
? text 10.0.0.9
> id int4
> 10
> 2
> 1
> 4
> 9
SELECT id FROM host WHERE NOT ip << net ORDER BY id
> id int4
> 3
> 4
> 5
> 10
> 11
SELECT a.id, count(b.id) FROM host a LEFT JOIN host b ON b.ip <<= a.net GROUP BY a.id ORDER BY 1
> id int4 | count int8
> 1 | 5
> 2 | 4
> 3 | 1
> 4 | 5
> 5 | 0
> 6 | 2
> 7 | 3
> 8 | 0
> 9 | 8
> 10 | 1
> 11 | 0
> 12 | 1
SELECT id, ip <<= ANY ('{9.0.0.0/8,2001:db8::/32}'::cidr[]) AS a, ip << ANY (ARRAY['10.0.0.0/24'::inet, NULL]) AS b, net && ALL ('{10.0.0.1,10.0.0.2}') AS c FROM host ORDER BY id
> id int4 | a bool | b bool | c bool
> 1 | f | t | t
> 2 | f | t | t
> 3 | t | NULL | f
> 4 | f | NULL | t
> 5 | f | NULL | f
> 6 | t | NULL | f
> 7 | f | NULL | f
> 8 | NULL | NULL | NULL
> 9 | f | NULL | t
> 10 | f | NULL | f
> 11 | t | NULL | f
> 12 | f | NULL | f
fails 22P02: SELECT id FROM host WHERE ip << 'nowhere'
SELECT 1 << 3, 16 >> 2
> ?column? int4 | ?column? int4
> 8 | 4

-- Functions and arithmetic
SELECT host(ip), masklen(ip), family(ip), network(ip), broadcast(ip), netmask(ip), hostmask(ip), ~ip AS inverted FROM host WHERE id IN (1, 5, 8, 11) ORDER BY id
> host text | masklen int4 | family int4 | network cidr | broadcast inet | netmask inet | hostmask inet | inverted inet
> 10.0.0.10 | 32 | 4 | 10.0.0.10/32 | 10.0.0.10 | 255.255.255.255 | 0.0.0.0 | 245.255.255.245
> 10.0.0.3 | 24 | 4 | 10.0.0.0/24 | 10.0.0.255/24 | 255.255.255.0 | 0.0.0.255 | 245.255.255.252/24
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> 2001:db8::9 | 64 | 6 | 2001:db8::/64 | 2001:db8::ffff:ffff:ffff:ffff/64 | ffff:ffff:ffff:ffff:: | ::ffff:ffff:ffff:ffff | dffe:f247:ffff:ffff:ffff:ffff:ffff:fff6/64
SELECT set_masklen(ip, 16), set_masklen(ip, -1), set_masklen(net, 4), inet_merge(ip, net), inet_same_family(ip, '::1'), host(net) FROM host WHERE id IN (5, 6) ORDER BY id
> set_masklen inet | set_masklen inet | set_masklen cidr | inet_merge cidr | inet_same_family bool | host text
> 10.0.0.3/16 | 10.0.0.3 | 192.0.0.0/4 | 0.0.0.0/0 | f | 192.168.0.0
> 2001:db8::a/16 | 2001:db8::a | 2000::/4 | 2001:db8::/32 | t | 2001:db8::
SELECT ip + 300 AS a, 1 + ip AS b, ip - 4 AS c, ip - '10.0.0.0' AS d, ip & '255.255.0.0' AS e, ip | '0.0.0.255' AS f, net + 1 AS g FROM host WHERE id IN (2, 5) ORDER BY id
> a inet | b inet | c inet | d int8 | e inet | f inet | g inet
> 10.0.1.53 | 10.0.0.10 | 10.0.0.5 | 9 | 10.0.0.0 | 10.0.0.255 | 10.0.0.1/24
> 10.0.1.47/24 | 10.0.0.4/24 | 9.255.255.255/24 | 3 | 10.0.0.0 | 10.0.0.255 | 192.168.0.1/16
SELECT ip + ? AS next FROM host WHERE id = 6
? bigint 5000000000
> next inet
> 2001:db8::1:2a05:f20a
fails 22003: SELECT '255.255.255.255'::inet + 1
fails 22003: SELECT '::'::inet - 1
fails 22003: SELECT '1::'::inet - '::'::inet
fails 22023: SELECT '::1'::inet & '1.2.3.4'
fails 22023: SELECT inet_merge('::1', '1.2.3.4')
fails 22023: SELECT set_masklen('1.2.3.4'::inet, 33)
fails 42883: SELECT ip * 2 FROM host
fails 42883: SELECT sum(ip) FROM host
fails 42883: SELECT host(id) FROM host

-- Arrays
CREATE TABLE rule (id INTEGER PRIMARY KEY, hosts INET[], nets CIDR[])
INSERT INTO rule VALUES (1, '{10.0.0.9/32,0::1,NULL}', ARRAY['10.1'::cidr]), (2, ARRAY['10.0.0.10'::inet], '{192.168}')
> 2 changed
fails 22P02: INSERT INTO rule VALUES (3, '{nowhere}', NULL)
SELECT hosts, nets, hosts[2], '::0001' = ANY (hosts) AS a, hosts @> '{10.0.0.9/32}' AS b, '10.1.2.3' <<= ANY (nets) AS c FROM rule ORDER BY id
> hosts _inet | nets _cidr | hosts inet | a bool | b bool | c bool
> {10.0.0.9,::1,NULL} | {10.1.0.0/16} | ::1 | t | t | t
> {10.0.0.10} | {192.168.0.0/24} | NULL | f | f | f
SELECT h FROM rule, unnest(hosts) AS h ORDER BY h
> h inet
> 10.0.0.9
> 10.0.0.10
> ::1
> NULL
SELECT id FROM host WHERE ip = ANY (?::inet[]) ORDER BY id
? text {10.0.0.9/32,0::1}
> id int4
> 2
> 7
refused 0AL01: SELECT id FROM rule ORDER BY hosts
refused 0AL01: SELECT count(*) OVER (ORDER BY ip RANGE 1 PRECEDING) FROM host

-- Definitions
CREATE TABLE lease (ip INET PRIMARY KEY REFERENCES host (ip) CHECK (ip << '10.0.0.0/8'), net CIDR GENERATED ALWAYS AS (network(set_masklen(ip, 24))) STORED)
INSERT INTO lease VALUES ('10.0.0.9/32'), ('10.0.0.10') RETURNING net
> net cidr
> 10.0.0.0/24
> 10.0.0.0/24
fails 23514: INSERT INTO lease VALUES ('9.255.0.1')
fails 23503: INSERT INTO lease VALUES ('10.0.0.11')
CREATE VIEW private AS SELECT ip, network(ip) AS net FROM host WHERE ip << '10.0.0.0/8'
SELECT ip, net FROM private WHERE net >>= '10.0.0.9' ORDER BY ip
> ip inet | net cidr
> 10.0.0.0/24 | 10.0.0.0/24
> 10.0.0.3/24 | 10.0.0.0/24
> 10.0.0.9 | 10.0.0.9/32
CREATE TABLE login (name TEXT, source TEXT, UNIQUE (name, source))
INSERT INTO login VALUES ('ann', '10.0.0.10'), ('ann', '0::1'), ('bob', '10.0.0.9/32')
> 3 changed
ALTER TABLE login ALTER source TYPE INET USING source::inet
ALTER TABLE login RENAME source TO origin
SELECT name, origin FROM login ORDER BY origin
> name text | origin inet
> bob | 10.0.0.9
> ann | 10.0.0.10
> ann | ::1
fails 23505: INSERT INTO login VALUES ('ann', '::1')
ALTER TABLE login ALTER origin TYPE TEXT
SELECT origin FROM login WHERE name = 'bob'
> origin text
> 10.0.0.9/32
CREATE FUNCTION owner_of(a INET) RETURNS CIDR LANGUAGE plpgsql AS $$
  DECLARE n CIDR; BEGIN SELECT net INTO n FROM host WHERE net >>= a ORDER BY net DESC LIMIT 1; RETURN n; END $$
SELECT owner_of('10.0.0.77')
> owner_of cidr
> 10.0.0.0/24
SELECT owner_of('10.3.0.0/16'::cidr)
> owner_of cidr
> 10.0.0.0/8
SELECT column_name::text, data_type::text, udt_name::text FROM information_schema.columns WHERE table_name IN ('rule', 'lease') ORDER BY table_name, ordinal_position
> column_name text | data_type text | udt_name text
> ip | inet | inet
> net | cidr | cidr
> id | integer | int4
> hosts | ARRAY | _inet
> nets | ARRAY | _cidr

-- Beside other keys, and in other kinds of queries
CREATE TABLE ban (ip INET, length INTERVAL, note TEXT, PRIMARY KEY (ip, length))
INSERT INTO ban VALUES ('10.0.0.10', '1 day', 'a'), ('10.0.0.9', '1 day', 'b')
> 2 changed
INSERT INTO ban VALUES ('10.0.0.9/32', '24 hours', 'c') ON CONFLICT (ip, length) DO UPDATE SET note = excluded.note
> 1 changed
SELECT ip, note FROM ban ORDER BY ip, length
> ip inet | note text
> 10.0.0.9 | c
> 10.0.0.10 | a
ALTER TABLE ban ALTER length TYPE TEXT
ALTER TABLE ban ALTER ip TYPE CIDR
SELECT ip, length FROM ban ORDER BY ip DESC LIMIT 1
> ip cidr | length text
> 10.0.0.10/32 | 1 day
ALTER TABLE ban DROP ip
CREATE INDEX host_gist ON host USING gist (net inet_ops)
CREATE INDEX host_private ON host (host(ip)) WHERE ip << '10.0.0.0/8'
SELECT id FROM host WHERE host(ip) = '10.0.0.3' AND ip << '10.0.0.0/8'
> id int4
> 5
SELECT net, count(*) FROM host WHERE id < 5 GROUP BY ROLLUP (net) ORDER BY net
> net cidr | count int8
> 9.255.0.1/32 | 1
> 10.0.0.0/8 | 2
> 10.0.0.0/24 | 1
> NULL | 4
SELECT h.id, m.ip FROM host h, LATERAL (SELECT ip FROM host WHERE ip <<= h.net ORDER BY ip DESC LIMIT 1) m WHERE h.id < 4 ORDER BY m.ip, h.id
> id int4 | ip inet
> 3 | 9.255.0.1
> 1 | 10.0.0.10
> 2 | 10.0.0.10
SELECT id, CASE ip WHEN '10.0.0.9/32' THEN net ELSE ip END AS shown FROM host WHERE id < 4 ORDER BY shown
> id int4 | shown inet
> 3 | 9.255.0.1
> 2 | 10.0.0.0/24
> 1 | 10.0.0.10
SELECT id FROM host WHERE ip > ALL (SELECT ip FROM host WHERE id < 3) AND family(ip) = 4 ORDER BY id
> id int4
> 12
SELECT id FROM host WHERE ip < (SELECT max(ip) FROM host WHERE id < 3) AND ip IS DISTINCT FROM '10.0.0.9/32' ORDER BY id
> id int4
> 3
> 4
> 5
> 9
> 10
SELECT id FROM host WHERE (?::inet IS NULL OR ip = ?::inet) AND id < 4 ORDER BY id
? text 10.0.0.9/32
? text 10.0.0.9/32
> id int4
> 2
SELECT jsonb_agg(ip ORDER BY ip), to_jsonb(min(net)), array_to_string(array_agg(ip ORDER BY id), ' ') FROM host WHERE id < 4
> jsonb_agg jsonb | to_jsonb jsonb | array_to_string text
> ["9.255.0.1", "10.0.0.9", "10.0.0.10"] | "9.255.0.1" | 10.0.0.10 10.0.0.9 9.255.0.1
WITH RECURSIVE range (ip) AS (SELECT '10.0.0.8'::inet UNION ALL SELECT ip + 1 FROM range WHERE ip < '10.0.0.11') SELECT ip FROM range ORDER BY ip
> ip inet
> 10.0.0.8
> 10.0.0.9
> 10.0.0.10
> 10.0.0.11
UPDATE host SET net = ip, seen = net WHERE id = 5 RETURNING net, seen
> net cidr | seen inet
> 10.0.0.0/24 | 192.168.0.0/16
CREATE TABLE copied AS SELECT ip, network(ip) AS net FROM host WHERE id < 4
SELECT * FROM copied ORDER BY ip
> ip inet | net cidr
> 9.255.0.1 | 9.255.0.1/32
> 10.0.0.9 | 10.0.0.9/32
> 10.0.0.10 | 10.0.0.10/32
CREATE DOMAIN private_ip AS INET CHECK (VALUE << '10.0.0.0/8')
fails 23514: SELECT '9.0.0.1'::private_ip
SELECT '10.0.0.1/32'::private_ip
> private_ip inet
> 10.0.0.1
