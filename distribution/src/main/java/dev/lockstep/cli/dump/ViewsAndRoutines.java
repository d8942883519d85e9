package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.dumpformat.RoutineSignature;
import dev.lockstep.importer.meaning.MergedStars;
import dev.lockstep.importer.meaning.SqliteMeaning;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.FoldedStatement;
import dev.lockstep.sql.syntax.ViewOptions;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes the views and routines, each after those that it uses. */
final class ViewsAndRoutines {
  private final Snapshot snapshot;
  private final DumpedSchema schema;
  private final Dependencies dependencies;
  private final PostgresText text;
  private final DumpWriter out;
  private final DumpReport report;
  private final Set<DumpedObject> visited = new HashSet<>();

  private final List<DumpedObject> materialized = new ArrayList<>();

  /** Who gets each object that is in the dump. */
  private final Map<DumpedObject, Audience> audiences = new HashMap<>();

  ViewsAndRoutines(
      Snapshot snapshot,
      DumpedSchema schema,
      PostgresText text,
      DumpWriter out,
      DumpReport report) {
    this.snapshot = snapshot;
    this.schema = schema;
    this.dependencies = new Dependencies(schema);
    this.text = text;
    this.out = out;
    this.report = report;
  }

  /** Returns who gets a view or routine, or null if it is left out. Call {@link #write} first. */
  Audience audienceOf(DumpedObject object) {
    return audiences.get(object);
  }

  void write() throws IOException, SQLException {
    for (DumpedObject object : schema.all(Kind.VIEW, Kind.ROUTINE)) {
      write(object);
    }
  }

  /** Writes the functions that tables or indexes call, which must exist before those. */
  void writeCalledBy(List<DumpedObject> callers) throws IOException, SQLException {
    for (DumpedObject caller : callers) {
      for (DumpedObject used : dependencies.of(caller)) {
        if (used.kind() == Kind.ROUTINE && visited.add(used)) {
          writeCalledBy(List.of(used));
          writeRoutine(used, null);
        }
      }
    }
  }

  /** Returns the materialized views in the dump, each after those that it reads. */
  List<DumpedObject> materialized() {
    return materialized;
  }

  private void write(DumpedObject object) throws IOException, SQLException {
    if (!visited.add(object)) {
      return;
    }
    String obstacle = null;
    for (DumpedObject used : dependencies.of(object)) {
      if (used.kind() == Kind.VIEW || used.kind() == Kind.ROUTINE) {
        write(used);
      }
      if (used.kind() == Kind.FEED
          || used.kind() == Kind.VIRTUAL_TABLE
          || audiences.get(used) == Audience.LOCKSTEP) {
        obstacle = nameOf(used);
      }
    }
    if (object.materialized() != null) {
      writeMaterialized(object, obstacle);
    } else if (object.kind() == Kind.VIEW) {
      writeView(object, obstacle);
    } else {
      writeRoutine(object, obstacle);
    }
  }

  private void writeView(DumpedObject view, String usedObstacle) throws IOException, SQLException {
    List<String> columns = columnsOf(view);
    if (columns.isEmpty()) {
      return;
    }
    Definition.CreateView tree = (Definition.CreateView) view.tree();
    String query = queryOf(view);
    Words words = Words.of(view.written());
    int open = tree.head().name().span().endToken(words.tokens());
    String rest =
        (tree.columns().isEmpty() ? "" : " " + words.text(open, words.close(open) + 1))
            + ViewOptions.ofStored(view.stored()).clause()
            + " AS "
            + query;
    String sql = "CREATE VIEW " + view.quotedName() + text.respelled(rest);
    out.gap();
    Audience audience =
        choose(view, "view", usedObstacle == null ? text.obstacleIn(query) : usedObstacle);
    if (hasNamesOfSqlite(view, columns)) {
      if (audience == Audience.BOTH) {
        out.statement(Audience.POSTGRESQL, sql);
      }
      String own = "CREATE VIEW " + SqlNames.quoted(view.name()) + rest;
      out.statement(Audience.LOCKSTEP, SqliteMeaning.withColumns(own, snapshot.connection()));
    } else {
      out.statement(audience, sql);
    }
  }

  /** Returns a view's query. A star that SQLite runs as it is written has SQLite's columns. */
  private String queryOf(DumpedObject view) throws SQLException {
    String query = ((Definition.CreateView) view.tree()).query().span().in(view.written());
    return MergedStars.likeStored(query, view.stored(), snapshot.connection());
  }

  private void writeMaterialized(DumpedObject view, String usedObstacle)
      throws IOException, SQLException {
    DumpedObject source = view.query();
    if (columnsOf(source).isEmpty()) {
      return;
    }
    String query = queryOf(source);
    DumpedTable table = DumpedTable.read(view);
    String columns = table.list(table.columns().stream().map(DumpedTable.Column::name).toList());
    out.gap();
    out.statement(
        choose(view, "view", usedObstacle == null ? text.obstacleIn(query) : usedObstacle),
        "CREATE MATERIALIZED VIEW %s %s AS %s WITH NO DATA"
            .formatted(view.quotedName(), columns, text.respelled(query)));
    materialized.add(view);
  }

  /** Returns no columns for a view that has lost a table, and reports it. */
  private List<String> columnsOf(DumpedObject view) throws SQLException {
    try {
      return snapshot.texts("SELECT name FROM pragma_table_info(?) ORDER BY cid", view.name());
    } catch (SQLException e) {
      if (!Set.of("42P01", "42703", "42883").contains(String.valueOf(e.getSQLState()))) {
        throw e;
      }
      report.leftOut("view " + view.name() + ", which is invalid: " + e.getMessage());
      return List.of();
    }
  }

  /** Whether PostgreSQL's rules would give the view or its columns other names than they have. */
  private static boolean hasNamesOfSqlite(DumpedObject view, List<String> columns) {
    String sql = view.written();
    String folded = FoldedStatement.of(sql).sql();
    return !view.name().equals(view.postgresName())
        || columns.stream()
            .filter(name -> sql.contains(name) && !sql.contains(SqlNames.quoted(name)))
            .anyMatch(name -> !folded.contains(name) || !name.matches("(?U)[\\w$]+"));
  }

  private void writeRoutine(DumpedObject object, String obstacle) throws IOException {
    List<String> path = schema.model().pathOf(object.model().routine());
    RoutineView view = object.routineView().withPath(path);
    String signature = RoutineSignature.of(view.routine());
    out.gap();
    Audience audience = choose(object, "routine", obstacle);
    if (SearchPath.isRelative(path)) {
      // PostgreSQL would skip these names, and search only the other schemas.
      if (audience == Audience.BOTH) {
        out.statement(Audience.POSTGRESQL, view.withPath(null).definition());
      }
      out.statement(Audience.LOCKSTEP, view.definition());
    } else {
      out.statement(audience, view.definition());
    }
    if (view.comment() != null) {
      out.statement(audience, "COMMENT ON " + signature + " IS " + Words.string(view.comment()));
    }
    if (!view.isEnabled()) {
      out.statement(audience, "REVOKE EXECUTE ON " + signature + " FROM PUBLIC");
    }
  }

  private Audience choose(DumpedObject object, String noun, String obstacle) {
    if (obstacle != null) {
      report.onlyLockstep(noun + " " + nameOf(object) + ", which uses " + obstacle);
    }
    audiences.put(object, obstacle == null ? Audience.BOTH : Audience.LOCKSTEP);
    return audiences.get(object);
  }

  private static String nameOf(DumpedObject object) {
    return object.kind() == Kind.ROUTINE ? object.routineView().routineName() : object.name();
  }
}
