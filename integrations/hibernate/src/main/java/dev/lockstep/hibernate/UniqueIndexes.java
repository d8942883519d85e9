package dev.lockstep.hibernate;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.unique.AlterTableUniqueDelegate;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.UniqueKey;

/**
 * Declares a unique column inline in CREATE TABLE. Other unique keys become unique indexes, because
 * SQLite cannot add a constraint to an existing table.
 */
final class UniqueIndexes extends AlterTableUniqueDelegate {
  UniqueIndexes(Dialect dialect) {
    super(dialect);
  }

  @Override
  public String getColumnDefinitionUniquenessFragment(
      Column column, SqlStringGenerationContext context) {
    return " unique";
  }

  @Override
  public String getAlterTableToAddUniqueKeyCommand(
      UniqueKey key, Metadata metadata, SqlStringGenerationContext context) {
    if (isOfOneColumn(key)) {
      return "";
    }
    String table = context.format(key.getTable().getQualifiedTableName());
    String columns = uniqueConstraintSql(key).substring("unique ".length());
    return "create unique index " + dialect.quote(key.getName()) + " on " + table + " " + columns;
  }

  @Override
  public String getAlterTableToDropUniqueKeyCommand(
      UniqueKey key, Metadata metadata, SqlStringGenerationContext context) {
    return isOfOneColumn(key) ? "" : "drop index if exists " + dialect.quote(key.getName());
  }

  private static boolean isOfOneColumn(UniqueKey key) {
    return key.getColumns().size() == 1 && key.getColumns().get(0).isUnique();
  }
}
