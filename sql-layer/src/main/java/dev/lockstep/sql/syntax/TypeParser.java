package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlToken;
import java.util.Set;

/** Parses the names of types. */
final class TypeParser {
  private final TokenCursor tokens;

  TypeParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Parses the type of a column or CAST, which may have any number of words. */
  TypeName declared() throws StatementException {
    int start = tokens.start();
    while (tokens.isName(0) && !atConstraint()) {
      // SQLite drops these words from the end of a type even if no AS follows.
      if (tokens.at("GENERATED", "ALWAYS") && !tokens.isName(2) && !tokens.peek(2).equals("(")) {
        TypeName type = rest(start);
        tokens.skip(2);
        return type;
      }
      tokens.skip(1);
    }
    return rest(start);
  }

  /** Parses a type that an alias may follow, as after {@code ::}. */
  TypeName standard() throws StatementException {
    int start = tokens.start();
    tokens.name();
    tokens.acceptAny("PRECISION", "VARYING");
    return rest(start);
  }

  private boolean atConstraint() {
    return tokens.at("GENERATED", "ALWAYS", "AS")
        || (tokens.isExtended()
            && (tokens.at("GENERATED", "BY") || tokens.atAny("AUTO_INCREMENT", "IDENTITY")));
  }

  private TypeName rest(int start) throws StatementException {
    if (tokens.start() > start && tokens.at("(")) {
      tokens.listInParentheses(this::signedNumber);
    }
    if (tokens.isExtended()) {
      tokens.skip(afterZone(0));
    }
    return new TypeName(tokens.since(start), tokens.textSince(start));
  }

  /** Looks past words such as WITH TIME ZONE. Returns {@code ahead} if there are none. */
  int afterZone(int ahead) {
    int time = ahead + (tokens.peek(ahead + 1).equals("LOCAL") ? 2 : 1);
    boolean hasZone =
        Set.of("WITH", "WITHOUT").contains(tokens.peek(ahead))
            && tokens.peek(time).equals("TIME")
            && tokens.peek(time + 1).equals("ZONE");
    return hasZone ? time + 2 : ahead;
  }

  /** Parses a number, and returns it without a plus sign. */
  String signedNumber() throws StatementException {
    String sign = tokens.at("-") ? "-" : "";
    tokens.acceptAny("-", "+");
    tokens.require(tokens.type() == SqlToken.Type.NUMBER);
    return sign + tokens.next();
  }
}
