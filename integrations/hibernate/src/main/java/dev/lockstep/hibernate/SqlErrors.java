package dev.lockstep.hibernate;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.JDBCException;
import org.hibernate.PessimisticLockException;
import org.hibernate.exception.DataException;
import org.hibernate.exception.LockTimeoutException;
import org.hibernate.internal.util.JdbcExceptionHelper;

/** Converts the errors that Hibernate does not recognize by their SQLSTATE. */
final class SqlErrors {
  /** Ends with its line. Hibernate 7's templates would take the message's further lines too. */
  private static final Pattern CONSTRAINT = Pattern.compile("constraint failed: ([^\n]*)");

  private SqlErrors() {}

  /** Returns Hibernate's exception, or null to leave the error to the standard conversion. */
  static JDBCException convert(SQLException error, String message, String sql) {
    return switch (Objects.toString(JdbcExceptionHelper.extractSqlState(error), "")) {
      // JPA promises that the transaction survives a LockTimeoutException.
      case "55P03" ->
          error instanceof SQLTransactionRollbackException
              ? new PessimisticLockException(message, error, sql)
              : new LockTimeoutException(message, error, sql);
      case "40P01" -> new PessimisticLockException(message, error, sql);
      case "54000" -> new DataException(message, error, sql);
      default -> null;
    };
  }

  /** Returns the violated constraint's name or columns, or null if the error has neither. */
  static String constraintName(SQLException error) {
    Matcher constraint = CONSTRAINT.matcher(String.valueOf(error.getMessage()));
    return constraint.find() ? constraint.group(1) : null;
  }
}
