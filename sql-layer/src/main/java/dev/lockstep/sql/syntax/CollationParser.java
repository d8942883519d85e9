package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.HashMap;
import java.util.Map;

/** Parses CREATE COLLATION, DROP COLLATION, and ALTER DATABASE SET default_collation. */
record CollationParser(TokenCursor tokens) {
  static boolean isNext(TokenCursor tokens) {
    return tokens.at("CREATE", "COLLATION")
        || tokens.at("DROP", "COLLATION")
        || tokens.at("ALTER", "DATABASE", "SET", "DEFAULT_COLLATION");
  }

  Utility statement() throws StatementException {
    Utility statement;
    if (tokens.accept("CREATE", "COLLATION")) {
      statement =
          new Utility.CreateCollation(tokens.accept("IF", "NOT", "EXISTS"), name(), options());
    } else if (tokens.accept("DROP", "COLLATION")) {
      statement =
          new Utility.DropCollation(
              tokens.accept("IF", "EXISTS"),
              tokens.list(this::name),
              !tokens.accept("RESTRICT") && tokens.accept("CASCADE"));
    } else {
      tokens.expect("ALTER", "DATABASE", "SET", "DEFAULT_COLLATION");
      tokens.require(tokens.acceptAny("=", "TO"));
      statement = new Utility.DefaultCollation(value());
    }
    tokens.expectEnd();
    return statement;
  }

  /** All collations share one namespace, so the schema is skipped. */
  private String name() throws StatementException {
    tokens.skip(tokens.peek(1).equals(".") ? 2 : 0);
    boolean isQuoted = tokens.type() == SqlToken.Type.QUOTED;
    tokens.require(isQuoted || tokens.type() == SqlToken.Type.WORD);
    return QualifiedName.localPart(isQuoted ? tokens.next() : SqlNames.lower(tokens.next()));
  }

  private Map<String, String> options() throws StatementException {
    if (tokens.accept("FROM")) {
      return Map.of("from", name());
    }
    Map<String, String> options = new HashMap<>();
    tokens.expect("(");
    do {
      String option = name();
      tokens.expect("=");
      if (options.put(option, value()) != null) {
        throw Refusal.of(Refusal.SYNTAX, "conflicting or redundant options");
      }
    } while (tokens.accept(","));
    tokens.expect(")");
    return options;
  }

  private String value() throws StatementException {
    return tokens.type() == SqlToken.Type.STRING || tokens.type() == SqlToken.Type.NUMBER
        ? tokens.next()
        : name();
  }
}
