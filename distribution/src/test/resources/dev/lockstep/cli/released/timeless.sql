-- A database without a column of timestamps.
CREATE TABLE tally (id INT PRIMARY KEY, n INT NOT NULL, since DATE);
INSERT INTO tally VALUES (1, 10, '2026-03-15');
