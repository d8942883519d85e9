package dev.lockstep.hibernate;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Constraint;
import org.hibernate.mapping.ForeignKey;
import org.hibernate.mapping.Index;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.internal.StandardForeignKeyExporter;

/**
 * Creates each foreign key with an index. Without one, loading a collection would lock the rows of
 * all parents.
 */
final class IndexedForeignKeys extends StandardForeignKeyExporter {
  private final Dialect dialect;

  IndexedForeignKeys(Dialect dialect) {
    super(dialect);
    this.dialect = dialect;
  }

  @Override
  public String[] getSqlCreateStrings(
      ForeignKey key, Metadata metadata, SqlStringGenerationContext context) {
    String[] constraint = super.getSqlCreateStrings(key, metadata, context);
    if (constraint.length == 0 || hasIndex(key.getTable(), key.getColumns())) {
      return constraint;
    }
    String index =
        "create index if not exists %s on %s (%s)"
            .formatted(
                KeyNames.of("IX_", key.getTable(), key.getColumns()),
                context.format(key.getTable().getQualifiedTableName()),
                key.getColumns().stream()
                    .map(column -> column.getQuotedName(dialect))
                    .collect(Collectors.joining(", ")));
    return Stream.concat(Stream.of(index), Stream.of(constraint)).toArray(String[]::new);
  }

  private static boolean hasIndex(Table table, List<Column> columns) {
    Stream<Constraint> keys =
        Stream.concat(
            Stream.ofNullable(table.getPrimaryKey()), table.getUniqueKeys().values().stream());
    return columns.stream().anyMatch(Column::isUnique)
        || keys.anyMatch(key -> beginsWith(key.getColumns(), columns))
        || table.getIndexes().values().stream()
            .map(Index::getSelectables)
            .anyMatch(indexed -> beginsWith(indexed, columns));
  }

  private static boolean beginsWith(List<?> indexed, List<Column> columns) {
    return indexed.size() >= columns.size()
        && indexed.subList(0, columns.size()).containsAll(columns);
  }
}
