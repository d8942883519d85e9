package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.AccessChange;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.Privilege;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.value.InvalidValueException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates CREATE USER, GRANT and related statements in PostgreSQL's syntax into DML on the
 * internal access table. Each becomes a single statement, so it is replicated exactly once and is
 * transactional like any write. An instance parses one statement.
 */
public final class AccessStatements {
  /**
   * The internal table that stores users, their privileges and their roles; see {@code
   * docs/SECURITY.md}.
   */
  public static final String TABLE = "sqlite_lockstep_access";

  public static final String CREATE_TABLE =
      "CREATE TABLE IF NOT EXISTS "
          + TABLE
          + "(grantee TEXT NOT NULL, kind TEXT NOT NULL, object TEXT NOT NULL,"
          + " rights INTEGER NOT NULL DEFAULT 0, verifier TEXT,"
          + " PRIMARY KEY (grantee, kind, object)) WITHOUT ROWID";

  /** The role that everybody has. */
  public static final String EVERYBODY = "public";

  /** The error message for a client whose password has been replaced since its login. */
  public static final String PASSWORD_CHANGED =
      "the password has changed since this login: log in again to change users, rights or settings";

  private static final String SET_VERIFIER = "verifier = excluded.verifier";
  private static final int NAMES_MAX = 1_000;
  private static final int NAME_CHARACTERS_MAX = 63;
  private static final String INSERT_INTO = "INSERT INTO " + TABLE;
  private static final String UPDATE = "UPDATE " + TABLE;
  private static final String DELETE_FROM = "DELETE FROM " + TABLE;

  /** The prefix of the DELETE to which a plain DROP USER (one without IF EXISTS) is translated. */
  private static final String DROP = DELETE_FROM + " WHERE grantee = ";

  private static final String INSERT =
      INSERT_INTO + "(grantee, kind, object, rights, verifier) VALUES ";
  private static final String ADD_RIGHTS =
      " ON CONFLICT DO UPDATE SET rights = rights | excluded.rights";

  private final Connection connection;
  private final StatementShape shape;
  private int next;

  private AccessStatements(Connection connection, StatementShape shape) {
    this.connection = connection;
    this.shape = shape;
  }

  static boolean isMeantBy(StatementShape shape) {
    return switch (shape.word(0)) {
      case "GRANT", "REVOKE" -> true;
      case "CREATE", "ALTER", "DROP" -> isUser(shape.word(1)) || DatabaseSettings.isMeantBy(shape);
      default -> false;
    };
  }

  private static boolean isUser(String word) {
    return word.equals("USER") || word.equals("ROLE");
  }

  /** Whether a statement that starts with these two words may contain a password. */
  public static boolean mayHoldPassword(String first, String second) {
    return (SqlNames.same(first, "CREATE") || SqlNames.same(first, "ALTER"))
        && isUser(SqlNames.upper(second));
  }

  /**
   * Whether the SQL is an INSERT, UPDATE or DELETE that this class generated to change the internal
   * table of users and privileges. False for all DDL.
   */
  public static boolean isChange(String sql) {
    return sql.startsWith(INSERT_INTO) || sql.startsWith(UPDATE) || sql.startsWith(DELETE_FROM);
  }

  /**
   * Whether the SQL is the DELETE generated for a DROP USER that has no IF EXISTS. It is an error
   * if such a DELETE finds no row.
   */
  public static boolean mustRemove(String sql) {
    return sql.startsWith(DROP);
  }

  /**
   * Makes the SQL generated for {@code ALTER USER … PASSWORD} fail unless the user's current
   * verifier has one of the given salts, which are in Base64. Returns other SQL unchanged.
   */
  public static String requiringSalt(String sql, List<String> salts) {
    if (!sql.startsWith(INSERT) || !sql.contains(SET_VERIFIER)) {
      return sql;
    }
    String matches =
        salts.stream()
            .map(salt -> "instr(verifier, " + literal(":" + salt + "$") + ")")
            .collect(Collectors.joining(" OR "));
    String error =
        new InvalidValueException(SqlState.INSUFFICIENT_PRIVILEGE.code(), PASSWORD_CHANGED)
            .encoded();
    return sql + " WHERE iif(" + matches + ", 1, lockstep_error(" + literal(error) + "))";
  }

  static AnalyzedStatement analyze(Connection connection, StatementShape shape)
      throws StatementException, SQLException {
    return new AccessStatements(connection, shape).analyze();
  }

  private AnalyzedStatement analyze() throws StatementException, SQLException {
    for (SqlToken token : shape.tokens()) {
      if ((token.type() == SqlToken.Type.QUOTED || token.type() == SqlToken.Type.STRING)
          && !isClosed(shape.sql().substring(token.start(), token.end()))) {
        throw Refusal.of(Refusal.SYNTAX, shape.word(0) + ": a quote is not closed");
      }
    }
    if (DatabaseSettings.isMeantBy(shape)) {
      return DatabaseSettings.analyze(shape);
    }
    String verb = shape.word(next++);
    return switch (verb) {
      case "GRANT", "REVOKE" -> rights(verb.equals("GRANT"));
      case "DROP" -> drop();
      default -> define(verb.equals("CREATE"));
    };
  }

  /**
   * Whether a quoted token has its closing quote. The check is needed because statements such as
   * GRANT never reach SQLite's parser.
   */
  private static boolean isClosed(String quoted) {
    char close = quoted.charAt(0) == '[' ? ']' : quoted.charAt(0);
    int at = 1;
    while (at < quoted.length()) {
      if (quoted.charAt(at) != close) {
        at++;
      } else if (close != ']' && at + 1 < quoted.length() && quoted.charAt(at + 1) == close) {
        at += 2;
      } else {
        return at + 1 == quoted.length();
      }
    }
    return false;
  }

  private AnalyzedStatement drop() throws StatementException {
    next++;
    boolean ifExists = takes("IF") && takes("EXISTS");
    String name = name("a user");
    expectEnd();
    if (name.equals(EVERYBODY)) {
      throw everybody();
    }
    String literal = literal(name);
    String roles = " OR (kind = 'role' AND object = " + literal + ")";
    return statement(
        ifExists
            ? DELETE_FROM + " WHERE (grantee = " + literal + roles + ")"
            : DROP + literal + roles,
        new AccessChange("DROP USER " + name, name, null, false));
  }

  private static StatementException everybody() {
    return Refusal.of(SqlState.RESERVED_NAME, "the name " + EVERYBODY + " stands for all users");
  }

  private AnalyzedStatement define(boolean creates) throws StatementException {
    next++;
    boolean ifNotExists = creates && takes("IF") && takes("NOT") && takes("EXISTS");
    String name = name("a user");
    if (name.equals(EVERYBODY)) {
      throw everybody();
    }
    takes("WITH");
    String password = null;
    boolean noPassword = false;
    Boolean superuser = null;
    while (next < shape.tokens().size()) {
      if (takes("SUPERUSER")) {
        superuser = true;
      } else if (takes("NOSUPERUSER")) {
        superuser = false;
      } else {
        takes("ENCRYPTED");
        expect("PASSWORD");
        if (takes("NULL")) {
          noPassword = true;
        } else {
          password = password();
        }
      }
    }
    if (!creates && password == null && !noPassword && superuser == null) {
      throw Refusal.of(Refusal.SYNTAX, "ALTER USER " + name + " does not say what to change");
    }
    String summary =
        (creates ? "CREATE USER " : "ALTER USER ")
            + name
            + (superuser == null ? "" : superuser ? " SUPERUSER" : " NOSUPERUSER")
            + (password == null ? noPassword ? " PASSWORD NULL" : "" : " PASSWORD …");
    int rights = Boolean.TRUE.equals(superuser) ? Privilege.SUPERUSER.bit() : 0;
    String verifier = password == null ? "NULL" : "?";
    String row = ", 'user', '', " + rights + ", " + verifier;
    String sql;
    if (creates) {
      // Along with the first user, store a random secret. If a client tries to log in as a user
      // that does not exist, the node builds the login challenge from that secret.
      sql =
          INSERT_INTO
              + "(grantee, kind, object, rights, verifier) SELECT "
              + literal(name)
              + row
              + " UNION ALL SELECT '', 'secret', '', 0, hex(randomblob(32)) WHERE NOT EXISTS"
              + " (SELECT 1 FROM "
              + TABLE
              + " WHERE kind = 'secret')"
              + (ifNotExists ? " ON CONFLICT DO NOTHING" : "");
    } else {
      List<String> changes = new ArrayList<>();
      if (password != null || noPassword) {
        changes.add(SET_VERIFIER);
      }
      if (superuser != null) {
        changes.add("rights = excluded.rights");
      }
      sql = INSERT + "(" + existing(name) + row + ") ON CONFLICT DO UPDATE SET ";
      sql += String.join(", ", changes);
    }
    return statement(
        sql,
        new AccessChange(
            summary, name, password, !creates && superuser == null && password != null));
  }

  private AnalyzedStatement rights(boolean grants) throws StatementException, SQLException {
    int on = find("ON");
    if (on < 0 && !shape.word(next).equals("CREATE")) {
      return roles(grants);
    }
    int rights = 0;
    if (takes("CREATE")) {
      rights = Privilege.CREATE.bit();
      if (takes("ON")) {
        // The name is parsed but ignored, because there is only one database and one schema.
        if (!takes("DATABASE")) {
          expect("SCHEMA");
        }
        name("a database");
      }
      List<String> grantees = grantees(grants);
      return statement(
          grants
              ? grant(grantees, "database", List.of(""), rights)
              : revoke(grantees, "kind = 'database'", rights),
          change(grants, "CREATE", grantees));
    }
    if (takes("ALL")) {
      takes("PRIVILEGES");
      rights = Privilege.ALL_ON_TABLES;
    } else {
      do {
        int right = Privilege.onTable(shape.word(next));
        if (right == 0) {
          throw syntax("SELECT, INSERT, UPDATE, DELETE or ALL");
        }
        rights |= right;
        next++;
      } while (takesComma());
    }
    expect("ON");
    if (shape.word(next).equals("ALL") && shape.word(next + 1).equals("TABLES")) {
      next += 2;
      if (takes("IN")) {
        expect("SCHEMA");
        name("a schema");
      }
      List<String> grantees = grantees(grants);
      return statement(
          grants
              ? grant(grantees, "database", List.of(""), rights)
              : revoke(grantees, "kind IN ('database', 'table')", rights),
          change(grants, Privilege.describe(rights) + " ON ALL TABLES", grantees));
    }
    takes("TABLE");
    List<String> tables = new ArrayList<>();
    do {
      tables.add(table());
    } while (takesComma());
    List<String> grantees = grantees(grants);
    return statement(
        grants
            ? grant(grantees, "table", tables, rights)
            : revokeOnTables(grantees, tables, rights),
        change(grants, Privilege.describe(rights) + " ON " + String.join(", ", tables), grantees));
  }

  private AnalyzedStatement roles(boolean grants) throws StatementException {
    List<String> roles = new ArrayList<>();
    do {
      roles.add(name("a role"));
    } while (takesComma());
    List<String> grantees = grantees(grants);
    if (grants) {
      return statement(
          rows(grantees, "role", roles.stream().map(AccessStatements::existing).toList(), 0)
              + ADD_RIGHTS,
          change(true, String.join(", ", roles), grantees));
    }
    return statement(
        DELETE_FROM
            + " WHERE kind = 'role' AND object IN ("
            + literals(roles)
            + ") AND grantee IN ("
            + literals(grantees)
            + ")",
        change(false, String.join(", ", roles), grantees));
  }

  private static AccessChange change(boolean grants, String what, List<String> grantees) {
    return new AccessChange(
        (grants ? "GRANT " : "REVOKE ")
            + what
            + (grants ? " TO " : " FROM ")
            + String.join(", ", grantees),
        null,
        null,
        false);
  }

  private static String grant(
      List<String> grantees, String kind, List<String> objects, int rights) {
    return rows(grantees, kind, objects.stream().map(AccessStatements::literal).toList(), rights)
        + ADD_RIGHTS;
  }

  private static String rows(
      List<String> grantees, String kind, List<String> objectValues, int rights) {
    List<String> rows = new ArrayList<>();
    for (String grantee : grantees) {
      for (String object : objectValues) {
        rows.add(
            "("
                + (grantee.equals(EVERYBODY) ? literal(grantee) : existing(grantee))
                + ", '"
                + kind
                + "', "
                + object
                + ", "
                + rights
                + ", NULL)");
      }
    }
    return INSERT + String.join(", ", rows);
  }

  private static String revoke(List<String> grantees, String condition, int rights) {
    return UPDATE
        + " SET rights = rights & ~"
        + rights
        + " WHERE "
        + condition
        + " AND grantee IN ("
        + literals(grantees)
        + ")";
  }

  /**
   * Returns the SQL that implements {@code REVOKE … ON t}. If a grantee would keep the privileges
   * through {@code GRANT … ON ALL TABLES}, directly or via a role, the SQL fails on purpose by
   * violating a NOT NULL constraint.
   */
  private static String revokeOnTables(List<String> grantees, List<String> tables, int rights) {
    String names =
        Stream.concat(grantees.stream(), Stream.of(EVERYBODY))
            .distinct()
            .map(name -> "(" + literal(name) + ")")
            .collect(Collectors.joining(", "));
    return UPDATE
        + " SET rights = CASE kind WHEN 'table' THEN rights & ~"
        + rights
        + " END WHERE (kind = 'table' AND object IN ("
        + literals(tables)
        + ") AND grantee IN ("
        + literals(grantees)
        + ")) OR (kind = 'database' AND rights & "
        + rights
        + " AND grantee IN (WITH RECURSIVE given(name) AS (VALUES "
        + names
        + " UNION SELECT object FROM "
        + TABLE
        + " JOIN given ON grantee = name WHERE kind = 'role') SELECT name FROM given))";
  }

  /**
   * Returns a subquery that selects the user's name. For an unknown user the subquery yields NULL,
   * which makes the enclosing INSERT violate a NOT NULL constraint.
   */
  private static String existing(String name) {
    return "(SELECT grantee FROM "
        + TABLE
        + " WHERE kind = 'user' AND grantee = "
        + literal(name)
        + ")";
  }

  private static String literals(List<String> names) {
    return names.stream().map(AccessStatements::literal).collect(Collectors.joining(", "));
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private static AnalyzedStatement statement(String sql, AccessChange change) {
    return AnalyzedStatement.changingAccess(sql, change);
  }

  // ---- parsing

  private List<String> grantees(boolean grants) throws StatementException {
    expect(grants ? "TO" : "FROM");
    List<String> grantees = new ArrayList<>();
    do {
      grantees.add(name("a user"));
    } while (takesComma());
    expectEnd();
    return grantees;
  }

  /** Consumes a name, folded to lower case unless quoted, as in PostgreSQL. */
  private String name(String what) throws StatementException {
    if (next >= shape.tokens().size() || !shape.tokens().get(next).isName()) {
      throw syntax(what);
    }
    boolean quoted = shape.tokens().get(next).type() == SqlToken.Type.QUOTED;
    String text = shape.text(next++);
    if (text.isBlank() || text.length() > NAME_CHARACTERS_MAX) {
      throw Refusal.of(
          SqlState.INVALID_NAME,
          "a name has 1 to " + NAME_CHARACTERS_MAX + " characters, not " + text.length());
    }
    return quoted ? text : text.toLowerCase(Locale.ROOT);
  }

  /** Consumes the name of an existing table or view and returns it in lower case. */
  private String table() throws StatementException, SQLException {
    if (next >= shape.tokens().size() || !shape.tokens().get(next).isName()) {
      throw syntax("a table");
    }
    if (shape.isSymbol(next + 1, '.')) {
      next += 2;
    }
    String name = SqlNames.lower(shape.text(next++));
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT 1 FROM sqlite_schema WHERE type IN ('table', 'view') AND lower(name) = ?"
                + " AND name NOT LIKE 'sqlite\\_lockstep\\_%' ESCAPE '\\'")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        if (!row.next()) {
          throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
        }
      }
    }
    return name;
  }

  private String password() throws StatementException {
    if (next >= shape.tokens().size()
        || shape.tokens().get(next).type() != SqlToken.Type.STRING
        || !shape.sql().startsWith("'", shape.tokens().get(next).start())) {
      throw Refusal.of(Refusal.SYNTAX, "write the password in single quotes");
    }
    String password = shape.text(next++);
    if (password.isEmpty()) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "a password cannot be empty; use PASSWORD NULL to remove it");
    }
    return password;
  }

  private int find(String word) {
    for (int i = next; i < shape.tokens().size(); i++) {
      if (shape.word(i).equals(word)) {
        return i;
      }
    }
    return -1;
  }

  private boolean takes(String word) {
    if (!shape.word(next).equals(word)) {
      return false;
    }
    next++;
    return true;
  }

  private boolean takesComma() throws StatementException {
    if (!shape.isSymbol(next, ',')) {
      return false;
    }
    if (next > NAMES_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "more than " + NAMES_MAX + " names and signs");
    }
    next++;
    return true;
  }

  private void expect(String word) throws StatementException {
    if (!takes(word)) {
      throw syntax(word);
    }
  }

  private void expectEnd() throws StatementException {
    if (next < shape.tokens().size()) {
      throw syntax("nothing more");
    }
  }

  /** Returns a syntax error that does not quote the offending token, which may be a password. */
  private StatementException syntax(String expected) {
    return Refusal.of(
        Refusal.SYNTAX,
        shape.word(0)
            + (isUser(shape.word(1)) ? " " + shape.word(1) : "")
            + ": "
            + expected
            + " is expected as word "
            + (next + 1));
  }
}
