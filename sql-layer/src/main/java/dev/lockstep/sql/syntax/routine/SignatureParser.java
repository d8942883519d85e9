package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses parameters and types. */
final class SignatureParser {
  private static final Pattern PSEUDO_TYPE =
      Pattern.compile(
          "any(element|array|nonarray|enum|range|multirange|compatible\\w*)?|event_trigger|internal|cstring");

  /** The words that can follow the first word of a type. */
  private static final Set<String> AFTER_TYPE =
      Set.of("PRECISION", "VARYING", "WITH", "WITHOUT", "ARRAY", "DEFAULT");

  private final RoutineTokens tokens;

  SignatureParser(RoutineTokens tokens) {
    this.tokens = tokens;
  }

  List<Routine.Parameter> parameters() throws StatementException {
    return tokens.arguments(this::parameter);
  }

  private Routine.Parameter parameter() throws StatementException {
    Routine.Mode mode = mode(Routine.Mode.IN);
    String name = tokens.isName(1) && !AFTER_TYPE.contains(tokens.peek(1)) ? tokens.name() : null;
    return new Routine.Parameter(
        name, mode(mode), type(), tokens.acceptAny("DEFAULT", "=") ? tokens.until(",", ")") : null);
  }

  private Routine.Mode mode(Routine.Mode otherwise) throws StatementException {
    if (tokens.at("VARIADIC")) {
      throw Refusal.unsupported("VARIADIC is not supported; pass an array");
    }
    tokens.require(!tokens.at("TABLE"));
    return tokens.accept("IN", "OUT")
        ? Routine.Mode.INOUT
        : tokens.acceptOneOf(Routine.Mode.values(), otherwise);
  }

  /** Reads the type of a variable. Unlike a signature, a body still has its schemas. */
  RoutineType typeOfVariable() throws StatementException {
    boolean isColumn = tokens.peek(3).equals("%") && tokens.peek(4).equals("TYPE");
    if (!tokens.peek(1).equals(".") || isColumn || tokens.atAny("MAIN", "PG_CATALOG")) {
      return type();
    }
    String schema = tokens.name();
    tokens.expect(".");
    RoutineType type = type();
    return new RoutineType(type.kind(), type.text(), type.path(), schema);
  }

  RoutineType type() throws StatementException {
    tokens.skipSchema();
    int start = tokens.position();
    List<String> path = tokens.path();
    if (tokens.accept("%", "TYPE")) {
      return new RoutineType(RoutineType.Kind.TYPE_OF, tokens.since(start), path);
    } else if (path.size() > 1) {
      throw RoutineTokens.noSuchSchema(path.get(0));
    } else if (tokens.accept("%", "ROWTYPE")) {
      return new RoutineType(RoutineType.Kind.ROW_OF, tokens.since(start), path);
    }
    String name = path.get(0) + (tokens.atAny("PRECISION", "VARYING") ? " " + tokens.name() : "");
    if (tokens.at("(")) {
      tokens.arguments(tokens::constant);
    }
    if (tokens.atAny("WITH", "WITHOUT")) {
      name += " " + tokens.name() + " time zone";
      tokens.expect("TIME", "ZONE");
    }
    tokens.accept("ARRAY");
    while (tokens.accept("[")) {
      if (tokens.is(SqlToken.Type.NUMBER)) {
        tokens.next();
      }
      tokens.expect("]");
    }
    return new RoutineType(kindOf(name), tokens.since(start), List.of(name));
  }

  private static RoutineType.Kind kindOf(String name) throws StatementException {
    if (PSEUDO_TYPE.matcher(name).matches()) {
      throw Refusal.unsupported("the type " + name + " is not supported; name a specific type");
    }
    return switch (name) {
      case "record" -> RoutineType.Kind.RECORD;
      case "void" -> RoutineType.Kind.VOID;
      case "trigger" -> RoutineType.Kind.TRIGGER;
      default -> RoutineType.Kind.NAMED;
    };
  }
}
