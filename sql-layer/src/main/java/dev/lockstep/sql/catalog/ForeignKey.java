package dev.lockstep.sql.catalog;

import java.util.List;

/**
 * A foreign key of the table {@code child}. Its actions are spelled as in SQL, such as {@code SET
 * NULL}.
 *
 * @param parentColumns empty if the key refers to the parent's primary key without naming it
 */
public record ForeignKey(
    String child,
    List<String> columns,
    String parent,
    List<String> parentColumns,
    String onDelete,
    String onUpdate) {

  public ForeignKey {
    columns = List.copyOf(columns);
    parentColumns = List.copyOf(parentColumns);
  }

  /** Whether a change of the parent can update the child. */
  public boolean updatesChild() {
    return onDelete.startsWith("SET") || onUpdate.startsWith("SET") || onUpdate.equals("CASCADE");
  }
}
