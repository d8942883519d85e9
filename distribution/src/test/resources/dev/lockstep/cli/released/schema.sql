-- Only an empty database can get a second name for its schema, so this script runs first.
CREATE SCHEMA app;
