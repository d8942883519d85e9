package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses the names of types. */
final class TypeParser {
  private final TokenCursor tokens;

  TypeParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Parses the type of a column or domain, which may be qualified. */
  TypeName ofColumn() throws StatementException {
    return tokens.isExtended() && tokens.isName(0) && tokens.peek(1).equals(".")
        ? qualified()
        : declared();
  }

  /** Parses the type of a column or CAST, which may have any number of words. */
  TypeName declared() throws StatementException {
    if (tokens.isDump() && tokens.isName(0)) {
      return qualified();
    }
    int start = tokens.start();
    List<String> words = new ArrayList<>();
    int dimensions = 0;
    while ((tokens.isName(0) || (!words.isEmpty() && atDimension())) && !atConstraint()) {
      // SQLite drops these words from the end of a type even if no AS follows.
      if (tokens.at("GENERATED", "ALWAYS") && !tokens.isName(2) && !tokens.peek(2).equals("(")) {
        TypeName type = rest(start, null, words);
        tokens.skip(2);
        return type;
      }
      if (!words.isEmpty() && atDimension()) {
        dimensions += dimensions();
      } else {
        words.add(tokens.next());
      }
    }
    return withDimensions(rest(start, null, words), dimensions);
  }

  /** Parses a type that an alias may follow, as after {@code ::}. */
  TypeName standard() throws StatementException {
    return tokens.isDump() ? qualified() : named(tokens.start(), null, tokens.name());
  }

  /** Parses the type after {@code ::}, which may be an array. */
  TypeName ofPostfixCast() throws StatementException {
    TypeName type = standard();
    return tokens.atAny("[", "ARRAY") || tokens.atCharacters("[]") ? withDimensions(type, 0) : type;
  }

  private TypeName qualified() throws StatementException {
    if (tokens.peek(1).startsWith("CHAR")) {
      tokens.accept("NATIONAL");
    }
    ObjectName name = tokens.objectName();
    return withDimensions(named(name.span().start(), name.schema(), name.name()), 0);
  }

  private TypeName named(int start, String schema, String name) throws StatementException {
    List<String> words = new ArrayList<>(List.of(name));
    if (tokens.atAny("PRECISION", "VARYING")) {
      words.add(tokens.next());
    }
    while (tokens.isDump()
        && SqlNames.same(name, "interval")
        && tokens.atAny("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND", "TO")) {
      words.add(tokens.next());
    }
    return rest(start, schema, words);
  }

  /** Parses the brackets after a type, and adds them to those that stood among its words. */
  private TypeName withDimensions(TypeName type, int earlier) throws StatementException {
    int dimensions = earlier + (tokens.isExtended() ? dimensions() : 0);
    int start = type.span().start();
    return dimensions == 0
        ? type
        : new TypeName(
            tokens.since(start),
            tokens.textSince(start),
            type.schema(),
            type.name(),
            type.modifiers(),
            dimensions);
  }

  private boolean atDimension() {
    return tokens.at("ARRAY") || tokens.atCharacters("[");
  }

  private int dimensions() throws StatementException {
    int count = tokens.accept("ARRAY") && !tokens.atCharacters("[") ? 1 : 0;
    for (; tokens.atCharacters("["); count++) {
      if (tokens.accept("[")) {
        tokens.skip(tokens.type() == SqlToken.Type.NUMBER ? 1 : 0);
        tokens.expect("]");
      } else {
        // SQLite's lexer reads a pair of brackets as one quoted name.
        tokens.skip(1);
      }
    }
    return count;
  }

  private boolean atConstraint() {
    return tokens.at("GENERATED", "ALWAYS", "AS")
        || (tokens.isExtended()
            && (tokens.at("GENERATED", "BY") || tokens.atAny("AUTO_INCREMENT", "IDENTITY")));
  }

  private TypeName rest(int start, String schema, List<String> words) throws StatementException {
    List<String> modifiers =
        !words.isEmpty() && tokens.at("(") ? tokens.listInParentheses(this::modifier) : List.of();
    for (int left = tokens.isExtended() ? afterZone(0) : 0; left > 0; left--) {
      words.add(tokens.next());
    }
    return new TypeName(
        tokens.since(start),
        tokens.textSince(start),
        schema,
        String.join(" ", words),
        modifiers,
        0);
  }

  /** The types of extensions also take names, as in {@code geometry(Point, 4326)}. */
  private String modifier() throws StatementException {
    return tokens.isDump() && tokens.isName(0) ? tokens.next() : signedNumber();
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
