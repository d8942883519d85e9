package dev.lockstep.flyway;

import java.util.List;
import java.util.regex.Pattern;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteParser;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.Token;

/**
 * Parses Flyway migrations in SQLite's syntax, and decides whether they can run in a transaction.
 * Unlike SQLite, Lockstep's driver honours {@code PRAGMA foreign_keys} inside a transaction, so a
 * migration with that PRAGMA normally still runs in one.
 *
 * <p>However, the driver refuses the PRAGMA after a cascading delete. If a statement that may
 * cascade precedes the first such PRAGMA, and Flyway's {@code mixed} option is on, the migration
 * runs without a transaction, as on SQLite.
 */
final class LockstepParser extends SQLiteParser {
  private static final Pattern MAY_CASCADE =
      Pattern.compile("DELETE|UPDATE|REPLACE|WITH|INSERT OR REPLACE|DROP TABLE");

  private final boolean mixed;

  // The positions in the script of the first statement that may cause a cascading delete, and of
  // the first PRAGMA foreign_keys. A simple "seen" flag could not tell which comes first, because
  // Flyway may parse the script twice with the same parser.
  private int firstCascade = Integer.MAX_VALUE;
  private int firstPragma = Integer.MAX_VALUE;

  LockstepParser(Configuration configuration, ParsingContext context) {
    super(configuration, context);
    this.mixed = configuration.isMixed();
  }

  @Override
  protected Boolean detectCanExecuteInTransaction(
      String simplifiedStatement, List<Token> keywords) {
    if (simplifiedStatement.startsWith("PRAGMA FOREIGN_KEYS")) {
      firstPragma = Math.min(firstPragma, keywords.get(0).getPos());
      return !mixed || firstPragma < firstCascade;
    }
    if (MAY_CASCADE.matcher(simplifiedStatement).matches()) {
      firstCascade = Math.min(firstCascade, keywords.get(0).getPos());
    }
    return super.detectCanExecuteInTransaction(simplifiedStatement, keywords);
  }
}
