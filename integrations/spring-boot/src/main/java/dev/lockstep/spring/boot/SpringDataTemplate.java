package dev.lockstep.spring.boot;

import java.util.function.Consumer;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementCreatorFactory;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * Applies {@link GeneratedConditions} to the statements of Spring Data JDBC, whose dialects have no
 * say in how conditions are written. Thread-safe, and not final, so that Spring can proxy it.
 */
class SpringDataTemplate extends NamedParameterJdbcTemplate {
  /** Whether the data source is Lockstep, or null until a statement needs to know. */
  private volatile Boolean lockstep;

  SpringDataTemplate(NamedParameterJdbcTemplate original) {
    super(original.getJdbcOperations());
    setCacheLimit(original.getCacheLimit());
  }

  @Override
  protected PreparedStatementCreator getPreparedStatementCreator(
      String sql,
      SqlParameterSource parameters,
      Consumer<PreparedStatementCreatorFactory> customizer) {
    GeneratedConditions conditions = new GeneratedConditions(parameters);
    String corrected = conditions.correct(sql);
    return corrected.equals(sql) || !isLockstep()
        ? super.getPreparedStatementCreator(sql, parameters, customizer)
        : super.getPreparedStatementCreator(corrected, conditions, customizer);
  }

  private boolean isLockstep() {
    if (lockstep == null) {
      lockstep =
          getJdbcOperations()
              .execute((ConnectionCallback<Boolean>) LockstepDialectProvider::isLockstep);
    }
    return lockstep;
  }
}
