package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.WritingWith.Piece;
import dev.lockstep.sql.syntax.WritingWith.Table;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a program of a statement whose common tables change rows. Each of these runs as a statement
 * of its own, and those that follow read its rows from a register. The main statement is the
 * program's {@code Op.Answer}. {@link WriteOrder} refuses what this order would answer otherwise
 * than PostgreSQL.
 */
public final class WritingCommonTables {
  private static final String MAIN = "the main statement";

  /** Ends a translation whose pieces cannot run in order. */
  private static final class Conflict extends Exception {
    private static final long serialVersionUID = 1L;

    Conflict(String message) {
      super(message, null, false, false);
    }
  }

  private final WritingWith statement;
  private final EditedText text;
  private final ProgramCompiler program;
  private final WriteOrder order;

  /** The common tables that have run, so that their entries read a register. */
  private final Set<Table> computed = new HashSet<>();

  private final List<Unit.Translated> pieces = new ArrayList<>();

  private WritingCommonTables(WritingWith statement, String sql, ProgramCompiler program) {
    this.statement = statement;
    this.text = new EditedText(sql);
    this.program = program;
    this.order = new WriteOrder(program.catalog, program.translator);
  }

  /** Whether a statement begins with a WITH clause in which a common table locks rows. */
  public static boolean locksIn(StatementShape shape) {
    try {
      return shape.word(0).equals("WITH")
          && WritingWith.parse(shape.sql()).tables().stream().anyMatch(each -> each.body().locks());
    } catch (StatementException invalid) {
      return false;
    }
  }

  /** Translates a statement that {@link WritingWith#isMeantBy} or {@link #locksIn} accepts. */
  public static AnalyzedStatement translate(
      String written, Catalog catalog, StatementTranslator translator)
      throws StatementException, SQLException {
    // Only the client's own text gives a syntax error its place.
    WritingWith.parse(written);
    NumberedCall call = NumberedCall.of(written, catalog);
    WritingWith statement = WritingWith.parse(call.sql());
    String conflict = "";
    for (boolean readsFirst : List.of(false, true)) {
      try {
        ProgramCompiler program = new ProgramCompiler(catalog, translator, call.parameters());
        return new WritingCommonTables(statement, call.sql(), program).compile(written, readsFirst);
      } catch (Conflict e) {
        conflict = e.getMessage();
      } catch (StatementException e) {
        throw e.withoutPlace().withoutProbe();
      }
    }
    throw Refusal.unsupported(conflict);
  }

  /**
   * Writes the program.
   *
   * @param readsFirst whether all queries that need no write's rows run before the first write.
   *     Otherwise only those do that several pieces use, since their rows are kept in memory
   */
  private AnalyzedStatement compile(String written, boolean readsFirst)
      throws StatementException, SQLException, Conflict {
    checkNames();
    List<Piece> roots = new ArrayList<>();
    statement.tables().stream().map(Table::body).filter(Piece::writes).forEach(roots::add);
    roots.add(statement.main());
    List<Table> later = new ArrayList<>();
    for (Table table : statement.tables()) {
      List<Piece> users = roots.stream().filter(root -> usedBy(root).contains(table)).toList();
      boolean isLate = !users.isEmpty() && !users.equals(roots.subList(0, 1));
      boolean isLocked =
          table.body().locks() && !users.isEmpty() && (isLate || !takesLockingSubquery(roots));
      if (table.body().writes() || followsWrite(table.body())) {
        if (table.body().writes() || users.size() > 1 || isLocked) {
          later.add(table);
        }
      } else if (users.size() > 1 || (readsFirst && isLate) || isLocked) {
        compute(table);
      }
    }
    if (readsFirst) {
      computeIndependentSelects();
    }
    for (Table table : later) {
      compute(table);
    }
    Unit.Translated main = translate(MAIN, statement.main());
    program.main.answer(main);
    AnalyzedStatement whole = program.build(List.of()).inPlaceOf(main.statement());
    return whole.withMode(program.main.bound.effectsOfPieces(written, pieces), whole.columns());
  }

  /** Whether the first write can lock the rows of its only common table by itself. */
  private boolean takesLockingSubquery(List<Piece> roots) {
    return roots.size() > 1
        && roots.get(0).tree() instanceof StatementTree.SearchedChange
        && usedBy(roots.get(0)).size() == 1;
  }

  private void checkNames() throws StatementException {
    Set<String> names = new HashSet<>();
    for (Table table : lastToFirst()) {
      String name = SqlNames.lower(table.name());
      Set<String> sources = table.body().sources();
      if (statement.isRecursive()
          && (!Collections.disjoint(sources, names)
              || (table.body().writes() && sources.contains(name)))) {
        throw Refusal.unsupported(
            "beside a CTE that changes rows, %s can only read those before it"
                .formatted(table.name()));
      } else if (!names.add(name)) {
        throw Refusal.of(SqlState.DUPLICATE_ALIAS, "duplicate WITH table name: " + table.name());
      }
    }
  }

  /** Returns the common tables that a piece needs, in their order. */
  private List<Table> usedBy(Piece piece) {
    Set<String> names = new HashSet<>(piece.sources());
    List<Table> used = new ArrayList<>();
    for (Table table : lastToFirst()) {
      if (table.span().end() <= piece.span().start()
          && names.contains(SqlNames.lower(table.name()))) {
        used.add(0, table);
        if (!table.body().writes() && !computed.contains(table)) {
          names.addAll(table.body().sources());
        }
      }
    }
    return used;
  }

  private List<Table> lastToFirst() {
    List<Table> tables = new ArrayList<>(statement.tables());
    Collections.reverse(tables);
    return tables;
  }

  private boolean followsWrite(Piece piece) {
    return usedBy(piece).stream().anyMatch(table -> table.body().writes());
  }

  private void compute(Table table) throws StatementException, SQLException, Conflict {
    Piece body = table.body();
    Unit.Translated translated =
        statement.isRecursive() && body.sources().contains(SqlNames.lower(table.name()))
            ? translate(table.name(), body, recursion(table))
            : translate(table.name(), body);
    String rows = rowsOf(translated);
    if (rows != null) {
      text.replace(table.span(), text.original(table.head()) + " AS MATERIALIZED (" + rows + ")");
    } else if (Stream.concat(
            statement.tables().stream().map(Table::body), Stream.of(statement.main()))
        .anyMatch(piece -> usedBy(piece).contains(table))) {
      throw Refusal.unsupported("the CTE %s has no RETURNING clause".formatted(table.name()));
    }
    computed.add(table);
  }

  private String recursion(Table table) {
    List<Table> tables = new ArrayList<>(usedBy(table.body()));
    tables.add(table);
    return with(tables) + "SELECT * FROM " + SqlNames.quoted(table.name());
  }

  /** Runs the SELECTs of a UNION that need no write's rows, as in "insert it, or else find it". */
  private void computeIndependentSelects() throws StatementException, SQLException, Conflict {
    for (Piece select : statement.combinedSelects()) {
      if (!followsWrite(select)) {
        text.replace(select.span(), rowsOf(translate(MAIN, select)));
      }
    }
  }

  /** Runs a piece, and returns the query that reads its rows, or null if it returns none. */
  private String rowsOf(Unit.Translated piece) throws StatementException, SQLException {
    int cursor = program.main.open(piece);
    List<String> cells = new ArrayList<>();
    List<Field> fields = Field.of(piece.statement());
    List<ResultColumn> described =
        piece.statement().mode().description().padded(fields.size(), 0).columns();
    for (int i = 0; i < fields.size(); i++) {
      String label = Objects.requireNonNullElse(described.get(i).label(), fields.get(i).name());
      cells.add(
          "%s(lockstep_rows.value, %s, %s) AS %s"
              .formatted(
                  PackedRows.CELL,
                  i,
                  sample(fields.get(i), described.get(i)),
                  SqlNames.quoted(label)));
    }
    return cells.isEmpty()
        ? null
        : "SELECT %s FROM json_each(?%s) AS lockstep_rows"
            .formatted(String.join(", ", cells), cursor + 1);
  }

  /** Returns a NULL of a column's type. Only its description knows the width of some numbers. */
  private static String sample(Field field, ResultColumn described) {
    String declaration = described.type().declaration();
    if (declaration.equals("FLOAT4")) {
      return "CAST(NULL AS FLOAT4)";
    } else if (field.type().isKey() && declaration.matches("SERIAL|INTEGER")) {
      return VariableType.INTEGER.typed("NULL");
    }
    return field.type().typed("NULL");
  }

  private Unit.Translated translate(String name, Piece piece)
      throws StatementException, SQLException, Conflict {
    String with = with(usedBy(piece));
    String sql = text.current(piece.span());
    if (piece.hasWith() && !with.isEmpty()) {
      if (piece.writes()) {
        throw Refusal.unsupported(
            "%s cannot have a WITH clause and also read the outer one; join the two"
                .formatted(name));
      }
      sql = "SELECT * FROM (" + sql + ") AS lockstep_rows";
    }
    return translate(name, piece, with + sql);
  }

  private Unit.Translated translate(String name, Piece piece, String sql)
      throws StatementException, SQLException, Conflict {
    if (ViewWrite.firesTrigger(piece.tree(), program.catalog.routines())) {
      throw Refusal.unsupported(
          "INSTEAD OF triggers cannot fire in or beside a CTE that changes or locks rows; write"
              + " to the view in a statement of its own");
    }
    Unit.Translated translated = program.main.translate(sql);
    Set<String> sources = new HashSet<>(piece.relations());
    usedBy(piece).stream()
        .filter(table -> !computed.contains(table))
        .forEach(table -> sources.addAll(table.body().relations()));
    String conflict = order.add(name, piece.tree(), sources, translated.statement());
    if (conflict != null) {
      throw new Conflict(conflict);
    }
    pieces.add(translated);
    return translated;
  }

  private String with(List<Table> tables) {
    return tables.isEmpty()
        ? ""
        : tables.stream()
            .map(table -> text.current(table.span()))
            .collect(
                Collectors.joining(
                    ", ", statement.isRecursive() ? "WITH RECURSIVE " : "WITH ", " "));
  }
}
