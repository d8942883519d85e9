package dev.lockstep.server.apply;

import dev.lockstep.sql.syntax.routine.SetConstraints;
import java.util.List;

/**
 * Statements for which a replica keeps something until later: the events of deferred triggers until
 * the commit, the known objects for default privileges until the end of a request, and held values
 * until the end of a statement. Failures and handlers take parts of that back.
 */
record GeneratedLedger(GeneratedDice dice) implements DialectWorkload {
  @Override
  public List<String> schema() {
    return List.of(
        "CREATE SCHEMA archive",
        "CREATE ROLE clerk",
        "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO clerk",
        "CREATE TABLE rate (id int PRIMARY KEY, factor int, label text)",
        """
        CREATE TABLE account (id int PRIMARY KEY, balance int CHECK (balance < 200),
          code text DEFAULT overlay(md5(random()::text) PLACING '-' FROM 3))\
        """,
        "CREATE TABLE entry (id serial PRIMARY KEY, amount int)",
        "CREATE TABLE trail (n serial PRIMARY KEY, what text)",
        "INSERT INTO rate SELECT n, n, 'rate ' || n FROM generate_series(1, 9) n",
        "INSERT INTO account (id, balance) SELECT n, n FROM generate_series(1, 9) n",
        "INSERT INTO entry (amount) SELECT n FROM generate_series(1, 5) n",
        """
        CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO trail (what) SELECT concat(to_json(NEW), random(), sum(amount)) FROM entry;
          IF random() < 0.03 THEN RAISE 'unlucky'; END IF;
          RETURN NULL; END $$\
        """,
        """
        CREATE CONSTRAINT TRIGGER balanced AFTER INSERT OR UPDATE ON entry
          INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION audit()\
        """);
  }

  /** Replicas must refuse an autocommit write that leaves the event of a deferred trigger. */
  @Override
  public String change() {
    if (dice.percent(10)) {
      return filled(withDeferredTrigger());
    }
    return filled(dice.percent(50) ? withHeldValues() : withDefaultPrivileges());
  }

  @Override
  public String query() {
    return dice.pick(
        "SELECT what FROM trail ORDER BY n",
        "SELECT overlay(md5(random()::text) PLACING label FROM 2) FROM rate ORDER BY id");
  }

  @Override
  public List<String> beforeCommit() {
    return List.of(
        filled(withDeferredTrigger()),
        "SAVEPOINT s",
        dice.pick("SET CONSTRAINTS balanced IMMEDIATE", filled(withDeferredTrigger())),
        dice.pick("ROLLBACK TO s", "RELEASE s"),
        dice.percent(90) ? SetConstraints.AT_COMMIT : query());
  }

  private String filled(String sql) {
    return sql.replace("@", dice.pick("public", "archive"))
        .replace("#", String.valueOf(dice.between(1, 9)));
  }

  private String withHeldValues() {
    return dice.pick(
        """
        UPDATE account a SET balance = balance * r.factor FROM rate r WHERE r.id = a.id AND a.id <= #
          RETURNING a.id, r.label\
        """,
        "DELETE FROM account a USING rate r WHERE r.id = a.id AND r.factor = # RETURNING r.label",
        "INSERT INTO account (id, balance) VALUES (#, 1), (# + 1, 2) ON CONFLICT DO NOTHING",
        "UPDATE account SET code = overlay(md5(random()::text) PLACING 'x' FROM #) RETURNING code");
  }

  private String withDefaultPrivileges() {
    return dice.pick(
        "ALTER DEFAULT PRIVILEGES IN SCHEMA @ GRANT INSERT ON TABLES TO clerk;"
            + " CREATE TABLE IF NOT EXISTS @.t# (x int)",
        "CREATE OR REPLACE VIEW @.v# AS SELECT 1 AS x;"
            + " ALTER DEFAULT PRIVILEGES IN SCHEMA @ REVOKE INSERT ON TABLES FROM clerk",
        "ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO clerk;"
            + " CREATE SEQUENCE IF NOT EXISTS @.s#",
        "REVOKE ALL ON ALL TABLES IN SCHEMA @ FROM clerk; DROP TABLE IF EXISTS @.t#;"
            + " CREATE TABLE @.t# (x int)",
        "CREATE TABLE IF NOT EXISTS @.t# (x int); INSERT INTO account (id) VALUES (#)");
  }

  private String withDeferredTrigger() {
    return dice.pick(
        "INSERT INTO entry (amount) VALUES (#), (-#)",
        "UPDATE entry SET amount = amount + 1 WHERE id <= #",
        """
        DO $$ BEGIN INSERT INTO entry (amount) VALUES (#); INSERT INTO account (id) VALUES (# + 5);
          EXCEPTION WHEN unique_violation THEN UPDATE entry SET amount = 0 WHERE id = 1; END $$\
        """);
  }
}
