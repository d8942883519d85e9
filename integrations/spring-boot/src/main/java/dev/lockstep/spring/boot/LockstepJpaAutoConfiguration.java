package dev.lockstep.spring.boot;

import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaVendorAdapter;

/**
 * Refuses JPA on a database of SQLite's kind, unless the application names a dialect. Hibernate
 * would take any dialect for SQLite that is on the class path, whatever form the stored times and
 * ids have.
 */
@AutoConfiguration
@ConditionalOnClass(name = "org.hibernate.dialect.Dialect", value = JpaVendorAdapter.class)
@Conditional(OnLockstep.class)
public final class LockstepJpaAutoConfiguration {
  private static final String DIALECT = "hibernate.dialect";

  @Bean
  static BeanPostProcessor lockstepJpaKindCheck() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractEntityManagerFactoryBean factory
            && !namesDialect(factory)
            && isOnSqlitesKind(factory)) {
          throw new BeanInitializationException(
              "the database is of SQLite's kind, and Hibernate's dialect for PostgreSQL needs"
                  + " PostgreSQL's; switch the database with ALTER DATABASE SET sql_mode ="
                  + " standard, or name a dialect for SQLite in spring.jpa.database-platform");
        }
        return bean;
      }
    };
  }

  private static boolean namesDialect(AbstractEntityManagerFactoryBean factory) {
    JpaVendorAdapter vendor = factory.getJpaVendorAdapter();
    return factory.getJpaPropertyMap().containsKey(DIALECT)
        || (vendor != null && vendor.getJpaPropertyMap().containsKey(DIALECT));
  }

  private static boolean isOnSqlitesKind(AbstractEntityManagerFactoryBean factory) {
    if (factory.getDataSource() == null) {
      return false;
    }
    try (Connection connection = factory.getDataSource().getConnection()) {
      return connection.getMetaData().getDriverName().startsWith("Lockstep")
          && "sqlite".equals(connection.getClientInfo("sqlMode"));
    } catch (SQLException e) {
      throw new BeanInitializationException("unable to read the kind of the database", e);
    }
  }
}
