package dev.lockstep.testkit.matrix;

import dev.lockstep.testkit.matrix.Step.Door;
import dev.lockstep.testkit.matrix.Step.Form;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A new database, whose only user is {@link Step#SUPERUSER}. */
abstract class Database implements AutoCloseable {
  static final String PASSWORD = "long-enough";

  private final Map<String, Session> sessions = new HashMap<>();

  abstract Session open(String user, Door door);

  /** Opens a session that profits from no earlier login. */
  Session logIn(String user, Door door) {
    return open(user, door);
  }

  /** Returns the outcomes of the settings and statements, up to the first failure. */
  final List<Outcome> run(Step step) {
    if (step.form() == Form.AFTER_LOGIN) {
      try (Session session = logIn(step.user(), step.door())) {
        return List.of(session.run(step.texts().getFirst()));
      }
    }
    Session session = sessionOf(step);
    List<Outcome> outcomes = untilFailure(session, step.settings());
    if (outcomes.stream().allMatch(Outcome::isAllowed)) {
      outcomes.addAll(send(session, step));
    }
    reset(session, step);
    return outcomes;
  }

  final Session sessionOf(Step step) {
    return sessions.computeIfAbsent(
        step.user() + " " + step.door(), _ -> open(step.user(), step.door()));
  }

  /** Sends the statements in the step's form. */
  abstract List<Outcome> send(Session session, Step step);

  static List<Outcome> inTransaction(Session session, Step step) {
    require(session, "BEGIN");
    List<Outcome> outcomes = untilFailure(session, step.texts());
    if (step.form() == Form.ROLLED_BACK || !outcomes.getLast().isAllowed()) {
      require(session, "ROLLBACK");
    } else if (session.run("COMMIT") instanceof Outcome end && !end.isAllowed()) {
      outcomes.add(end);
    }
    return outcomes;
  }

  static List<Outcome> untilFailure(Session session, List<String> statements) {
    List<Outcome> outcomes = new ArrayList<>();
    for (String sql : statements) {
      outcomes.add(session.run(sql));
      if (!outcomes.getLast().isAllowed()) {
        break;
      }
    }
    return outcomes;
  }

  static void reset(Session session, Step step) {
    step.settings().forEach(setting -> require(session, "RESET " + setting.split(" ", -1)[1]));
  }

  static void require(Session session, String sql) {
    Outcome outcome = session.run(sql);
    if (!outcome.isAllowed()) {
      throw new IllegalStateException(sql + ": " + outcome);
    }
  }

  @Override
  public void close() {
    sessions.values().forEach(Session::close);
  }
}
