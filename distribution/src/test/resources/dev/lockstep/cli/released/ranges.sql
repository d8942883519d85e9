-- Up to 0.4.0, ranges and addresses were unchecked texts.
CREATE TABLE stay (id INT PRIMARY KEY, nights DATERANGE UNIQUE);
ALTER TABLE stay ADD COLUMN source INET;
INSERT INTO stay VALUES (1, '[2026-01-01,2026-01-03]', '2001:DB8::1'),
  (2, '[2026-01-01,2026-01-04)', '10.0.0.9'), (3, 'Soon', '10.0.0.10');
