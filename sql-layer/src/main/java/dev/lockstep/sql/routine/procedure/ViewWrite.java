package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.trigger.TableChange;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Timing;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compiles a write of a view with INSTEAD OF triggers. A query finds the rows, a loop passes each
 * through the triggers, and a last query counts or returns the rows that they have accepted.
 */
public final class ViewWrite {
  private final ParsedStatement statement;
  private final TableChange change;
  private final Unit unit;
  private final List<Unit.Translated> pieces = new ArrayList<>();

  private ViewWrite(ParsedStatement statement, Unit unit) {
    this.statement = statement;
    this.change = TableChange.of(statement.tree()).get(0);
    this.unit = unit;
  }

  /** Whether a statement, which may be null, fires an INSTEAD OF trigger. */
  public static boolean isMeantBy(ParsedStatement statement, Routines routines) {
    return statement != null && firesTrigger(statement.tree(), routines);
  }

  static boolean firesTrigger(StatementTree tree, Routines routines) {
    return TableChange.of(tree).stream()
        .anyMatch(change ->
            routines.triggersOf(change.table()).stream()
                .anyMatch(each -> each.isInsteadOf() && each.events().contains(change.event())));
  }

  /** Makes a program of a client's statement. */
  public static AnalyzedStatement ofClient(
      String written, Catalog catalog, StatementTranslator translator)
      throws StatementException, SQLException {
    NumberedCall call = NumberedCall.of(written, catalog);
    ProgramCompiler program = new ProgramCompiler(catalog, translator, call.parameters());
    try {
      ViewWrite write = new ViewWrite(VariableResolver.parse(call.sql()), program.main);
      Unit.Translated result = write.compile();
      program.main.answer(result);
      AnalyzedStatement whole = program.build(List.of()).inPlaceOf(result.statement());
      BoundValues bound = program.main.bound;
      return write.returning().isEmpty()
          ? whole.withMode(bound.effects(written, List.of()), List.of())
          : whole.withMode(bound.effectsOfPieces(written, write.pieces), whole.columns());
    } catch (StatementException e) {
      throw e.withoutPlace().withoutProbe();
    }
  }

  /** Runs a routine's statement, and returns its rows. */
  static Rows inRoutine(ParsedStatement statement, Unit unit)
      throws StatementException, SQLException {
    ViewWrite write = new ViewWrite(statement, unit);
    Rows rows = new Rows.OfStatement(unit, write.compile());
    return write.returning().isEmpty() ? new Rows.Counted(rows) : rows;
  }

  /** Runs the triggers, and returns the query for the result. */
  private Unit.Translated compile() throws StatementException, SQLException {
    StatementTree.Target target = target();
    int privilege = Privilege.valueOf(change.event().name()).bit();
    unit.program.require(RequiredRights.toUse(change.table(), privilege).as(unit.actor));
    List<Field> fields = TriggerUnit.fieldsOf(target.table(), unit);
    pieces.add(
        unit.translate(new ViewRows(statement.sql(), fields, unit).of(statement.tree(), target)));
    int rows = unit.code.register();
    unit.compute("SELECT ?", List.of(unit.open(pieces.get(0))), List.of(rows));
    int loop = loopOver(fields);
    int accepted = unit.code.register();
    fireForStatement(Timing.BEFORE);
    unit.code.add(line -> new Op.Call(line, loop, List.of(rows), List.of(), accepted));
    fireForStatement(Timing.AFTER);
    String outputs =
        returning().stream()
            .map(each -> each.span().in(statement.sql()))
            .collect(Collectors.joining(", "));
    pieces.add(
        unit.translate(
            "%sSELECT %s FROM (%s) AS %s"
                .formatted(
                    outputs.isEmpty() ? "" : statement.sql().substring(0, target.span().start()),
                    outputs.isEmpty() ? "1" : outputs,
                    PackedQuery.of(fields, "?" + (accepted + 1)),
                    Words.name(target.alias()))));
    return pieces.get(1);
  }

  /** Returns the statement's target, or refuses a form that a view cannot take. */
  private StatementTree.Target target() throws StatementException, SQLException {
    StatementTree.Target target = null;
    if (statement.tree() instanceof StatementTree.Insert insert && insert.upserts().isEmpty()) {
      target = insert.target();
    } else if (statement.tree() instanceof StatementTree.SearchedChange search
        && !search.limited()) {
      target = search.target();
    }
    if (target == null || target.resolution() != null) {
      throw Refusal.unsupported(
          "MERGE, ON CONFLICT, OR and LIMIT cannot fire the INSTEAD OF triggers of %s; use a plain INSERT, UPDATE or DELETE"
              .formatted(change.table()));
    } else if (!change.ofSqliteTriggers(unit.catalog).isEmpty()) {
      throw Refusal.unsupported(
          "the view %s also has a trigger with BEGIN and END; let all execute functions"
              .formatted(change.table()));
    } else if (returnsJoinedTable()) {
      throw Refusal.unsupported(
          "with INSTEAD OF triggers, RETURNING cannot read joined tables; return columns of "
              + change.table());
    }
    return target;
  }

  private boolean returnsJoinedTable() {
    return statement.tree() instanceof StatementTree.SearchedChange search
        && !search.from().isEmpty()
        && search.returning().stream()
            .map(QueryTree.Output::expression)
            .anyMatch(each ->
                each.qualifier() == null
                    ? each.form() == Form.STAR
                    : !SqlNames.same(each.qualifier(), search.target().alias()));
  }

  private List<QueryTree.Output> returning() {
    return statement.tree() instanceof StatementTree.Insert insert
        ? insert.returning()
        : ((StatementTree.SearchedChange) statement.tree()).returning();
  }

  /** Adds the routine that takes the packed rows, and emits those that all triggers return. */
  private int loopOver(List<Field> fields) throws StatementException, SQLException {
    Unit loop = new Unit(unit.program, 0);
    Slot packed = loop.code.slot(VariableType.TEXT);
    List<Field> both =
        IntStream.range(0, 2 * fields.size())
            .mapToObj(i -> new Field("c" + i, fields.get(i % fields.size()).type()))
            .toList();
    List<Slot> row = loop.code.slots(both);
    boolean deletes = change.event() == Definition.Event.DELETE;
    List<Slot> result =
        deletes ? row.subList(0, fields.size()) : row.subList(fields.size(), row.size());
    List<Integer> returned = new ArrayList<>(List.of(loop.code.register()));
    returned.addAll(deletes ? List.of() : Slot.registers(result));
    Assembler.Label end = new Assembler.Label();
    Assembler.Label next =
        new Rows.OfStatement(loop, loop.translate(PackedQuery.of(both, packed.sql())))
            .loop(row, end);
    for (int trigger : triggers(Timing.INSTEAD_OF)) {
      loop.code.add(line -> new Op.Call(line, trigger, Slot.registers(row), returned, Op.NONE));
      loop.code.jumpUnless(returned.get(0), next);
    }
    loop.code.emit(result);
    loop.code.jump(next);
    loop.code.place(end);
    return unit.program.addHelper(loop);
  }

  private void fireForStatement(Timing timing) throws SQLException {
    for (int trigger : triggers(timing)) {
      unit.code.add(line -> new Op.Call(line, trigger, List.of(), List.of(), Op.NONE));
    }
  }

  private List<Integer> triggers(Timing timing) throws SQLException {
    List<Integer> units = new ArrayList<>();
    for (FunctionTrigger each : unit.catalog.routines().triggersOf(change.table())) {
      if (each.kind().timing() == timing
          && change.fires(each.events(), each.columns(), unit.catalog)) {
        units.add(unit.program.addTrigger(each, change.event().name(), unit));
      }
    }
    return units;
  }
}
