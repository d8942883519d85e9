package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the user's names for the aliases and indexes in SQLite's plan. */
public final class PlanNames {
  private static final String AUTOMATIC_INDEX = "sqlite_autoindex_";

  private final Connection connection;
  private final Catalog catalog;
  private final List<TableRead> reads;

  public PlanNames(Connection connection, List<TableRead> reads) throws SQLException {
    this.connection = connection;
    this.catalog = SchemaReader.catalogOf(connection);
    this.reads = reads;
  }

  /** Returns the places in the statement that a step may stand for. */
  List<TableRead> readsOf(PlanStep.Access access) {
    return reads.stream().filter(read -> SqlNames.same(read.alias(), access.name())).toList();
  }

  /** Returns the stored table that a step reads, or null if it is unknown or no such table. */
  @Nullable CatalogTable tableOf(PlanStep.Access access) throws SQLException {
    List<String> names =
        access.index() == null
            ? List.of()
            : texts("SELECT tbl_name FROM sqlite_schema WHERE name = ?", access.index());
    // An index that is being tried exists only in the copy of the schema.
    if (names.isEmpty()) {
      names =
          readsOf(access).stream().map(read -> SqlNames.lower(read.table())).distinct().toList();
    }
    if (names.size() > 1) {
      return null;
    }
    CatalogTable table = catalog.table(names.isEmpty() ? access.name() : names.get(0));
    return table == null || table.createTable() == null ? null : table;
  }

  /** Names an index that SQLite keeps for a constraint after that constraint. */
  String ofIndex(CatalogTable table, @Nullable String index) throws SQLException {
    if (index != null && !index.startsWith(AUTOMATIC_INDEX)) {
      return index;
    }
    List<String> columns =
        index == null ? null : texts("SELECT lower(name) FROM pragma_index_info(?)", index);
    ConstraintNames names = new ConstraintNames(table.model());
    return names.constraints().stream()
        .filter(key ->
            key.kind() == TableModel.Kind.PRIMARY_KEY
                ? columns == null || columns.equals(names.columnsOf(key))
                : key.kind() == TableModel.Kind.UNIQUE && names.columnsOf(key).equals(columns))
        .map(names::of)
        .findFirst()
        .orElse(Objects.requireNonNullElse(index, "rowid"));
  }

  /** Returns the inverted index whose postings a step reads, or null. */
  @Nullable InvertedIndex invertedIndexOf(PlanStep.Access access) throws SQLException {
    if (!access.name().startsWith(InternalTables.POSTINGS_PREFIX)) {
      return null;
    }
    return catalog.indexesWith(InvertedIndex.MARK).stream()
        .flatMap(sql -> Stream.ofNullable(InvertedIndex.of(sql)))
        .filter(index -> index.postings().equals(access.name()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the indexes on a column that have no entries, such as one USING gin of 0.4.0. */
  List<String> emptyIndexesOn(CatalogTable table, String column) throws SQLException {
    List<String> names = new ArrayList<>();
    for (SchemaObject index : catalog.indexesOf(table.name())) {
      if (GinDefinition.isEmpty(index.parsedStored())
          && InvertedIndex.of(index.stored().sql()) == null
          && texts("SELECT lower(name) FROM pragma_index_info(?)", index.stored().name())
              .contains(SqlNames.lower(column))) {
        names.add(QualifiedName.localPart(index.stored().name()));
      }
    }
    return names;
  }

  /** Returns an index whose first key is this column, or null. */
  @Nullable String indexOn(CatalogTable table, String column) throws SQLException {
    CatalogTable.Column stored = table.column(column);
    if (stored != null && stored.rowid()) {
      return ofIndex(table, null);
    }
    List<String> indexes =
        texts(
            "SELECT i.name FROM pragma_index_list(?) AS i, pragma_index_info(i.name) AS c"
                + " WHERE c.seqno = 0 AND c.name = ? COLLATE NOCASE ORDER BY i.partial, i.name",
            table.name(),
            column);
    return indexes.isEmpty() ? null : ofIndex(table, indexes.get(0));
  }

  private List<String> texts(String sql, String... parameters) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        query.setString(i + 1, parameters[i]);
      }
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          texts.add(rows.getString(1));
        }
      }
    }
    return texts;
  }
}
