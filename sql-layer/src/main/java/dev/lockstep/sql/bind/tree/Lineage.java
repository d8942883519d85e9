package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.catalog.CatalogTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the values of a column come from.
 *
 * @param table the table of {@code stored}
 * @param stored the column of a table, if it is one
 * @param values otherwise the expression in each SELECT of the query, if they are known
 * @param isOptional whether an outer join or a grouping set may put NULL in their place
 */
public record Lineage(
    @Nullable CatalogTable table,
    CatalogTable.@Nullable Column stored,
    List<Bound> values,
    boolean isOptional) {
  public static final Lineage UNKNOWN = new Lineage(null, null, List.of(), false);

  public static Lineage of(CatalogTable table, CatalogTable.Column stored) {
    return new Lineage(table, stored, List.of(), false);
  }

  public static Lineage of(List<Bound> values) {
    return new Lineage(null, null, values, false);
  }

  public Lineage optional() {
    return new Lineage(table, stored, values, true);
  }
}
