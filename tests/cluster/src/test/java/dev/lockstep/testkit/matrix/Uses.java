package dev.lockstep.testkit.matrix;

import static dev.lockstep.testkit.matrix.Catalog.COPY;
import static dev.lockstep.testkit.matrix.Catalog.ENUM;
import static dev.lockstep.testkit.matrix.Catalog.FUNCTION;
import static dev.lockstep.testkit.matrix.Catalog.MATERIALIZED;
import static dev.lockstep.testkit.matrix.Catalog.PROCEDURE;
import static dev.lockstep.testkit.matrix.Catalog.SEQUENCE;
import static dev.lockstep.testkit.matrix.Catalog.TABLE;
import static dev.lockstep.testkit.matrix.Catalog.TRIGGER;
import static dev.lockstep.testkit.matrix.Catalog.VIEW;

import dev.lockstep.testkit.matrix.Catalog.Entry;

/** Generates reads, writes and calls. Each write meets a row, so it fires all its triggers. */
final class Uses {
  static final String READABLE = TABLE + COPY + VIEW + MATERIALIZED;

  private Uses() {}

  static String select(Choices c) {
    String table = c.name(TABLE + COPY + MATERIALIZED);
    return switch (c.oneOf("rows", "rows", "count", "join", "subquery", "cast", "user")) {
      case "rows" -> "SELECT id, n FROM " + table;
      case "count" -> "SELECT count(*) FROM " + table;
      case "join" ->
          "SELECT a.id FROM %s a LEFT JOIN %s b ON b.id = a.id".formatted(table, c.name(TABLE));
      case "subquery" ->
          "WITH w AS (SELECT id FROM %s) SELECT id FROM %s WHERE id IN (SELECT id FROM w)"
              .formatted(table, c.name(TABLE));
      case "user" -> "SELECT current_user, session_user";
      default -> "SELECT 'a'::" + c.name(ENUM);
    };
  }

  static String selectView(Choices c) {
    return "SELECT id, n FROM " + c.name(VIEW);
  }

  static String selectFunction(Choices c) {
    return "SELECT " + c.name(FUNCTION) + "()";
  }

  static String insert(Choices c) {
    String head = "INSERT INTO " + c.name(TABLE) + " (id, n, parent) ";
    return c.chance(25)
        ? head + "SELECT " + c.number() + ", coalesce(max(n), 0), 1 FROM " + c.name(READABLE)
        : head + "VALUES (" + c.number() + ", 1, 1)" + returning(c);
  }

  /** Lockstep writes to a view only through a trigger. */
  static String insertIntoView(Choices c) {
    Entry trigger = c.any(TRIGGER, each -> each.detail().startsWith(VIEW));
    return "INSERT INTO %s.%s (id, n) VALUES (%d, 1)"
        .formatted(trigger.schema(), trigger.detail(), c.number());
  }

  static String update(Choices c) {
    String head = "UPDATE " + c.name(TABLE) + " AS a SET n = ";
    return head
        + switch (c.oneOf("blind", "searched", "subquery", "from")) {
          case "blind" -> "5" + returning(c);
          case "searched" -> c.oneOf("n + 1", "7 WHERE id = 1") + returning(c);
          case "subquery" -> "(SELECT coalesce(max(b.id), 0) FROM " + c.name(COPY + TABLE) + " b)";
          default -> "2 FROM " + c.name(TABLE) + " b WHERE b.id = 1" + c.maybe(50, " AND a.id = 1");
        };
  }

  static String upsert(Choices c) {
    return "INSERT INTO %s AS a (id, n, parent) VALUES (1, 1, 1), (%d, 1, 1) ON CONFLICT %s"
        .formatted(
            c.name(TABLE),
            c.number(),
            c.oneOf(
                "DO NOTHING",
                "(id) DO NOTHING",
                "(id) DO UPDATE SET n = 4",
                "(id) DO UPDATE SET n = a.n + excluded.n"));
  }

  static String merge(Choices c) {
    return ("MERGE INTO %s a USING (VALUES (1), (%d)) AS b (id) ON a.id = b.id"
            + " WHEN MATCHED THEN UPDATE SET n = 6"
            + " WHEN NOT MATCHED THEN INSERT (id, n, parent) VALUES (b.id, 1, 1)")
        .formatted(c.name(TABLE), c.number());
  }

  static String delete(Choices c) {
    return "DELETE FROM " + c.name(TABLE) + c.maybe(60, " WHERE id = 1") + returning(c);
  }

  private static String returning(Choices c) {
    return c.maybe(25, c.oneOf(" RETURNING id", " RETURNING id", " RETURNING 1"));
  }

  static String truncate(Choices c) {
    return "TRUNCATE " + c.name(TABLE) + c.maybe(20, " RESTART IDENTITY") + " CASCADE";
  }

  static String refresh(Choices c) {
    return "REFRESH MATERIALIZED VIEW " + c.name(MATERIALIZED);
  }

  /** The numbers themselves may differ, because a denied statement may have drawn some. */
  static String nextval(Choices c) {
    Entry sequence = c.any(SEQUENCE);
    return c.oneOf(
            "SELECT least(nextval('%s'), 0)",
            "SELECT least(nextval('%s'), 0)", "SELECT least(last_value, 0) FROM %s")
        .formatted(c.nameOf(sequence));
  }

  static String setval(Choices c) {
    return "SELECT setval('" + c.name(SEQUENCE) + "', " + c.number() + ")";
  }

  static String call(Choices c) {
    return "CALL " + c.name(PROCEDURE) + "()";
  }
}
