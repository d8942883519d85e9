package dev.lockstep.server.apply;

import java.util.List;

/**
 * Statements of the dialect whose results depend on the session's time zone and settings, also
 * through defaults, a view and a trigger. The same texts come again from other zones, so a replica
 * that remembers anything of an earlier session differs from the reference replica.
 */
record GeneratedBookings(GeneratedDice dice) implements DialectWorkload {
  private static final List<String> SCHEMA =
      List.of(
          """
          CREATE TABLE booking (
            id serial PRIMARY KEY, starts timestamptz NOT NULL DEFAULT now(),
            wall_time timestamp DEFAULT now(), day date DEFAULT current_date,
            price numeric(8,2) CHECK (price < 90), note text)\
          """,
          "CREATE INDEX ON booking (starts)",
          "CREATE TABLE trail (n serial PRIMARY KEY, what text, office text)",
          "CREATE INDEX by_note ON booking USING gin (note gin_trgm_ops)",
          "CREATE VIEW daily AS SELECT starts::date AS day, sum(price) AS total FROM booking GROUP"
              + " BY 1",
          """
          CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO trail (what, office) VALUES (NEW.starts::text, current_setting('app.office'));
            RETURN NULL; END $$\
          """,
          "INSERT INTO booking (price) SELECT n * 9.95 FROM generate_series(1, 6) n");

  @Override
  public List<String> schema() {
    return SCHEMA;
  }

  @Override
  public String change() {
    return filled(
        dice.percent(15)
            ? definition()
            : dice.pick(
                "INSERT INTO booking (price) VALUES (# * 10.5) RETURNING id, starts::text, day",
                "INSERT INTO booking (starts, wall_time) VALUES (@, now() - interval '# hours')",
                "INSERT INTO booking (id, starts) VALUES (#, @)"
                    + " ON CONFLICT (id) DO UPDATE SET wall_time = excluded.starts",
                "UPDATE booking SET starts = starts + interval '# months 1 day' WHERE id = #",
                "UPDATE booking SET wall_time = starts, day = starts WHERE id <= #",
                "UPDATE booking SET starts = wall_time, note = starts::text WHERE id >= #",
                "UPDATE booking SET price = price * 1.5 WHERE id = #",
                "INSERT INTO trail (what) SELECT day || ' ' || total FROM daily ORDER BY day",
                "UPDATE booking SET note = note || '#' WHERE note LIKE '%:00%' RETURNING id",
                "DELETE FROM booking WHERE id = # AND extract(hour FROM starts) < 12",
                "DO $$ BEGIN UPDATE booking SET note = localtimestamp::text WHERE id = #; END $$"));
  }

  @Override
  public String query() {
    return filled(
        dice.pick(
            "SELECT id, starts::text FROM booking WHERE starts >= @ ORDER BY id",
            "SELECT date_trunc('day', starts), count(*) FROM booking GROUP BY 1 ORDER BY 1",
            "SELECT * FROM daily ORDER BY day",
            "SELECT price, current_setting('app.office') FROM booking WHERE id = #"));
  }

  private String definition() {
    return dice.pick(
        "CREATE OR REPLACE TRIGGER audited AFTER INSERT OR UPDATE ON booking"
            + " FOR EACH ROW EXECUTE FUNCTION audit()",
        "DROP TRIGGER IF EXISTS audited ON booking",
        "ALTER TABLE booking ALTER wall_time SET DEFAULT " + dice.pick("now()", "@"),
        "ALTER TABLE trail ADD IF NOT EXISTS noted timestamp DEFAULT now()",
        "DROP INDEX IF EXISTS by_note",
        "CREATE INDEX IF NOT EXISTS by_note ON booking USING gin (note gin_trgm_ops)",
        "ANALYZE");
  }

  private String filled(String sql) {
    // Among the times are those that the clocks skip or repeat in Berlin or Los Angeles.
    String time =
        dice.pick(
            "'2024-03-31 02:30'",
            "'2023-11-05 01:30'",
            "'1890-01-01 00:00'",
            "'2050-07-01 23:30+02'");
    return sql.replace("@", time).replace("#", String.valueOf(dice.between(1, 9)));
  }
}
