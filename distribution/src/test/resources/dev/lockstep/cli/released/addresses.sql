-- No release up to 0.4.0 knows these two types, so each has stored any value in them.
CREATE TABLE machine (id INTEGER PRIMARY KEY, address INET UNIQUE, subnet CIDR);
CREATE INDEX machine_by_subnet ON machine (subnet);
INSERT INTO machine VALUES (1, '10.0.0.1', '10.0.0.0/8'), (2, '9.0.0.1', '9.0.0.0/24'),
  (3, 'localhost', '10.1.2.3/8');
