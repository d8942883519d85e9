package dev.lockstep.server.apply;

import java.util.List;

/**
 * Statements of the standard mode around AFTER triggers. The trail records the order in which they
 * fire. Definitions change what must be reported, also in scripts and transactions that fail.
 */
record GeneratedTriggers(GeneratedDice dice) {
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE trail (n serial PRIMARY KEY, what text, luck float DEFAULT random())",
          "CREATE TABLE a (id int PRIMARY KEY, up int REFERENCES a ON DELETE CASCADE, v int)",
          """
          CREATE TABLE b (
            id int PRIMARY KEY, up int REFERENCES a ON DELETE SET NULL ON UPDATE CASCADE, v int)\
          """,
          "CREATE FEED changes ON ALL TABLES KEEP 3 DAYS",
          """
          CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO trail (what) VALUES (concat(TG_NAME, to_json(OLD), to_json(NEW)));
            IF random() < 0.03 THEN RAISE 'unlucky'; END IF;
            RETURN NULL; END $$\
          """,
          """
          CREATE FUNCTION spread() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            UPDATE b SET v = v - 1 WHERE id = NEW.id AND v > 0; RETURN NULL;
            EXCEPTION WHEN raise_exception THEN RETURN NULL; END $$\
          """,
          """
          CREATE FUNCTION measure() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO trail (what) SELECT concat(count(*), sum(v)) FROM changed;
            RETURN NULL; END $$\
          """,
          "INSERT INTO a SELECT n, nullif(n / 2, 0), n FROM generate_series(1, 8) n",
          "INSERT INTO b SELECT id, id, v FROM a",
          trigger("t", "INSERT OR UPDATE OR DELETE", "a", "audit"),
          trigger("t", "UPDATE", "b", "audit"));

  private static String trigger(String name, String events, String table, String function) {
    return "CREATE OR REPLACE TRIGGER %s AFTER %s ON %s FOR EACH ROW EXECUTE FUNCTION %s()"
        .formatted(name, events, table, function);
  }

  String any() {
    String sql = dice.percent(25) ? definition() : change();
    return sql.replace("@", dice.pick("a", "b")).replace("#", String.valueOf(dice.between(1, 9)));
  }

  private String change() {
    return dice.pick(
        "INSERT INTO @ (id, v) VALUES (#, 2), (# + 9, 3)",
        "INSERT INTO @ (id, up, v) VALUES (#, 1, 2) ON CONFLICT (id) DO UPDATE SET v = 3",
        "UPDATE @ SET v = 4 WHERE v < # RETURNING id",
        "UPDATE @ SET id = id + 20 WHERE id = #",
        "DELETE FROM @ WHERE id = # + 1");
  }

  private String definition() {
    return dice.pick(
        trigger("u", dice.pick("INSERT", "UPDATE OF v"), "@", "spread"),
        trigger("t", dice.pick("INSERT OR DELETE", "UPDATE"), "@", "audit"),
        "DROP TRIGGER IF EXISTS u ON @",
        "CREATE OR REPLACE TRIGGER u BEFORE UPDATE OR DELETE ON @ EXECUTE FUNCTION audit()",
        "CREATE OR REPLACE TRIGGER u AFTER UPDATE ON @ REFERENCING NEW TABLE AS changed EXECUTE"
            + " FUNCTION measure()",
        "ALTER TABLE @ " + dice.pick("DISABLE", "ENABLE") + " TRIGGER t",
        "ALTER TABLE @ ADD CHECK (id < #)",
        "ANALYZE",
        """
        DO $$ BEGIN ALTER TABLE @ ADD more int; UPDATE @ SET more = #;
          EXCEPTION WHEN duplicate_column THEN ALTER TABLE @ DROP more; END $$\
        """);
  }
}
