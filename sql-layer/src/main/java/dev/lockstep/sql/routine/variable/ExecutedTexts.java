package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the text of each EXECUTE in a trigger's function, for one operation. Replicas never
 * translate, so that text must be known before the function runs. Constant propagation follows the
 * body, and keeps the SQL of each variable whose value is the same on all paths.
 */
public final class ExecutedTexts {
  /** What stands for a variable whose value is unknown. No query that names it is constant. */
  private static final String UNKNOWN = "lockstep_unknown";

  private static final Pattern OWN_TABLE = Pattern.compile("(?i)\\bTG_RELID\\s*::\\s*regclass\\b");

  /** Keeps a chain such as {@code a := a || a} from growing without end. */
  private static final int CHARACTERS_MAX = 1 << 16;

  private final Catalog catalog;
  private final Namespace namespace;
  private final Constants constants;

  /** The expression of each EXECUTE that the operation can reach, with its variables replaced. */
  private final IdentityHashMap<PlStatement, String> expressions = new IdentityHashMap<>();

  /** The variables that can be followed, with their types. */
  private final Map<String, String> types = new TreeMap<>(SqlNames.ORDER);

  /** Follows the body of a function, whose names have their meaning in {@code namespace}. */
  public ExecutedTexts(
      Routine function,
      FunctionTrigger trigger,
      String operation,
      Catalog catalog,
      Namespace namespace,
      Constants constants)
      throws SQLException {
    this.catalog = catalog;
    this.namespace = namespace;
    this.constants = constants;
    List<PlStatement> all = function.body().flattened();
    if (all.stream().anyMatch(each -> each.execute() != null)) {
      findVariables(all);
      follow(function.body(), new HashMap<>(TriggerConstants.of(trigger, operation, catalog)));
    }
  }

  /** Returns what an EXECUTE runs, or null if the operation cannot reach it. */
  public ExecutedStatement of(PlStatement statement) throws StatementException, SQLException {
    if (!expressions.containsKey(statement)) {
      return null;
    }
    String expression = expressions.get(statement);
    String text = expression.contains(UNKNOWN) ? null : constants.textOf(expression);
    if (text == null) {
      throw Refusal.unsupported(
          "in a trigger function, the text of EXECUTE must follow from the trigger's table and"
              + " arguments, and not be NULL; pass other values with USING");
    }
    Words words = Words.of(statement.execute());
    return ExecutedStatement.of(
        text,
        using(words) == words.size()
            ? List.of()
            : words.items(using(words) + 1, words.size()).stream().map(words::text).toList());
  }

  private static int using(Words words) {
    int at = 1;
    while (at < words.size() && !words.are(at, "USING")) {
      at = words.isSymbol(at, '(') ? Math.max(at, words.close(at)) + 1 : at + 1;
    }
    return Math.min(at, words.size());
  }

  /** Only a variable with one declaration and no alias is followed. */
  private void findVariables(List<PlStatement> all) {
    Set<String> seen = new TreeSet<>(SqlNames.ORDER);
    Set<String> excluded = new TreeSet<>(SqlNames.ORDER);
    for (PlStatement statement : all) {
      if (statement instanceof PlStatement.ForRange loop) {
        excluded.add(loop.variable());
      } else if (statement instanceof PlStatement.Block block) {
        for (PlStatement.Declaration each : block.declarations()) {
          if (each instanceof PlStatement.Alias alias) {
            excluded.addAll(List.of(alias.name(), alias.target()));
          } else if (!seen.add(each.name())) {
            excluded.add(each.name());
          } else if (each instanceof PlStatement.Variable variable
              && variable.type().kind() == RoutineType.Kind.NAMED) {
            types.put(each.name(), variable.type().text());
          }
        }
      }
    }
    types.keySet().removeAll(excluded);
  }

  private void followAll(List<PlStatement> statements, Map<String, String> values)
      throws SQLException {
    for (PlStatement statement : statements) {
      follow(statement, values);
    }
  }

  private void follow(PlStatement statement, Map<String, String> values) throws SQLException {
    if (statement.execute() != null) {
      Words words = Words.of(statement.execute());
      expressions.put(
          statement,
          words.size() < 2 || words.are(1, "USING")
              ? UNKNOWN
              : resolved(words.text(1, using(words)), values));
    }
    if (statement instanceof PlStatement.Assign assign
        && assign.target().path().size() == 1
        && assign.target().subscript() == null) {
      assign(assign.target().path().get(0), assign.value(), values);
    } else if (statement instanceof PlStatement.If choice) {
      choose("", choice.branches(), choice.otherwise(), values);
    } else if (statement instanceof PlStatement.Case choice) {
      choose(
          choice.subject() == null ? "" : "(" + choice.subject() + ") IN ",
          choice.branches(),
          Objects.requireNonNullElse(choice.otherwise(), List.of()),
          values);
    } else if (statement instanceof PlStatement.Block block) {
      block(block, values);
    } else {
      forget(statement, values);
      followAll(statement.children(), new HashMap<>(values));
    }
  }

  private void block(PlStatement.Block block, Map<String, String> values) throws SQLException {
    for (PlStatement.Declaration each : block.declarations()) {
      assign(
          each.name(),
          each instanceof PlStatement.Variable variable && variable.initial() != null
              ? variable.initial()
              : "NULL",
          values);
    }
    followAll(block.body(), values);
    // An error or an EXIT can leave the body anywhere.
    if (block.label() != null || !block.handlers().isEmpty()) {
      forget(block, values);
    }
    for (PlStatement.Handler handler : block.handlers()) {
      followAll(handler.body(), new HashMap<>(values));
    }
  }

  private void assign(String name, String expression, Map<String, String> values)
      throws SQLException {
    String value = types.containsKey(name) ? resolved(expression, values) : UNKNOWN;
    String type = types.getOrDefault(name, "").replaceFirst("(?i)^name$", "TEXT");
    values.put(
        SqlNames.lower(name),
        value.contains(UNKNOWN) ? UNKNOWN : "CAST(" + value + " AS " + type + ")");
  }

  private void choose(
      String subject,
      List<PlStatement.Branch> branches,
      List<PlStatement> otherwise,
      Map<String, String> values)
      throws SQLException {
    List<List<PlStatement>> reachable = new ArrayList<>();
    boolean isDecided = false;
    for (int i = 0; i < branches.size() && !isDecided; i++) {
      Boolean holds = valueOf(resolved(subject + "(" + branches.get(i).condition() + ")", values));
      if (holds == null || holds) {
        reachable.add(branches.get(i).body());
        isDecided = holds != null;
      }
    }
    if (!isDecided) {
      reachable.add(otherwise);
    }
    Map<String, String> before = Map.copyOf(values);
    values.clear();
    for (List<PlStatement> body : reachable) {
      Map<String, String> after = new HashMap<>(before);
      followAll(body, after);
      after.forEach(
          (name, value) -> values.merge(name, value, (a, b) -> a.equals(b) ? a : UNKNOWN));
    }
  }

  private static Boolean valueOf(String condition) {
    try {
      return ConstantConditions.valueOf(
          new SqlParser(condition, Dialect.EXTENDED).parseExpression());
    } catch (StatementException reportedWhenCompiled) {
      return null;
    }
  }

  /** Forgets the values of all variables that a statement may assign. */
  private static void forget(PlStatement statement, Map<String, String> values) {
    for (PlStatement each : statement.flattened()) {
      targetsOf(each)
          .forEach(target ->
              target.path().forEach(name -> values.replace(SqlNames.lower(name), UNKNOWN)));
      if (each instanceof PlStatement.Sql call && call.keyword().equals("CALL")) {
        values.replaceAll((name, value) -> name.startsWith("tg_") ? value : UNKNOWN);
      }
    }
  }

  private static List<PlStatement.Target> targetsOf(PlStatement statement) {
    if (statement instanceof PlStatement.Assign assign) {
      return List.of(assign.target());
    } else if (statement instanceof PlStatement.Sql sql) {
      return sql.into();
    } else if (statement instanceof PlStatement.ForQuery loop) {
      return loop.targets();
    } else if (statement instanceof PlStatement.GetDiagnostics get) {
      return get.items().stream().map(PlStatement.Diagnostic::target).toList();
    }
    return statement instanceof PlStatement.ForEach loop ? List.of(loop.target()) : List.of();
  }

  private String resolved(String expression, Map<String, String> values) throws SQLException {
    Variables variables =
        new Variables() {
          @Override
          public String value(String qualifier, String name) {
            return qualifier == null ? values.get(name) : null;
          }

          @Override
          public Map<String, String> fields(String record) {
            return null;
          }
        };
    try {
      String named =
          NameResolution.ofExpression(
              OWN_TABLE
                  .matcher(expression)
                  .replaceAll(
                      "(quote_ident(TG_TABLE_SCHEMA) || '.' || quote_ident(TG_TABLE_NAME))"),
              namespace);
      String sql =
          VariableResolver.inExpression(
              TriggerConstants.withArgumentsFromOne(named),
              catalog,
              variables,
              Routine.VariableConflict.ERROR);
      return sql.length() > CHARACTERS_MAX ? UNKNOWN : sql;
    } catch (StatementException reportedWhenCompiled) {
      return UNKNOWN;
    }
  }
}
