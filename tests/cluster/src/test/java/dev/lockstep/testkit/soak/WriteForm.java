package dev.lockstep.testkit.soak;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ways in which an application can write. Each stores parts 1 and 2 of a token, and checks the
 * result that it gets. None is idempotent, so a write that is applied twice shows.
 */
enum WriteForm {
  INSERT(write -> update(write, WriteForm.INSERT_BOTH)),
  UPDATE(WriteForm::updateEmptyTallies),
  RETURNING(write -> query(write, WriteForm.INSERT_BOTH + " RETURNING part", TokenChecker.PARTS)),
  GENERATED_KEYS(WriteForm::generateKeys),
  UPSERT(write ->
      update(
          write,
          "INSERT INTO tally VALUES (?1, 1, 1), (?1, 2, 1)"
              + " ON CONFLICT (token, part) DO UPDATE SET copies = tally.copies + 1")),
  MERGE(write ->
      update(
          write,
          """
          MERGE INTO tally t
          USING (SELECT CAST(?1 AS text) AS token, part FROM part) s
          ON t.token = s.token AND t.part = s.part
          WHEN MATCHED THEN UPDATE SET copies = t.copies + 1
          WHEN NOT MATCHED THEN INSERT (token, part, copies) VALUES (s.token, s.part, 1)
          """)),
  BATCH(WriteForm::batch),
  SCRIPT(write ->
      execute(
          write,
          "SELECT 1; INSERT INTO entry (token, part) VALUES ('$token', 1);"
              + " INSERT INTO entry (token, part) VALUES ('$token', 2)")),
  DO(write -> execute(write, "DO $$ BEGIN PERFORM store_function('$token'); END $$")),
  CALL(write -> execute(write, "CALL store_procedure('$token')")),
  SELECT_FUNCTION(write -> query(write, "SELECT store_function(?)", List.of(2))),
  CALL_ESCAPE(WriteForm::callEscape),
  COMMIT(WriteForm::commit),
  SAVEPOINT(WriteForm::rollBackToSavepoint),
  STATEMENT_IN_TRANSACTION(write -> commitEvenAfterFailure(write, WriteForm.INSERT_BOTH)),
  FUNCTION_IN_TRANSACTION(write -> commitEvenAfterFailure(write, "SELECT store_function(?)"));

  /** The tables, for both SQL modes. Takes the type of a generated key. */
  private static final String TABLES =
      """
      CREATE TABLE part (part int PRIMARY KEY);
      INSERT INTO part VALUES (1), (2);
      CREATE TABLE entry (
        id %s PRIMARY KEY, token text NOT NULL, part int NOT NULL,
        written timestamp DEFAULT CURRENT_TIMESTAMP);
      CREATE TABLE tally (token text, part int, copies int NOT NULL, PRIMARY KEY (token, part));
      """;

  private static final String ROUTINES =
      """
      CREATE PROCEDURE store_procedure(t text) LANGUAGE plpgsql AS $$
      BEGIN
        INSERT INTO entry (token, part) VALUES (t, 1);
        INSERT INTO entry (token, part) VALUES (t, 2);
      END $$;
      CREATE FUNCTION store_function(t text) RETURNS int LANGUAGE plpgsql AS $$
        BEGIN CALL store_procedure(t); RETURN 2; END $$
      """;

  /** Lists the stored parts of all tokens, and how often each is stored. */
  private static final String STORED =
      "SELECT token, part, 1 FROM entry UNION ALL SELECT token, part, copies FROM tally ORDER BY 2";

  static final String INSERT_BOTH = "INSERT INTO entry (token, part) VALUES (?1, 1), (?1, 2)";
  private static final String INSERT_ONE = "INSERT INTO entry (token, part) VALUES (?, ?)";

  private interface Action {
    void run(TokenWrite write) throws SQLException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The actions have no state.
  private final Action action;

  WriteForm(Action action) {
    this.action = action;
  }

  static String schema(boolean standard) {
    return standard ? TABLES.formatted("serial") + ROUTINES : TABLES.formatted("integer");
  }

  boolean needsStandardMode() {
    return switch (this) {
      case DO, CALL, SELECT_FUNCTION, CALL_ESCAPE, FUNCTION_IN_TRANSACTION -> true;
      default -> false;
    };
  }

  /** Leaves a transaction open if it fails. */
  void run(TokenWrite write) throws SQLException {
    action.run(write);
  }

  /** Reads the parts that are stored for each token, in ascending order. */
  static Map<String, List<Integer>> storedParts(Connection connection) throws SQLException {
    Map<String, List<Integer>> parts = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(STORED)) {
      while (rows.next()) {
        parts
            .computeIfAbsent(rows.getString(1), token -> new ArrayList<>())
            .addAll(Collections.nCopies(rows.getInt(3), rows.getInt(2)));
      }
    }
    return parts;
  }

  private static void update(TokenWrite write, String sql) throws SQLException {
    try (PreparedStatement statement = write.prepare(sql)) {
      expect(2, write.underFault(statement, statement::executeUpdate));
    }
  }

  private static void updateEmptyTallies(TokenWrite write) throws SQLException {
    try (PreparedStatement insert =
        write.prepare("INSERT INTO tally VALUES (?1, 1, 0), (?1, 2, 0)")) {
      insert.executeUpdate();
    }
    update(write, "UPDATE tally SET copies = copies + 1 WHERE token = ?");
  }

  private static void query(TokenWrite write, String sql, List<Integer> expected)
      throws SQLException {
    try (PreparedStatement statement = write.prepare(sql)) {
      expect(expected, numbers(write.underFault(statement, statement::executeQuery)));
    }
  }

  private static void execute(TokenWrite write, String sql) throws SQLException {
    try (Statement statement = write.connection.createStatement()) {
      write.underFault(statement, () -> statement.execute(sql.replace("$token", write.token)));
    }
  }

  private static void generateKeys(TokenWrite write) throws SQLException {
    try (PreparedStatement statement =
        write.connection.prepareStatement(INSERT_BOTH, Statement.RETURN_GENERATED_KEYS)) {
      statement.setString(1, write.token);
      expect(2, write.underFault(statement, statement::executeUpdate));
      expect(2, numbers(statement.getGeneratedKeys()).size());
    }
  }

  private static void batch(TokenWrite write) throws SQLException {
    try (PreparedStatement statement = write.prepare(INSERT_ONE)) {
      for (int part : TokenChecker.PARTS) {
        statement.setInt(2, part);
        statement.addBatch();
      }
      expect("[1, 1]", Arrays.toString(write.underFault(statement, statement::executeBatch)));
    }
  }

  private static void callEscape(TokenWrite write) throws SQLException {
    try (CallableStatement call = write.connection.prepareCall("{? = call store_function(?)}")) {
      call.registerOutParameter(1, Types.INTEGER);
      call.setString(2, write.token);
      write.underFault(call, call::execute);
      expect(2, call.getInt(1));
    }
  }

  private static void commit(TokenWrite write) throws SQLException {
    write.connection.setAutoCommit(false);
    try (PreparedStatement statement = write.prepare(INSERT_ONE)) {
      insert(statement, 1);
      insert(statement, 2);
      write.commitUnderFault(statement);
    }
  }

  private static void rollBackToSavepoint(TokenWrite write) throws SQLException {
    write.connection.setAutoCommit(false);
    try (PreparedStatement statement = write.prepare(INSERT_ONE)) {
      insert(statement, 1);
      Savepoint savepoint = write.connection.setSavepoint();
      insert(statement, 3);
      write.connection.rollback(savepoint);
      insert(statement, 2);
      write.commitUnderFault(statement);
    }
  }

  /** A statement that fails has changed nothing, so the commit must not store its rows. */
  private static void commitEvenAfterFailure(TokenWrite write, String sql) throws SQLException {
    write.connection.setAutoCommit(false);
    try (PreparedStatement statement = write.prepare(sql)) {
      write.underFault(statement, statement::execute);
    } catch (SQLException failure) {
      try {
        write.connection.commit();
      } catch (SQLException e) {
        failure.addSuppressed(e);
      }
      throw failure;
    }
    write.connection.commit();
  }

  private static void insert(PreparedStatement statement, int part) throws SQLException {
    statement.setInt(2, part);
    expect(1, statement.executeUpdate());
  }

  private static List<Integer> numbers(ResultSet rows) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    while (rows.next()) {
      numbers.add(rows.getInt(1));
    }
    return numbers;
  }

  private static void expect(Object expected, Object result) {
    if (!expected.equals(result)) {
      throw new IllegalStateException("the result is " + result + ", not " + expected);
    }
  }
}
