package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement.Assert;
import dev.lockstep.sql.syntax.routine.PlStatement.Assign;
import dev.lockstep.sql.syntax.routine.PlStatement.Block;
import dev.lockstep.sql.syntax.routine.PlStatement.Diagnostic;
import dev.lockstep.sql.syntax.routine.PlStatement.GetDiagnostics;
import dev.lockstep.sql.syntax.routine.PlStatement.Level;
import dev.lockstep.sql.syntax.routine.PlStatement.Perform;
import dev.lockstep.sql.syntax.routine.PlStatement.Raise;
import dev.lockstep.sql.syntax.routine.PlStatement.Reraise;
import dev.lockstep.sql.syntax.routine.PlStatement.Return;
import dev.lockstep.sql.syntax.routine.PlStatement.ReturnNext;
import dev.lockstep.sql.syntax.routine.PlStatement.ReturnQuery;
import dev.lockstep.sql.syntax.routine.PlStatement.Sql;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the statements of a body that contain no other statements. */
final class SimpleStatementParser {
  private final RoutineTokens tokens;
  private final BodyRules rules;

  SimpleStatementParser(RoutineTokens tokens, BodyRules rules) {
    this.tokens = tokens;
    this.rules = rules;
  }

  /** Parses a whole body in the language SQL. */
  Block sqlBody() throws StatementException {
    List<PlStatement> statements = new ArrayList<>();
    while (!tokens.atEnd()) {
      int line = tokens.line();
      if (tokens.accept("RETURN")) {
        statements.add(new Sql(line, "SELECT", "SELECT " + tokens.until(), List.of(), false));
      } else if (!tokens.accept(";")) {
        rules.checkSql(tokens);
        statements.add(new Sql(line, tokens.peek(0), tokens.until(), List.of(), false));
      }
    }
    return new Block(1, null, List.of(), List.copyOf(statements), List.of());
  }

  boolean atAssignment() {
    return Set.of(":=", "=", "[").contains(tokens.peek(1))
        || (tokens.peek(1).equals(".") && tokens.isName(2));
  }

  PlStatement statement() throws StatementException {
    int line = tokens.line();
    if (atAssignment()) {
      Target target = target();
      tokens.require(tokens.acceptAny(":=", "="));
      return new Assign(line, target, tokens.until());
    } else if (tokens.accept("RETURN")) {
      return returning(line);
    } else if (tokens.accept("RAISE")) {
      return tokens.at(";") ? new Reraise(line) : raise(line);
    } else if (tokens.accept("ASSERT")) {
      return new Assert(line, tokens.until(","), tokens.accept(",") ? tokens.until() : null);
    } else if (tokens.accept("PERFORM")) {
      return new Perform(line, (tokens.at("FROM") ? "SELECT 1 " : "SELECT ") + tokens.until());
    } else if (tokens.accept("GET")) {
      boolean isStacked = !tokens.accept("CURRENT") && tokens.accept("STACKED");
      tokens.expect("DIAGNOSTICS");
      return new GetDiagnostics(line, isStacked, tokens.list(() -> diagnostic(isStacked)));
    }
    return sql(line);
  }

  Target target() throws StatementException {
    List<String> path = tokens.path();
    if (!tokens.accept("[")) {
      return new Target(path, null);
    }
    String subscript = tokens.until("]", ":");
    if (!tokens.accept("]") || tokens.atAny("[", ".")) {
      throw Refusal.unsupported(
          "assigning to a slice or a nested element is not supported; assign the whole value");
    }
    return new Target(path, subscript);
  }

  private PlStatement returning(int line) throws StatementException {
    if (tokens.accept("QUERY")) {
      rules.requireSet();
      rules.checkSql(tokens);
      return new ReturnQuery(line, tokens.until());
    } else if (tokens.accept("NEXT")) {
      rules.checkReturnNext(!tokens.at(";"));
      return new ReturnNext(line, tokens.at(";") ? null : tokens.until());
    }
    rules.checkReturn(!tokens.at(";"));
    return new Return(line, tokens.at(";") ? null : tokens.until());
  }

  private PlStatement raise(int line) throws StatementException {
    Level level = tokens.acceptOneOf(Level.values(), Level.EXCEPTION);
    if (tokens.at("USING")) {
      return new Raise(line, level, null, null, null, List.of(), options());
    } else if (!tokens.is(SqlToken.Type.STRING)) {
      boolean isCode = tokens.accept("SQLSTATE");
      String condition = isCode ? tokens.string() : tokens.name();
      String code = isCode ? Conditions.requireCode(condition) : Conditions.require(condition);
      return new Raise(line, level, code, condition, null, List.of(), options());
    }
    String format = tokens.string();
    List<String> arguments =
        tokens.accept(",") ? tokens.list(() -> tokens.until(",", "USING")) : List.of();
    long places = format.replace("%%", "").chars().filter(c -> c == '%').count();
    if (places != arguments.size()) {
      throw Refusal.of(
          Refusal.SYNTAX,
          "too " + (places > arguments.size() ? "few" : "many") + " parameters for RAISE");
    }
    return new Raise(line, level, null, null, format, arguments, options());
  }

  private Map<String, String> options() throws StatementException {
    Map<String, String> options = new LinkedHashMap<>();
    while (tokens.accept(options.isEmpty() ? "USING" : ",")) {
      tokens.require(
          tokens.atAny(
                  "MESSAGE",
                  "DETAIL",
                  "HINT",
                  "ERRCODE",
                  "COLUMN",
                  "CONSTRAINT",
                  "DATATYPE",
                  "TABLE",
                  "SCHEMA")
              && !options.containsKey(tokens.peek(0)));
      String option = tokens.next();
      tokens.require(tokens.acceptAny("=", ":="));
      options.put(option, tokens.until(","));
    }
    return Collections.unmodifiableMap(options);
  }

  private Diagnostic diagnostic(boolean isStacked) throws StatementException {
    Target target = target();
    tokens.require(tokens.acceptAny("=", ":="));
    tokens.require(tokens.at("PG_CONTEXT") || isStacked != tokens.at("ROW_COUNT"));
    return new Diagnostic(target, SqlNames.upper(tokens.name()));
  }

  private PlStatement sql(int line) throws StatementException {
    rules.checkSql(tokens);
    String keyword = tokens.peek(0);
    int start = tokens.position();
    tokens.until("INTO");
    while (Set.of("INSERT", "MERGE").contains(tokens.peek(-1)) && tokens.accept("INTO")) {
      tokens.until("INTO");
    }
    String before = tokens.since(start);
    Words words = Words.of(before);
    if (words.contains(new Words.Range(0, words.size()), "WHERE", "CURRENT", "OF")) {
      throw Refusal.unsupported("WHERE CURRENT OF is not supported; compare the row's key");
    }
    if (!tokens.accept("INTO")) {
      return new Sql(line, keyword, before, List.of(), false);
    }
    boolean isStrict = tokens.accept("STRICT");
    List<Target> targets = tokens.list(this::target);
    return new Sql(
        line,
        keyword,
        tokens.at(";") ? before : before + " " + tokens.until("INTO"),
        targets,
        isStrict);
  }
}
