package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import liquibase.Scope;
import liquibase.database.Database;
import liquibase.statement.core.AddAutoIncrementStatement;

/**
 * Makes a column number new rows, beginning above its present values. A primary key that counts by
 * one becomes an identity column. Any other column gets a sequence, as on PostgreSQL.
 */
public final class AutoIncrementGenerator extends LockstepGenerator<AddAutoIncrementStatement> {
  @Override
  List<String> sql(AddAutoIncrementStatement statement, Database database) {
    StoredSchema schema = new StoredSchema(database);
    String table = statement.getTableName();
    String column = statement.getColumnName();
    BigInteger start = Objects.requireNonNullElse(statement.getStartWith(), BigInteger.ONE);
    BigInteger increment = Objects.requireNonNullElse(statement.getIncrementBy(), BigInteger.ONE);
    for (TableConstraint key : schema.constraints(table, TableConstraint.Kind.PRIMARY_KEY)) {
      if (key.columns().size() == 1
          && key.uses(column)
          && (increment.equals(BigInteger.ONE) || schema.isRowid(table, column))) {
        if (!increment.equals(BigInteger.ONE)) {
          Scope.getCurrentScope()
              .getLog(getClass())
              .warning(column + " counts by one: incrementBy is ignored");
        }
        return identity(key, start);
      }
    }
    return sequence(table, column, start, increment);
  }

  private static List<String> identity(TableConstraint key, BigInteger start) {
    // While the primary key is replaced, a unique constraint serves the foreign keys that need it.
    String alter =
        """
        ALTER TABLE %1$s ALTER COLUMN %2$s TYPE INTEGER, ADD CONSTRAINT %3$s UNIQUE (%2$s),
        DROP PRIMARY KEY, ADD CONSTRAINT %4$s PRIMARY KEY (%2$s AUTOINCREMENT), DROP CONSTRAINT %3$s
        """
            .formatted(
                SqlTokens.quoted(key.table()),
                SqlTokens.quoted(key.columns().get(0)),
                SqlTokens.quoted(key.name() + "_interim"),
                SqlTokens.quoted(key.name()));
    if (start.compareTo(BigInteger.ONE) <= 0) {
      return List.of(alter);
    }
    return List.of(
        alter,
        TableCreateGenerator.start(key.table(), start).toSql(),
        "UPDATE sqlite_sequence SET seq = %1$s WHERE name = %2$s AND seq < %1$s"
            .formatted(start.subtract(BigInteger.ONE), SqlTokens.literal(key.table())));
  }

  /** Returns the statements that give a column a new sequence as its default. */
  static List<String> sequence(
      String table, String column, BigInteger start, BigInteger increment) {
    String name = table + "_" + column + "_seq";
    String sequence = SqlTokens.quoted(name);
    String alter =
        "ALTER TABLE " + SqlTokens.quoted(table) + " ALTER COLUMN " + SqlTokens.quoted(column);
    boolean ascends = increment.signum() > 0;
    String last =
        "(SELECT %s(%s) FROM %s)"
            .formatted(ascends ? "max" : "min", SqlTokens.quoted(column), SqlTokens.quoted(table));
    return List.of(
        alter + " SET NOT NULL",
        "CREATE SEQUENCE %s START WITH %s INCREMENT BY %s".formatted(sequence, start, increment),
        "UPDATE %s SET next_val = %s + increment_by WHERE next_val %s %s"
            .formatted(sequence, last, ascends ? "<=" : ">=", last),
        alter + " SET DEFAULT nextval(" + SqlTokens.literal(name) + ")");
  }
}
