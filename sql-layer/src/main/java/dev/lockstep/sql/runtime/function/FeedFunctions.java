package dev.lockstep.sql.runtime.function;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * The SQL functions that the triggers of feeds and of indexes call. Users cannot call them, because
 * their names are reserved. Their results are stored, so they may change only with the log format.
 */
public final class FeedFunctions {

  /**
   * The name of the SQL function that returns the current transaction's ID. A feed calls the
   * function once per recorded change, so the function also counts those changes.
   */
  public static final String TRANSACTION = "sqlite_lockstep_tx";

  /** The name of the SQL function that returns the replicated command's time as a UTC timestamp. */
  public static final String TIME = "sqlite_lockstep_time";

  /** The name of the SQL function that formats a REAL value as a JSON number. */
  public static final String REAL = "sqlite_lockstep_real";

  /** The name of the SQL function that fails a statement whose change cannot be recorded. */
  public static final String REFUSE = "sqlite_lockstep_refuse";

  /** The name of the SQL function that keeps a number of changes out of {@code total_changes()}. */
  public static final String DISCOUNT = "sqlite_lockstep_discount";

  private FeedFunctions() {}

  public static void register(Connection connection, StatementContext context) throws SQLException {
    JavaFunction transaction =
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            context.countCapturedChanges(1);
            result(context.transactionId());
          }
        };
    JavaFunction time =
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            result(context.isoNow());
          }
        };
    JavaFunction real =
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            result(json(value_double(0)));
          }
        };
    JavaFunction refuse =
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            String message = String.valueOf(value_text(0));
            if (!context.defer(message)) {
              error(message);
            }
          }
        };
    JavaFunction discount =
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            context.countCapturedChanges(value_long(0));
            result();
          }
        };
    Function.create(connection, DISCOUNT, discount, 1, 0);
    Function.create(connection, REFUSE, refuse, 1, 0);
    Function.create(connection, TRANSACTION, transaction, 0, 0);
    Function.create(connection, TIME, time, 0, 0);
    Function.create(connection, REAL, real, 1, 0);
  }

  /**
   * Returns a short JSON number that reads back as the same double, and has a point or an exponent.
   * {@link Double#toString} is not used, because its digits differ between JDKs.
   */
  static String json(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "9.0E999" : "-9.0E999";
    }
    if (value == 0) {
      return Double.toString(value);
    }
    BigDecimal decimal = ShortDecimal.of(value).stripTrailingZeros();
    boolean whole = decimal.scale() <= 0 && Math.abs(value) < 1e21;
    return whole ? decimal.toPlainString() + ".0" : decimal.toString();
  }
}
