package dev.lockstep.cli.check;

import dev.lockstep.importer.dumpformat.RightsStatement;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the roles that migrations name before they create them, if they ever do. The real database
 * has those from elsewhere.
 */
final class AssumedRoles {
  private static final Pattern NO_ROLE =
      Pattern.compile(
          "public|none|default|all|current_user|current_role|session_user|pg_.*|"
              + ThrowawayNode.ADMINISTRATOR);

  private final Set<String> created = new HashSet<>();
  private final SortedSet<String> assumed = new TreeSet<>();

  private AssumedRoles() {}

  static SortedSet<String> of(List<Migration> migrations) {
    AssumedRoles roles = new AssumedRoles();
    migrations.forEach(each -> each.steps().forEach(step -> roles.read(step.sql(), true)));
    return roles.assumed;
  }

  /** Their real rights are unknown, so they get enough that none is found missing. */
  static void create(Set<String> roles, Connection connection) throws SQLException {
    for (String role : roles) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("CREATE ROLE " + SqlNames.quoted(role));
        statement.execute("GRANT CREATE TO " + SqlNames.quoted(role));
      } catch (SQLException e) {
        // The migration's own statement reports an invalid name.
        if (!String.valueOf(e.getSQLState()).startsWith("42")) {
          throw e;
        }
      }
    }
  }

  /** Reads a statement, or the body of a DO block, in which one may begin after any word. */
  private void read(String sql, boolean isStatement) {
    Words words = Words.of(ClientTokens.withStandardQuotes(sql));
    for (int i = 0; i < words.size(); i++) {
      if (words.is(i, SqlToken.Type.STRING)
          && (isStatement ? words.are(0, "DO") : i > 0 && words.are(i - 1, "EXECUTE"))) {
        read(words.unquoted(i), false);
      } else if (i == 0
          || (!isStatement
              && (words.isSymbol(i - 1, ';')
                  || words.isOneOf(i - 1, "BEGIN", "THEN", "ELSE", "LOOP")))) {
        int end = i;
        while (end < words.size() && !words.isSymbol(end, ';')) {
          end++;
        }
        if (end > i) {
          note(Words.of(words.text(i, end)));
        }
      }
    }
  }

  private void note(Words sql) {
    RightsStatement rights = RightsStatement.of(sql);
    if (rights != null && rights.action() == RightsStatement.Action.CREATE_ROLE) {
      created.addAll(rights.roles());
    } else if (rights != null) {
      Stream.of(rights.roles(), rights.creators(), rights.groups())
          .flatMap(List::stream)
          .forEach(this::use);
      return;
    }
    for (int i = 1; i < sql.size(); i++) {
      if (sql.tokens().get(i).isName() && isRoleAt(sql, i)) {
        use(RightsStatement.folded(sql, i));
      }
    }
  }

  /** Whether a role stands at a place of a statement that neither grants nor revokes. */
  private static boolean isRoleAt(Words sql, int at) {
    if (sql.are(0, "SET")) {
      return at <= 3 && sql.are(at - 1, "ROLE");
    } else if (sql.isOneOf(1, "ROLE", "USER")) {
      return sql.are(0, "ALTER") ? at == 2 : at > 3 && sql.are(at - 2, "IN", "ROLE");
    } else if (sql.are(1, "OWNED", "BY")) {
      return sql.isOneOf(at - 1, "BY", "TO") || sql.isSymbol(at - 1, ',');
    }
    return sql.are(0, "CREATE", "SCHEMA")
        ? sql.are(at - 1, "AUTHORIZATION")
        : sql.are(0, "ALTER")
            && at > 2
            && sql.are(at - 2, "OWNER", "TO")
            && !sql.isOneOf(at - 3, "RENAME", "COLUMN");
  }

  private void use(String role) {
    if (!created.contains(role) && !NO_ROLE.matcher(role).matches()) {
      assumed.add(role);
    }
  }
}
