package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.TriggerKind;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The old and new rows of a statement trigger, which arrive packed in its first two registers. */
final class TransitionTables {
  private final List<Field> fields;

  /** The register of each table, by the table's name in lower case. */
  private final Map<String, Slot> tables = new HashMap<>();

  TransitionTables(TriggerKind kind, List<Field> fields, Assembler code) {
    this.fields = fields;
    if (!kind.isForEachRow()) {
      for (String name : Arrays.asList(kind.oldTable(), kind.newTable())) {
        Slot rows = code.slot(VariableType.TEXT);
        if (name != null) {
          tables.put(SqlNames.lower(name), rows);
        }
      }
    }
  }

  void declareIn(Scope scope) {
    tables.values().forEach(rows -> scope.declare(variableOf(rows), rows));
  }

  private static String variableOf(Slot rows) {
    return "lockstep_transition_" + rows.register();
  }

  /** Like {@link #inStatement}, for whatever may follow SELECT. */
  String inExpression(String sql) throws StatementException {
    return inStatement("SELECT " + sql).substring("SELECT ".length());
  }

  /** Replaces the tables by subqueries. They are materialized, so that a join can index them. */
  String inStatement(String sql) throws StatementException {
    if (tables.keySet().stream().noneMatch(SqlNames.lower(sql)::contains)) {
      return sql;
    }
    ParsedStatement statement = VariableResolver.parse(sql);
    Words words = Words.of(statement.sql());
    EditedText text = new EditedText(statement.sql());
    new TreeWalker<StatementException>() {
      @Override
      protected void join(QueryTree.Join join) throws StatementException {
        if (join.source() instanceof QueryTree.Named named
            && named.schema() == null
            && tables.containsKey(SqlNames.lower(named.name()))) {
          refuseHiding(words, named.name());
          String query =
              PackedQuery.of(fields, variableOf(tables.get(SqlNames.lower(named.name()))));
          text.replace(
              named.span(),
              "(WITH lockstep_changed AS MATERIALIZED (%s) SELECT * FROM lockstep_changed)%s"
                  .formatted(
                      query, join.alias() == null ? " AS " + text.original(named.span()) : ""));
        }
        super.join(join);
      }
    }.statement(statement.tree());
    return text.current();
  }

  private static void refuseHiding(Words words, String name) throws StatementException {
    for (int i = 1; i < words.size(); i++) {
      int as = words.isSymbol(i + 1, '(') ? words.close(i + 1) + 1 : i + 1;
      if (SqlNames.same(name, words.unquoted(i))
          && words.are(as, "AS")
          && (words.isSymbol(as + 1, '(') || words.isOneOf(as + 1, "NOT", "MATERIALIZED"))) {
        throw Refusal.unsupported(
            "a CTE cannot have the name of the transition table " + name + "; rename it");
      }
    }
  }
}
