package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.SequenceOption.Kind;
import dev.lockstep.sql.text.SqlToken;
import java.util.ArrayList;
import java.util.List;

/** Parses the options of a sequence or identity column. */
final class SequenceParser {
  private final TokenCursor tokens;
  private final TypeParser types;

  SequenceParser(TokenCursor tokens) {
    this.tokens = tokens;
    this.types = new TypeParser(tokens);
  }

  /** Parses options in any order, with or without commas. */
  List<SequenceOption> options() throws StatementException {
    List<SequenceOption> options = new ArrayList<>();
    while (!tokens.atEnd() && !tokens.at(")")) {
      if (!tokens.accept(",")) {
        Kind kind = kind();
        options.add(new SequenceOption(kind, value(kind)));
      }
    }
    return options;
  }

  private Kind kind() throws StatementException {
    for (Kind kind : Kind.values()) {
      // Oracle writes NOCYCLE and the like as one word.
      if (tokens.accept(kind.name().replace("_", ""))) {
        return kind;
      }
    }
    return tokens.expectOneOf(Kind.values());
  }

  private String value(Kind kind) throws StatementException {
    return switch (kind) {
      case AS -> types.standard().text();
      case START, RESTART, INCREMENT -> {
        tokens.acceptAny("WITH", "BY");
        boolean hasValue = tokens.atAny("-", "+") || tokens.type() == SqlToken.Type.NUMBER;
        yield hasValue ? types.signedNumber() : null;
      }
      case MINVALUE, MAXVALUE, CACHE -> types.signedNumber();
      case CYCLE, ORDER, NO_MINVALUE, NO_MAXVALUE, NO_CACHE, NO_CYCLE, NO_ORDER -> null;
    };
  }
}
