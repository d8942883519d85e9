package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.SequenceOption.Kind;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;

/** Parses the options of a sequence or identity column. */
final class SequenceParser {
  private final TokenCursor tokens;
  private final TypeParser types;

  /** The clauses that stood among the options. */
  final List<Clause> clauses = new ArrayList<>();

  SequenceParser(TokenCursor tokens) {
    this.tokens = tokens;
    this.types = new TypeParser(tokens);
  }

  /** Parses options in any order, with or without commas. */
  List<SequenceOption> options() throws StatementException {
    List<SequenceOption> options = new ArrayList<>();
    while (!tokens.atEnd() && !tokens.at(")")) {
      if (tokens.accept("OWNED", "BY")) {
        clauses.add(owner());
      } else if (tokens.accept("SEQUENCE", "NAME")) {
        clauses.add(new Clause.SequenceName(tokens.objectName()));
      } else if (!tokens.accept(",")) {
        SequenceOption option = tokens.recovering(this::option, () -> null);
        if (option == null) {
          clauses.add(tokens.skipUntil(() -> true));
        } else {
          options.add(option);
        }
      }
    }
    return options;
  }

  SequenceOption option() throws StatementException {
    Kind kind = kind();
    // MariaDB allows an equals sign here.
    tokens.skip(tokens.isDump() && tokens.at("=") ? 1 : 0);
    return new SequenceOption(kind, value(kind));
  }

  /** Parses the {@code start [, increment]} of {@code IDENTITY(1, 1)}. */
  List<SequenceOption> startAndIncrement() throws StatementException {
    SequenceOption start = new SequenceOption(Kind.START, types.signedNumber());
    return tokens.accept(",")
        ? List.of(start, new SequenceOption(Kind.INCREMENT, types.signedNumber()))
        : List.of(start);
  }

  private Clause owner() throws StatementException {
    if (tokens.accept("NONE")) {
      return new Clause.OwnedBy(null, null);
    }
    int start = tokens.start();
    String schema = null;
    if (tokens.peek(3).equals(".")) {
      schema = tokens.anyName();
      tokens.expect(".");
    }
    String name = tokens.anyName();
    ObjectName table = new ObjectName(tokens.since(start), schema, name);
    tokens.expect(".");
    return new Clause.OwnedBy(table, tokens.anyName());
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
