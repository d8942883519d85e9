package dev.lockstep.hibernate;

import java.util.List;
import org.hibernate.boot.model.naming.NamingHelper;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;

/** Names keys and indexes like {@code Constraint.generateName}, which Hibernate 7 lacks. */
final class KeyNames {
  private KeyNames() {}

  static String of(String prefix, Table table, List<Column> columns) {
    StringBuilder text = new StringBuilder("table`" + table.getName() + "`");
    columns.stream()
        .map(Column::getName)
        .sorted()
        .forEach(name -> text.append("column`" + name + "`"));
    return prefix + NamingHelper.INSTANCE.hashedName(text.toString());
  }
}
