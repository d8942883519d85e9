package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Reads the last number that was taken from a sequence. It is NULL before the first. */
public final class LastNumbers {

  private LastNumbers() {}

  public static String ofSequence(String name, long start) {
    return "(SELECT max(next_val - increment_by) FROM main.%s WHERE next_val <> %s)"
        .formatted(Words.name(name), start);
  }

  public static String ofCounter(String table, long start) {
    return "nullif(CAST(%s AS BIGINT), %s)".formatted(CounterUpdate.last(table), start - 1);
  }

  /** Returns null too if the object is not what it claims to be, so no other table is read. */
  public static @Nullable Long read(AclObject sequence, long start, Connection connection)
      throws SQLException {
    String id = Words.string(sequence.id());
    String find = "SELECT name FROM main.sqlite_schema WHERE lower(name) = %s AND %s";
    String value = null;
    if (sequence.kind() == AclObject.Kind.SEQUENCE) {
      String name = first(find.formatted(id, SequenceUpdate.IS_SEQUENCE), connection);
      value = name == null ? null : ofSequence(name, start);
    } else if (sequence.kind() == AclObject.Kind.COUNTER
        && first(find.formatted(Words.string(CounterUpdate.TABLE), 1), connection) != null) {
      String counted = "SELECT name FROM main.%s WHERE lower(name) = %s";
      String table = first(counted.formatted(CounterUpdate.TABLE, id), connection);
      value = table == null ? null : ofCounter(table, start);
    }
    String number = value == null ? null : first("SELECT CAST(" + value + " AS INT)", connection);
    return number == null ? null : Long.valueOf(number);
  }

  private static @Nullable String first(String query, Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getString(1) : null;
    }
  }
}
