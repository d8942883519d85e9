package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine.Kind;
import dev.lockstep.sql.syntax.routine.Routine.Language;
import dev.lockstep.sql.syntax.routine.Routine.Parameter;
import dev.lockstep.sql.syntax.routine.Routine.VariableConflict;
import dev.lockstep.sql.syntax.routine.Routine.Volatility;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses CREATE FUNCTION, CREATE PROCEDURE and DO. Of two conflicting attributes, the last counts.
 */
public final class RoutineParser {
  /** The settings that cannot change a result. */
  private static final Pattern IGNORED_SETTING =
      Pattern.compile(
          "client_min_messages|row_security|plan_cache_mode|jit|enable_\\w+|\\w+_(mem|cost|collapse_limit)");

  private final RoutineTokens tokens;
  private final List<Parameter> parameters = new ArrayList<>();
  private Kind kind = Kind.DO;
  private String name = "inline_code_block";
  private RoutineType returns;
  private boolean returnsSet;
  private Language language;
  private Volatility volatility = Volatility.VOLATILE;
  private boolean isStrict;
  private boolean isSecurityDefiner;
  private List<String> searchPath;
  private String source;

  /** Null until the body is being read. */
  private RoutineTokens body;

  private RoutineParser(String sql) throws StatementException {
    tokens = new RoutineTokens(sql);
  }

  /**
   * Parses a definition with its body.
   *
   * @throws StatementException whose message names the routine, and the line of the body
   */
  public static Routine routine(String sql) throws StatementException {
    RoutineParser parser = new RoutineParser(sql);
    parser.readName();
    try {
      parser.readHead();
      return parser.withBody(sql);
    } catch (StatementException e) {
      throw Refusal.of(
          e.error().sqlState(),
          "%s (in %s%s)"
              .formatted(
                  e.error().message(),
                  parser.name,
                  parser.body == null ? "" : ", line " + parser.body.line()));
    }
  }

  /** Parses CREATE TRIGGER … EXECUTE FUNCTION. */
  public static FunctionTrigger trigger(String sql) throws StatementException {
    return new TriggerParser(new RoutineTokens(sql)).trigger();
  }

  private void readName() throws StatementException {
    if (tokens.accept("DO")) {
      language = Language.PLPGSQL;
      return;
    }
    tokens.expect("CREATE");
    tokens.accept("OR", "REPLACE");
    tokens.require(tokens.atAny("FUNCTION", "PROCEDURE"));
    kind = Kind.valueOf(tokens.next());
    name = tokens.objectName();
  }

  private void readHead() throws StatementException {
    if (kind != Kind.DO) {
      readSignature();
    }
    while (!tokens.atEnd() && !tokens.at(";")) {
      if (tokens.accept("LANGUAGE")) {
        language = language(SqlNames.lower(tokens.constant()));
      } else if (kind == Kind.DO || tokens.atAny("AS", "RETURN", "BEGIN")) {
        readSource();
      } else {
        readAttribute();
      }
    }
    tokens.expectEnd();
    require(source != null, "the body is missing");
    require(language != null, "LANGUAGE is missing");
    checkParameters();
    deriveResult();
  }

  private void readSignature() throws StatementException {
    SignatureParser signature = new SignatureParser(tokens);
    parameters.addAll(signature.parameters());
    if (kind == Kind.PROCEDURE || tokens.at("RETURNS", "NULL") || !tokens.accept("RETURNS")) {
      return;
    }
    returnsSet = tokens.atAny("SETOF", "TABLE");
    if (tokens.accept("TABLE")) {
      tokens.require(parameters.stream().noneMatch(Parameter::isOutput));
      parameters.addAll(
          tokens.arguments(
              () -> new Parameter(tokens.name(), Routine.Mode.TABLE, signature.type(), null)));
    } else {
      tokens.accept("SETOF");
      returns = signature.type();
    }
  }

  private Language language(String written) throws StatementException {
    if (written.equals("plpgsql") || (written.equals("sql") && kind != Kind.DO)) {
      return Language.valueOf(SqlNames.upper(written));
    }
    throw Refusal.unsupported("the language " + written + " is not supported; use plpgsql");
  }

  private void readSource() throws StatementException {
    tokens.require(source == null);
    if (kind == Kind.DO || tokens.accept("AS")) {
      // A function in C has two strings, and is refused for its language.
      source = String.join(",", tokens.list(tokens::string));
      return;
    }
    require(language != Language.PLPGSQL, "a body without quotes needs LANGUAGE sql");
    language = Language.SQL;
    if (tokens.accept("RETURN")) {
      source = "SELECT " + tokens.until();
      return;
    }
    tokens.expect("BEGIN", "ATOMIC");
    List<String> statements = new ArrayList<>();
    while (!tokens.accept("END")) {
      if (!tokens.accept(";")) {
        statements.add((tokens.accept("RETURN") ? "SELECT " : "") + tokens.until());
      }
    }
    source = String.join(";\n", statements);
  }

  private void readAttribute() throws StatementException {
    if (tokens.accept("SECURITY") || tokens.accept("EXTERNAL", "SECURITY")) {
      isSecurityDefiner = tokens.at("DEFINER");
      tokens.require(tokens.acceptAny("DEFINER", "INVOKER"));
    } else if (tokens.accept("SET")) {
      readSetting();
    } else if (tokens.accept("RESET")) {
      searchPath = tokens.atAny("SEARCH_PATH", "ALL") ? null : searchPath;
      tokens.path();
    } else {
      readAttributeOfFunction();
      require(kind == Kind.FUNCTION, "a procedure takes only LANGUAGE, SECURITY and SET");
    }
  }

  private void readAttributeOfFunction() throws StatementException {
    if (tokens.accept("STRICT") || tokens.accept("RETURNS", "NULL", "ON", "NULL", "INPUT")) {
      isStrict = true;
    } else if (tokens.accept("CALLED", "ON", "NULL", "INPUT")) {
      isStrict = false;
    } else if (tokens.acceptAny("COST", "ROWS", "PARALLEL")) {
      tokens.constant();
    } else if (tokens.atAny("WINDOW", "TRANSFORM", "SUPPORT")) {
      throw Refusal.unsupported(tokens.next() + " is not supported; leave it out");
    } else if (!tokens.accept("LEAKPROOF") && !tokens.accept("NOT", "LEAKPROOF")) {
      volatility = tokens.acceptOneOf(Volatility.values(), null);
      tokens.require(volatility != null);
    }
  }

  private void readSetting() throws StatementException {
    String setting = SqlNames.lower(String.join(".", tokens.path()));
    if (setting.equals("search_path")) {
      readSearchPath();
    } else if (!IGNORED_SETTING.matcher(setting).matches()) {
      throw Refusal.unsupported("SET " + setting + " on a routine is not supported; leave it out");
    } else if (!tokens.accept("FROM", "CURRENT")) {
      tokens.require(tokens.acceptAny("=", "TO"));
      tokens.list(tokens::constant);
    }
  }

  private void readSearchPath() throws StatementException {
    searchPath = null;
    if (!tokens.accept("FROM", "CURRENT")) {
      tokens.require(tokens.acceptAny("=", "TO"));
      searchPath = tokens.accept("DEFAULT") ? null : tokens.list(tokens::constant);
    }
  }

  private void checkParameters() throws StatementException {
    Set<String> inputs = new HashSet<>();
    Set<String> outputs = new HashSet<>();
    boolean afterDefault = false;
    for (Parameter each : parameters) {
      boolean hasDefault = each.defaultValue() != null;
      require(each.isInput() || !hasDefault, "only input parameters can have defaults");
      require(
          hasDefault || !afterDefault || (!each.isInput() && kind == Kind.FUNCTION),
          "the parameters after one with a default need defaults too");
      afterDefault |= hasDefault;
      if (each.name() != null) {
        // Only in SQL can an input and an output share a name, because outputs are no variables.
        boolean isVariable = each.isInput() || language == Language.PLPGSQL;
        require(
            (!isVariable || inputs.add(each.name()))
                && (!each.isOutput() || outputs.add(each.name())),
            "the parameter name " + each.name() + " is used twice");
      }
    }
  }

  private void deriveResult() throws StatementException {
    List<Parameter> outputs = parameters.stream().filter(Parameter::isOutput).toList();
    if (returns == null && outputs.isEmpty()) {
      require(kind != Kind.FUNCTION, "RETURNS is missing");
      returns = RoutineType.VOID;
    } else if (returns == null) {
      returns =
          outputs.size() == 1 && kind == Kind.FUNCTION ? outputs.get(0).type() : RoutineType.RECORD;
    }
    require(
        outputs.size() < 2 || returns.kind() == RoutineType.Kind.RECORD,
        "with several OUT parameters, the result type must be record");
    if (returns.kind() == RoutineType.Kind.TRIGGER) {
      require(language == Language.PLPGSQL, "a trigger function needs LANGUAGE plpgsql");
      require(parameters.isEmpty(), "a trigger function has no parameters; use TG_ARGV");
    }
  }

  private Routine withBody(String sql) throws StatementException {
    body = new RoutineTokens(source);
    BodyRules rules =
        new BodyRules(kind, returns, returnsSet, parameters.stream().anyMatch(Parameter::isOutput));
    VariableConflict conflict =
        language == Language.SQL ? VariableConflict.USE_COLUMN : directives();
    PlStatement.Block block =
        language == Language.SQL
            ? new SimpleStatementParser(body, rules).sqlBody()
            : new BlockParser(body, rules).body();
    return new Routine(
        sql,
        kind,
        name,
        List.copyOf(parameters),
        returns,
        returnsSet,
        language,
        volatility,
        isStrict,
        isSecurityDefiner,
        searchPath,
        conflict,
        source,
        block);
  }

  private VariableConflict directives() throws StatementException {
    VariableConflict conflict = VariableConflict.ERROR;
    while (body.accept("#")) {
      if (body.accept("PRINT_STRICT_PARAMS")) {
        body.name();
      } else {
        body.expect("VARIABLE_CONFLICT");
        conflict = body.acceptOneOf(VariableConflict.values(), null);
        body.require(conflict != null);
      }
    }
    return conflict;
  }

  private static void require(boolean condition, String message) throws StatementException {
    if (!condition) {
      throw Refusal.of(SqlState.INVALID_FUNCTION_DEFINITION, message);
    }
  }
}
