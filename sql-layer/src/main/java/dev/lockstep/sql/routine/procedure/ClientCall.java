package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/** Translates the statements with which a client runs a routine. */
public record ClientCall(Catalog catalog, StatementTranslator translator) {

  /** Whether a query only returns what one function gives. */
  public boolean isLoneCall(ParsedStatement query) {
    return FunctionSource.of(query, catalog.routines()) != null;
  }

  /** Whether a query has no FROM and calls a routine, so that a program could evaluate it. */
  public boolean hasOnlyValues(ParsedStatement query) {
    return query.tree() instanceof StatementTree.Read
        && CallHoisting.evaluatedOnce(query.tree()).stream()
            .anyMatch(
                value -> value.contains(node -> FunctionSource.isCall(node, catalog.routines())));
  }

  /**
   * Whether a query without FROM computes with a sequence's next value, as only a program can. It
   * must have no parameter, on which the type of a result could depend.
   */
  public boolean computesWithNextValue(ParsedStatement query) {
    List<Expression> values = CallHoisting.evaluatedOnce(query.tree());
    return query.tree() instanceof StatementTree.Read
        && values.stream().anyMatch(value -> value.contains(node -> node.isCallOf("nextval")))
        && values.stream()
            .noneMatch(value -> value.contains(node -> node.form() == Form.PARAMETER));
  }

  /** Translates a DO block. */
  public AnalyzedStatement block(Routine block) throws StatementException, SQLException {
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    int index = program.add(block, program.main);
    program.main.code.add(line -> new Op.Call(line, index, List.of(), List.of(), Op.NONE));
    return statement(program, block.sql(), List.of());
  }

  /** Translates a CALL, or a query that one of the tests above accepts. */
  public AnalyzedStatement call(String written) throws StatementException, SQLException {
    Words words = new Words(written, ClientTokens.of(written));
    NumberedCall numbered = NumberedCall.of(written, catalog);
    String sql = numbered.sql();
    ProgramCompiler program = new ProgramCompiler(catalog, translator, numbered.parameters());
    try {
      List<Field> columns =
          words.are(0, "CALL")
              ? procedure(sql.substring(words.tokens().get(0).end()), program.main)
              : query(labelled(sql), program.main);
      return statement(program, written, columns);
    } catch (StatementException e) {
      throw e.withoutPlace().withoutProbe();
    }
  }

  private static List<Field> procedure(String call, Unit unit)
      throws StatementException, SQLException {
    Calls.Outcome outcome = unit.calls.procedure(call);
    if (!outcome.columns().isEmpty()) {
      unit.code.emit(outcome.outputs());
    }
    return outcome.columns();
  }

  private static List<Field> query(String sql, Unit unit) throws StatementException, SQLException {
    Rows rows = Rows.of(sql, unit, false);
    List<Slot> row = unit.code.slots(rows.columns());
    Assembler.Label end = new Assembler.Label();
    Assembler.Label next = rows.loop(row, end);
    unit.code.emit(row);
    unit.code.jump(next);
    unit.code.place(end);
    return rows.columns();
  }

  /** Gives the results aliases, so that hoisting their calls does not change their labels. */
  private String labelled(String sql) throws StatementException {
    StatementTree tree = ParsedStatement.of(sql, Dialect.EXTENDED).tree();
    QueryTree.Select select = ((StatementTree.Read) tree).query().selects().get(0);
    EditedText text = new EditedText(sql);
    for (QueryTree.Output output : select.outputs()) {
      if (output.alias() == null && select.from().isEmpty() && !select.isValues()) {
        String value = output.span().in(sql);
        String label = PostgresLabels.of(output);
        text.replace(output.span(), value + " AS " + SqlNames.quoted(label));
      }
    }
    return text.current();
  }

  private static AnalyzedStatement statement(
      ProgramCompiler program, String sql, List<Field> columns)
      throws StatementException, SQLException {
    AnalyzedStatement statement = program.build(columns).toStatement();
    return statement.withMode(program.main.bound.effects(sql, columns), statement.columns());
  }
}
