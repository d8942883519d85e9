package dev.lockstep.sql.pipeline;

import static dev.lockstep.sql.runtime.stored.AccessTable.DELETE_FROM;
import static dev.lockstep.sql.runtime.stored.AccessTable.DROP;
import static dev.lockstep.sql.runtime.stored.AccessTable.EVERYBODY;
import static dev.lockstep.sql.runtime.stored.AccessTable.INSERT_INTO;
import static dev.lockstep.sql.runtime.stored.AccessTable.TABLE;
import static dev.lockstep.sql.runtime.stored.AccessTable.UPDATE;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Privilege;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.AccessCommand;
import dev.lockstep.sql.syntax.DatabaseCommand;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates CREATE USER, GRANT and related statements in PostgreSQL's syntax into DML on the
 * internal access table. Each becomes a single statement, so it is replicated exactly once and is
 * transactional like any write.
 */
public final class AccessStatements {

  /** The error message for a client whose password has been replaced since its login. */
  public static final String PASSWORD_CHANGED =
      "the password has changed since this login: log in again to change users, rights or settings";

  private static final String SET_VERIFIER = "verifier = excluded.verifier";

  private static final String INSERT =
      INSERT_INTO + "(grantee, kind, object, rights, verifier) VALUES ";
  private static final String ADD_RIGHTS =
      " ON CONFLICT DO UPDATE SET rights = rights | excluded.rights";

  private AccessStatements() {}

  static boolean isMeantBy(StatementShape shape) {
    return switch (shape.word(0)) {
      case "GRANT", "REVOKE" -> true;
      case "CREATE", "DROP", "ALTER" ->
          isUser(shape.word(1))
              || shape.word(1).equals("DATABASE")
              || (shape.word(1).equals("DEFAULT") && shape.word(2).equals("PRIVILEGES"));
      default -> false;
    };
  }

  /** Looks only at the first two words of a text. */
  public static boolean createsOrDropsDatabase(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    SqlToken verb = tokens.next();
    if (verb == null || !(verb.isWord(sql, "CREATE") || verb.isWord(sql, "DROP"))) {
      return false;
    }
    SqlToken noun = tokens.next();
    return noun != null && noun.isWord(sql, "DATABASE");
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

  static AnalyzedStatement analyze(Connection connection, Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    return analyze(
        new SqlParser(shape.sql(), Dialect.EXTENDED).parseStatement(),
        GrantScope.UNNAMED,
        catalog,
        shape);
  }

  private static AnalyzedStatement analyze(
      StatementTree tree, GrantScope scope, Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    if (tree instanceof AccessCommand.InPart part) {
      return warning(analyze(part.command(), scope, catalog, shape), part.warnings());
    } else if (tree instanceof AccessCommand.InSchemas named) {
      return inSchema(named.schemas().get(0), named.command(), catalog, shape);
    } else if (tree instanceof AccessCommand.SequenceRights rights) {
      return new SequenceGrants(catalog, scope).of(rights);
    } else if (tree instanceof AccessCommand.DefaultRights rights) {
      return new SequenceGrants(catalog, scope).of(rights);
    } else if (tree instanceof DatabaseCommand command) {
      return database(command, shape);
    } else if (tree instanceof AccessCommand.CreateUser create) {
      return create(create);
    } else if (tree instanceof AccessCommand.AlterUser alter) {
      return alter(alter.name(), alter.options());
    } else if (tree instanceof AccessCommand.DropUser drop) {
      return drop(drop.name(), drop.ifExists());
    } else if (tree instanceof AccessCommand.Membership roles) {
      return roles(roles.grants(), roles.roles(), roles.grantees());
    } else if (tree instanceof AccessCommand.CreateRight right) {
      return createRight(right, scope, catalog);
    } else if (tree instanceof AccessCommand.TableRights rights) {
      return tableRights(rights, scope, catalog);
    }
    return setting((AccessCommand.Setting) tree, catalog);
  }

  private static AnalyzedStatement warning(AnalyzedStatement change, List<String> warnings) {
    return warnings.isEmpty()
        ? change
        : change.withMode(change.mode().withWarnings(warnings), List.of());
  }

  /**
   * Rights that were meant for an unknown schema would open the tables of public. So the standard
   * mode refuses them. SQLite's has only one schema, and warns.
   */
  private static AnalyzedStatement inSchema(
      String name, AccessCommand command, Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    String schema =
        catalog.isThisSchema(name) ? QualifiedName.PUBLIC : catalog.schema().schemaNamed(name);
    if (schema != null) {
      return analyze(command, GrantScope.named(schema), catalog, shape);
    } else if (catalog.convertsValues()) {
      throw Refusal.of(
          SqlState.INVALID_SCHEMA_NAME,
          "rights are kept only for the user's schemas, and not for " + name);
    }
    return warning(
        analyze(command, GrantScope.UNNAMED, catalog, shape),
        List.of("the name " + name + " is ignored: this applies to the only schema"));
  }

  /** The leader carries the command out, because it must ask the nodes. The SQL only fails. */
  private static AnalyzedStatement database(DatabaseCommand command, StatementShape shape) {
    String title = shape.word(0) + " DATABASE ";
    String error =
        new InvalidValueException(SqlState.NOT_SUPPORTED.code(), title + "must be sent alone")
            .raisingSql();
    return statement(
        "SELECT " + error,
        new AccessChange(title + command.name(), null, null, false, command, false));
  }

  private static AnalyzedStatement setting(AccessCommand.Setting setting, Catalog catalog)
      throws StatementException, SQLException {
    String database = setting.database();
    if (database != null && !catalog.databaseName().orElse(database).equals(database)) {
      throw Refusal.unsupported(
          "ALTER DATABASE changes only the settings of the current database; connect to "
              + database);
    }
    String name = SqlNames.lower(setting.name());
    String written = SqlNames.lower(setting.value());
    String value =
        written.equals(AccessCommand.Setting.DEFAULT) ? DatabaseSettings.defaultOf(name) : written;
    String change = DatabaseSettings.change(name, value);
    if (DatabaseSettings.isOfGuard(change) && !catalog.convertsValues()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, "a database in SQLite's mode has no setting " + name);
    }
    return statement(
        change, new AccessChange("ALTER DATABASE SET " + name + " = " + value, null, null, false));
  }

  private static AnalyzedStatement drop(String name, boolean ifExists) throws StatementException {
    refuseEverybody(name);
    String literal = literal(name);
    String roles = " OR (kind = 'role' AND object = " + literal + ")";
    return statement(
        ifExists
            ? DELETE_FROM + " WHERE (grantee = " + literal + roles + ")"
            : DROP + literal + roles,
        new AccessChange("DROP USER " + name, name, null, false));
  }

  private static void refuseEverybody(String name) throws StatementException {
    if (name.equals(EVERYBODY)) {
      throw Refusal.of(SqlState.RESERVED_NAME, "the name " + EVERYBODY + " stands for all users");
    }
  }

  private static AnalyzedStatement create(AccessCommand.CreateUser user) throws StatementException {
    String name = user.name();
    refuseEverybody(name);
    // Along with the first user, store a random secret. If a client tries to log in as a user
    // that does not exist, the node builds the login challenge from that secret.
    String sql =
        INSERT_INTO
            + "(grantee, kind, object, rights, verifier) SELECT "
            + userRow(literal(name), user.options())
            + " UNION ALL SELECT '', 'secret', '', 0, hex(randomblob(32)) WHERE NOT EXISTS"
            + " (SELECT 1 FROM "
            + TABLE
            + " WHERE kind = 'secret')"
            + rowOfId(name)
            + furtherRows(name, user.options())
            + (user.ifNotExists() ? " ON CONFLICT DO NOTHING" : "");
    String summary = "CREATE USER " + name + user.options();
    return statement(sql, new AccessChange(summary, name, user.options().password(), false));
  }

  /** Gives a new user a random id, which tells it from a dropped user of the same name. */
  private static String rowOfId(String name) {
    return " UNION ALL SELECT "
        + literal(name)
        + ", 'id', '', 0, hex(randomblob(16)) WHERE NOT EXISTS "
        + existing(name);
  }

  /** Returns the rows of a new user for NOLOGIN and IN ROLE. */
  private static String furtherRows(String name, AccessCommand.UserOptions options) {
    List<String> rows = new ArrayList<>();
    if (Boolean.FALSE.equals(options.login())) {
      rows.add(loginRow(literal(name), false));
    }
    for (String role : options.roles()) {
      rows.add(literal(name) + ", 'role', " + existing(role) + ", 0, NULL");
    }
    return rows.stream()
        .map(row -> " UNION ALL SELECT " + row + " WHERE NOT EXISTS " + existing(name))
        .collect(Collectors.joining());
  }

  private static String loginRow(String grantee, boolean mayLogIn) {
    return "%s, '%s', '', 0, %s".formatted(grantee, AccessTable.NO_LOGIN, mayLogIn ? "NULL" : "''");
  }

  private static AnalyzedStatement alter(String name, AccessCommand.UserOptions options)
      throws StatementException {
    refuseEverybody(name);
    List<String> changes = new ArrayList<>();
    if (options.setsPassword()) {
      changes.add(SET_VERIFIER);
    } else if (options.login() != null) {
      changes.add("verifier = iif(kind = 'user', verifier, excluded.verifier)");
    }
    if (options.superuser() != null) {
      changes.add("rights = excluded.rights");
    }
    if (changes.isEmpty()) {
      changes.add("rights = rights");
    }
    String row = userRow(existing(name), options);
    if (options.login() != null) {
      row += "), (" + loginRow(existing(name), options.login());
    }
    boolean passwordOnly =
        options.superuser() == null && options.login() == null && options.password() != null;
    return statement(
        INSERT + "(" + row + ") ON CONFLICT DO UPDATE SET " + String.join(", ", changes),
        new AccessChange("ALTER USER " + name + options, name, options.password(), passwordOnly));
  }

  private static String userRow(String grantee, AccessCommand.UserOptions options) {
    int rights = Boolean.TRUE.equals(options.superuser()) ? Privilege.SUPERUSER.bit() : 0;
    return grantee + ", 'user', '', " + rights + ", " + (options.password() == null ? "NULL" : "?");
  }

  private static AnalyzedStatement createRight(
      AccessCommand.CreateRight command, GrantScope scope, Catalog catalog)
      throws StatementException, SQLException {
    boolean grants = command.grants();
    if (grants && scope.isNamed() && catalog.schema().schemas().size() > 1) {
      throw Refusal.unsupported(
          "CREATE cannot be limited to one schema, and allows reading and writing all of them; if"
              + " you mean that, write GRANT CREATE TO …");
    }
    List<String> grantees = command.grantees();
    int rights = command.hasCreate() && scope.isPublic() ? Privilege.CREATE.bit() : 0;
    return statement(
        grants
            ? grant(grantees, "database", List.of(""), rights)
            : revoke(grantees, "kind = 'database'", rights),
        change(grants, command.hasCreate() ? "CREATE" : "CONNECT", grantees));
  }

  private static AnalyzedStatement tableRights(
      AccessCommand.TableRights command, GrantScope scope, Catalog catalog)
      throws StatementException, SQLException {
    boolean grants = command.grants();
    List<String> grantees = command.grantees();
    int rights = mask(command.privileges(), Privilege.ALL_ON_TABLES);
    if (Privilege.EXECUTE.in(rights)
        && (command.tables().size() != 1
            || !command.tables().get(0).name().startsWith(RoutineView.ROUTINE_PREFIX))) {
      throw Refusal.of(Refusal.SYNTAX, "write EXECUTE ON FUNCTION, or EXECUTE ON PROCEDURE");
    } else if (command.tables().isEmpty()) {
      boolean hasOneSchema = catalog.schema().schemas().size() == 1;
      String rows = hasOneSchema ? "kind IN ('database', 'table')" : scope.rowsOnAny();
      return statement(
          grants
              ? grant(grantees, scope.kind(), List.of(scope.object()), rights)
              : revoke(grantees, rows, rights),
          change(grants, Privilege.describe(rights) + " ON ALL TABLES" + scope.clause(), grantees)
              .onObjects());
    }
    List<String> tables = new ArrayList<>();
    for (ObjectName table : command.tables()) {
      boolean isDropped = !grants && isDroppedWithGrants(table, catalog);
      tables.add(isDropped ? SqlNames.lower(table.name()) : existingTable(table, catalog));
      if (!grants
          && Privilege.UPDATE.in(rights)
          && (isDropped || catalog.sequences().find(table.name()) != null)) {
        rights |= Privilege.USAGE.bit();
      }
    }
    return statement(
        grants
            ? grant(grantees, "table", tables, rights)
            : revokeOnTables(grantees, tables, rights),
        change(grants, Privilege.describe(rights) + " ON " + String.join(", ", tables), grantees)
            .onObjects());
  }

  /** Returns the bits of some privileges, or {@code all} for none. */
  static int mask(List<String> privileges, int all) {
    return privileges.stream().mapToInt(Privilege::onTable).reduce((a, b) -> a | b).orElse(all);
  }

  private static AnalyzedStatement roles(
      boolean grants, List<String> roles, List<String> grantees) {
    if (grants) {
      return statement(
          adding(
              rows(grantees, "role", roles.stream().map(AccessStatements::existing).toList(), 0)),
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

  static AccessChange change(boolean grants, String what, List<String> grantees) {
    return new AccessChange(
        (grants ? "GRANT " : "REVOKE ")
            + what
            + (grants ? " TO " : " FROM ")
            + String.join(", ", grantees),
        null,
        null,
        false);
  }

  static String grant(List<String> grantees, String kind, List<String> objects, int rights) {
    return adding(
        rows(grantees, kind, objects.stream().map(AccessStatements::literal).toList(), rights));
  }

  private static String rows(
      List<String> grantees, String kind, List<String> objectValues, int rights) {
    List<String> rows = new ArrayList<>();
    for (String grantee : grantees) {
      for (String object : objectValues) {
        rows.add(row(grantee, kind, object, String.valueOf(rights)));
      }
    }
    return String.join(", ", rows);
  }

  /** Returns a row of VALUES, given the SQL for its object and its rights. */
  static String row(String grantee, String kind, String object, String rights) {
    String user = grantee.equals(EVERYBODY) ? literal(grantee) : existing(grantee);
    return "(%s, '%s', %s, %s, NULL)".formatted(user, kind, object, rights);
  }

  /** Returns the statement that adds the rights of some rows to those that are there. */
  static String adding(String rows) {
    return INSERT + rows + ADD_RIGHTS;
  }

  private static String revoke(List<String> grantees, String condition, int rights) {
    return revoke(grantees, String.valueOf(rights), condition);
  }

  /** Returns the UPDATE that takes away rights, given as SQL, in the rows of a condition. */
  static String revoke(List<String> grantees, String rights, String condition) {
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
  static String revokeOnTables(List<String> grantees, List<String> tables, int rights) {
    String names =
        Stream.concat(grantees.stream(), Stream.of(EVERYBODY))
            .distinct()
            .map(name -> "(" + literal(name) + ")")
            .collect(Collectors.joining(", "));
    String onAll =
        tables.stream()
            .map(table -> GrantScope.around(table).rowsOnAll())
            .distinct()
            .collect(Collectors.joining(" OR "));
    return UPDATE
        + " SET rights = CASE kind WHEN 'table' THEN rights & ~"
        + rights
        + " END WHERE (kind = 'table' AND object IN ("
        + literals(tables)
        + ") AND grantee IN ("
        + literals(grantees)
        + ")) OR (("
        + (tables.isEmpty() ? "0" : onAll)
        + ") AND rights & "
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

  static String literals(List<String> names) {
    return names.stream().map(AccessStatements::literal).collect(Collectors.joining(", "));
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private static AnalyzedStatement statement(String sql, AccessChange change) {
    return AnalyzedStatement.changingAccess(sql, change);
  }

  /** Grants belong to names and outlast a DROP, so REVOKE must accept such a name. */
  static boolean isDroppedWithGrants(ObjectName object, Catalog catalog)
      throws StatementException, SQLException {
    String name = SqlNames.lower(object.name());
    return catalog.schema().relation(name) == null && hasGrants(name, catalog.connection());
  }

  /** Whether anybody has a right on the table, view or sequence with this lower-case name. */
  private static boolean hasGrants(String name, Connection connection) throws SQLException {
    String query =
        "SELECT 1 FROM %s WHERE kind = 'table' AND object = %s AND rights"
            .formatted(TABLE, literal(name));
    if (!Catalog.compiles(connection, query)) {
      return false;
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next();
    }
  }

  /** Returns the name of a table or view in lower case, or throws if there is none. */
  private static String existingTable(ObjectName table, Catalog catalog)
      throws StatementException, SQLException {
    String name = SqlNames.lower(table.name());
    SchemaObject object = catalog.schema().relation(name);
    if (object == null
        || object.stored().type().equals("index")
        || name.startsWith(InternalTables.PREFIX)) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
    }
    return name;
  }
}
