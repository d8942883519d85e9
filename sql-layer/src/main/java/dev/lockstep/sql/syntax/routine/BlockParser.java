package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement.Alias;
import dev.lockstep.sql.syntax.routine.PlStatement.Block;
import dev.lockstep.sql.syntax.routine.PlStatement.Branch;
import dev.lockstep.sql.syntax.routine.PlStatement.Case;
import dev.lockstep.sql.syntax.routine.PlStatement.Declaration;
import dev.lockstep.sql.syntax.routine.PlStatement.Exit;
import dev.lockstep.sql.syntax.routine.PlStatement.ForEach;
import dev.lockstep.sql.syntax.routine.PlStatement.ForQuery;
import dev.lockstep.sql.syntax.routine.PlStatement.ForRange;
import dev.lockstep.sql.syntax.routine.PlStatement.Handler;
import dev.lockstep.sql.syntax.routine.PlStatement.If;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.routine.PlStatement.Variable;
import dev.lockstep.sql.syntax.routine.PlStatement.While;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Parses PL/pgSQL's blocks, branches and loops. */
final class BlockParser {
  private static final int DEPTH_MAX = 100;

  /** A statement around the one that is being read. */
  private record Enclosing(String label, boolean isLoop) {}

  private final RoutineTokens tokens;
  private final BodyRules rules;
  private final SimpleStatementParser simple;
  private final Deque<Enclosing> enclosing = new ArrayDeque<>();

  BlockParser(RoutineTokens tokens, BodyRules rules) {
    this.tokens = tokens;
    this.rules = rules;
    this.simple = new SimpleStatementParser(tokens, rules);
  }

  Block body() throws StatementException {
    Block block = block(label());
    tokens.expectEnd();
    return block;
  }

  private String label() throws StatementException {
    if (!tokens.accept("<<")) {
      return null;
    }
    String label = tokens.name();
    tokens.expect(">>");
    return label;
  }

  private void endLabel(String label) throws StatementException {
    if (tokens.isName(0) && !tokens.name().equals(label)) {
      throw Refusal.of(Refusal.SYNTAX, "END " + tokens.peek(-1) + " does not match its beginning");
    }
  }

  private Block block(String label) throws StatementException {
    Map<String, Declaration> declarations = new LinkedHashMap<>();
    while (tokens.accept("DECLARE")) {
      while (!tokens.atAny("BEGIN", "DECLARE")) {
        Declaration declaration = declaration();
        if (declarations.put(declaration.name(), declaration) != null) {
          throw Refusal.of(Refusal.SYNTAX, declaration.name() + " is declared twice");
        }
        tokens.expect(";");
      }
    }
    int line = tokens.line();
    tokens.expect("BEGIN");
    List<PlStatement> body = statements(label, false);
    List<Handler> handlers = new ArrayList<>();
    if (tokens.accept("EXCEPTION")) {
      do {
        handlers.add(new Handler(tokens.line(), conditions(), statements(label, false)));
      } while (tokens.at("WHEN"));
    }
    tokens.expect("END");
    endLabel(label);
    return new Block(line, label, List.copyOf(declarations.values()), body, List.copyOf(handlers));
  }

  private Declaration declaration() throws StatementException {
    int line = tokens.line();
    String name = tokens.name();
    if (tokens.accept("ALIAS", "FOR")) {
      return new Alias(line, name, tokens.variable());
    } else if (tokens.atAny("CURSOR", "SCROLL") || tokens.at("NO", "SCROLL")) {
      return cursor(line, name);
    }
    boolean isConstant = tokens.accept("CONSTANT");
    RoutineType type = new SignatureParser(tokens).typeOfVariable();
    if (tokens.at("COLLATE")) {
      throw Refusal.unsupported(
          "COLLATE on a variable is not supported; write it in the comparison");
    }
    boolean isNotNull = tokens.accept("NOT", "NULL");
    String initial = tokens.acceptAny(":=", "=", "DEFAULT") ? tokens.until() : null;
    if (isNotNull && initial == null) {
      throw Refusal.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, name + " is NOT NULL, and so needs a default value");
    }
    return new Variable(line, name, type, isConstant, isNotNull, initial);
  }

  private Declaration cursor(int line, String name) throws StatementException {
    rules.requireNoTrigger("a cursor", "use FOR … IN SELECT");
    tokens.accept("NO");
    tokens.accept("SCROLL");
    tokens.expect("CURSOR");
    List<Variable> parameters =
        tokens.at("(")
            ? tokens.arguments(() ->
                new Variable(
                    line,
                    tokens.name(),
                    new SignatureParser(tokens).typeOfVariable(),
                    false,
                    false,
                    null))
            : List.of();
    tokens.require(tokens.acceptAny("FOR", "IS"));
    return new PlStatement.Cursor(line, name, parameters, tokens.until());
  }

  private List<String> conditions() throws StatementException {
    tokens.expect("WHEN");
    List<String> codes = new ArrayList<>();
    do {
      if (tokens.accept("OTHERS")) {
        codes.add(Handler.OTHERS);
      } else {
        codes.add(
            tokens.accept("SQLSTATE")
                ? Conditions.requireCode(tokens.string())
                : Conditions.require(tokens.name()));
      }
    } while (tokens.accept("OR"));
    tokens.expect("THEN");
    return List.copyOf(codes);
  }

  private List<PlStatement> statements(String label, boolean isLoop) throws StatementException {
    if (enclosing.size() == DEPTH_MAX) {
      throw Refusal.tooDeep();
    }
    enclosing.push(new Enclosing(label, isLoop));
    List<PlStatement> statements = new ArrayList<>();
    while (!tokens.atAny("END", "ELSE", "ELSIF", "ELSEIF", "WHEN", "EXCEPTION")) {
      if (!tokens.accept("NULL")) {
        statements.add(statement());
      }
      tokens.expect(";");
    }
    enclosing.pop();
    return List.copyOf(statements);
  }

  private PlStatement statement() throws StatementException {
    String label = label();
    int line = tokens.line();
    if (tokens.atAny("DECLARE", "BEGIN")) {
      return block(label);
    } else if (tokens.atAny("LOOP", "WHILE")) {
      return new While(
          line, label, tokens.accept("WHILE") ? tokens.until("LOOP") : null, loop(label));
    } else if (tokens.accept("FOR")) {
      return forLoop(line, label);
    } else if (tokens.accept("FOREACH")) {
      return forEach(line, label);
    }
    tokens.require(label == null);
    if (tokens.accept("IF")) {
      If statement =
          new If(
              line,
              branches("ELSIF", "ELSEIF"),
              Objects.requireNonNullElse(otherwise(), List.of()));
      tokens.expect("END", "IF");
      return statement;
    } else if (tokens.accept("CASE")) {
      String subject = tokens.at("WHEN") ? null : tokens.until("WHEN");
      tokens.expect("WHEN");
      Case statement = new Case(line, subject, branches("WHEN"), otherwise());
      tokens.expect("END", "CASE");
      return statement;
    }
    return tokens.atAny("EXIT", "CONTINUE") && !simple.atAssignment()
        ? exit(line)
        : simple.statement();
  }

  private List<Branch> branches(String... separators) throws StatementException {
    List<Branch> branches = new ArrayList<>();
    do {
      int line = tokens.line();
      String condition = tokens.until("THEN");
      tokens.expect("THEN");
      branches.add(new Branch(line, condition, statements(null, false)));
    } while (tokens.acceptAny(separators));
    return List.copyOf(branches);
  }

  private List<PlStatement> otherwise() throws StatementException {
    return tokens.accept("ELSE") ? statements(null, false) : null;
  }

  private List<PlStatement> loop(String label) throws StatementException {
    tokens.expect("LOOP");
    List<PlStatement> body = statements(label, true);
    tokens.expect("END", "LOOP");
    endLabel(label);
    return body;
  }

  private PlStatement forLoop(int line, String label) throws StatementException {
    List<Target> targets = tokens.list(simple::target);
    tokens.expect("IN");
    if (tokens.at("EXECUTE")) {
      rules.checkSql(tokens);
    }
    boolean isReverse = tokens.accept("REVERSE");
    String first = tokens.until("..", "LOOP");
    if (!isReverse && tokens.at("LOOP")) {
      return new ForQuery(line, label, targets, first, loop(label));
    }
    tokens.require(targets.size() == 1 && targets.get(0).path().size() == 1);
    tokens.expect("..");
    String last = tokens.until("BY", "LOOP");
    String step = tokens.accept("BY") ? tokens.until("LOOP") : null;
    return new ForRange(
        line, label, targets.get(0).path().get(0), isReverse, first, last, step, loop(label));
  }

  private PlStatement forEach(int line, String label) throws StatementException {
    Target target = simple.target();
    tokens.accept("SLICE", "0");
    if (tokens.atAny("SLICE", ",")) {
      throw Refusal.unsupported(
          "FOREACH over slices or rows is not supported; use an array of scalars");
    }
    tokens.expect("IN", "ARRAY");
    return new ForEach(line, label, target, tokens.until("LOOP"), loop(label));
  }

  private PlStatement exit(int line) throws StatementException {
    String keyword = tokens.next();
    boolean isContinue = keyword.equals("CONTINUE");
    String label = tokens.atAny(";", "WHEN") ? null : tokens.name();
    Enclosing target =
        enclosing.stream()
            .filter(each -> label == null ? each.isLoop() : label.equals(each.label()))
            .findFirst()
            .orElse(null);
    if (target == null || (isContinue && !target.isLoop())) {
      throw Refusal.of(
          Refusal.SYNTAX,
          keyword + " is not inside a loop" + (label == null ? "" : " named " + label));
    }
    return new Exit(line, isContinue, label, tokens.accept("WHEN") ? tokens.until() : null);
  }
}
