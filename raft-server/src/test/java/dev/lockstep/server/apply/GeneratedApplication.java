package dev.lockstep.server.apply;

import java.util.List;

/**
 * A job queue that sends the same few texts again and again, with other values. Random statements
 * hardly ever repeat, so only this fills what replicas remember about a text. The bound state
 * decides whether SQLite uses the partial index, and so which job comes first.
 */
final class GeneratedApplication {
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT, rank INTEGER, body TEXT)",
          "CREATE INDEX by_state ON job(state)",
          "CREATE INDEX open_by_rank ON job(state, rank) WHERE state = 'open'",
          "CREATE TABLE taken(job INTEGER, token DEFAULT (random()))",
          "INSERT INTO job(state, rank) VALUES ('open', 1), ('open', 2), ('done', 3), ('open', 4)");

  private final GeneratedDice dice;

  /** A text with its values. */
  record Call(String sql, List<Object> parameters) {}

  GeneratedApplication(GeneratedDice dice) {
    this.dice = dice;
  }

  Call query() {
    return dice.percent(75)
        ? call("SELECT id FROM job WHERE state = ? LIMIT 2", state())
        : call("SELECT rank FROM job WHERE id = ?", id());
  }

  /** The write that follows a query in a transaction. */
  Call take() {
    return call("INSERT INTO taken(job) VALUES (?)", id());
  }

  Call change() {
    return switch (dice.below(10)) {
      case 0 -> call("INSERT INTO job(state, rank) VALUES (?, ?)", state(), rank());
      case 1 -> call("UPDATE job SET body = random() WHERE state = ? LIMIT 1", state());
      case 2 -> dice.percent(50) ? call("ANALYZE") : take();
      default -> call("UPDATE job SET rank = ? WHERE id = ?", rank(), id());
    };
  }

  private String state() {
    return dice.pick("open", "open", "open", "done");
  }

  private long id() {
    return dice.between(1, 4);
  }

  private long rank() {
    return dice.below(9);
  }

  private static Call call(String sql, Object... parameters) {
    return new Call(sql, List.of(parameters));
  }
}
