package dev.lockstep.flyway;

import java.util.List;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteParser;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.Token;

/**
 * SQLite's syntax. {@code PRAGMA foreign_keys} may stand at the beginning and the end of a
 * migration that is one transaction: SQLite ignores it there, Lockstep's driver does not.
 */
final class LockstepParser extends SQLiteParser {
  LockstepParser(Configuration configuration, ParsingContext context) {
    super(configuration, context);
  }

  @Override
  protected Boolean detectCanExecuteInTransaction(
      String simplifiedStatement, List<Token> keywords) {
    return simplifiedStatement.startsWith("PRAGMA FOREIGN_KEYS")
        ? Boolean.TRUE
        : super.detectCanExecuteInTransaction(simplifiedStatement, keywords);
  }
}
