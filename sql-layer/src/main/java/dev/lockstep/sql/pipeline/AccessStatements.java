package dev.lockstep.sql.pipeline;

import static dev.lockstep.sql.pipeline.AccessSql.existing;
import static dev.lockstep.sql.runtime.stored.AccessTable.DELETE_FROM;
import static dev.lockstep.sql.runtime.stored.AccessTable.DROP;
import static dev.lockstep.sql.runtime.stored.AccessTable.EVERYBODY;
import static dev.lockstep.sql.runtime.stored.AccessTable.INSERT_INTO;
import static dev.lockstep.sql.runtime.stored.AccessTable.TABLE;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.AccessSql.Share;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.AccessCommand;
import dev.lockstep.sql.syntax.DatabaseCommand;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.RightsCommand;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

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

  private AccessStatements() {}

  static boolean isMeantBy(StatementShape shape) {
    if (RightsCommand.isOnOwners(new Words(shape.sql(), shape.tokens()))) {
      return true;
    }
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
            .map(salt -> "instr(verifier, " + Words.string(":" + salt + "$") + ")")
            .collect(Collectors.joining(" OR "));
    String error =
        new InvalidValueException(SqlState.INSUFFICIENT_PRIVILEGE.code(), PASSWORD_CHANGED)
            .encoded();
    return sql + " WHERE iif(" + matches + ", 1, lockstep_error(" + Words.string(error) + "))";
  }

  static AnalyzedStatement analyze(Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    Securables names = new Securables(catalog);
    StatementTree tree = new SqlParser(shape.sql(), Dialect.EXTENDED).parseStatement();
    return warning(analyze((AccessCommand) tree, names, catalog, shape), names.warnings);
  }

  private static AnalyzedStatement analyze(
      AccessCommand command, Securables names, Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    return switch (command) {
      case AccessCommand.InPart part ->
          warning(analyze(part.command(), names, catalog, shape), part.warnings());
      case AccessCommand.CreateUser create -> create(create);
      case AccessCommand.AlterUser alter -> alter(alter.name(), alter.options());
      case AccessCommand.DropUser drop -> drop(drop.name(), drop.ifExists());
      case AccessCommand.Membership roles ->
          roles(roles.grants(), roles.roles(), names.roles(roles.grantees()));
      case AccessCommand.CreateRight right ->
          createRight(right.grants(), names.roles(right.grantees()));
      case AccessCommand.Setting setting -> setting(setting, catalog);
      case DatabaseCommand onDatabase -> database(onDatabase, shape);
      case RightsCommand.OnObjects rights -> new Grants(catalog, names).of(rights);
      case RightsCommand.OnAll rights -> new Grants(catalog, names).of(rights);
      case RightsCommand.OnNew rights -> new Grants(catalog, names).of(rights);
      case RightsCommand.SetOwner owner -> new OwnerChanges(catalog, names).of(owner);
      case RightsCommand.ReassignOwned owned -> new OwnerChanges(catalog, names).of(owned);
      case RightsCommand.DropOwned owned -> new OwnerChanges(catalog, names).of(owned);
    };
  }

  private static AnalyzedStatement warning(AnalyzedStatement change, List<String> warnings) {
    return warnings.isEmpty()
        ? change
        : change.withMode(change.mode().withWarnings(warnings), List.of());
  }

  /** The leader carries the command out, because it must ask the nodes. The SQL only fails. */
  private static AnalyzedStatement database(DatabaseCommand command, StatementShape shape) {
    String title = shape.word(0) + " DATABASE ";
    String error =
        new InvalidValueException(SqlState.NOT_SUPPORTED.code(), title + "must be sent alone")
            .raisingSql();
    return statement("SELECT " + error, AccessChange.ofDatabase(title + command.name(), command));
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
    String literal = Words.string(name);
    String roles =
        " OR (kind = 'role' AND object = "
            + literal
            + ") OR "
            + AccessSql.isForCreators(List.of(name));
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
            + userRow(Words.string(name), user.options())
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
        + Words.string(name)
        + ", 'id', '', 0, hex(randomblob(16)) WHERE NOT EXISTS "
        + existing(name);
  }

  /** Returns the rows of a new user for NOLOGIN and IN ROLE. */
  private static String furtherRows(String name, AccessCommand.UserOptions options) {
    List<String> rows = new ArrayList<>();
    if (Boolean.FALSE.equals(options.login())) {
      rows.add(loginRow(Words.string(name), false));
    }
    for (String role : options.roles()) {
      rows.add(Words.string(name) + ", 'role', " + existing(role) + ", 0, NULL");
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

  private static AnalyzedStatement createRight(boolean grants, List<String> grantees) {
    Share create = Share.of(AccessRow.ON_ALL, "", Privilege.CREATE.bit());
    return statement(
        AccessSql.change(grants, grantees, List.of(create)), change(grants, "CREATE", grantees));
  }

  private static AnalyzedStatement roles(
      boolean grants, List<String> roles, List<String> grantees) {
    List<Share> memberships =
        roles.stream()
            .map(role -> new Share(Words.string(AccessRow.MEMBER), existing(role), 0))
            .toList();
    String sql =
        grants
            ? AccessSql.change(true, grantees, memberships)
            : DELETE_FROM
                + " WHERE kind = 'role' AND object IN (%s) AND grantee IN (%s)"
                    .formatted(AccessSql.literals(roles), AccessSql.literals(grantees));
    return statement(sql, change(grants, String.join(", ", roles), grantees));
  }

  private static AccessChange change(boolean grants, String what, List<String> grantees) {
    return new AccessChange(AccessSql.summary(grants, what, grantees), null, null, false);
  }

  private static AnalyzedStatement statement(String sql, AccessChange change) {
    return AnalyzedStatement.changingAccess(sql, change);
  }
}
