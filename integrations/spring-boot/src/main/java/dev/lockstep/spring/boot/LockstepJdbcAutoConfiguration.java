package dev.lockstep.spring.boot;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcAccessor;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Adapts the JDBC templates, both Spring Boot's and those that the application declares. */
@AutoConfiguration
public final class LockstepJdbcAutoConfiguration {
  /** A translator bean would not do, because it also replaces the translation for Hibernate. */
  @Bean
  static BeanPostProcessor lockstepLockFailureTranslation() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof JdbcAccessor template) {
          template.setExceptionTranslator(
              new LockFailureTranslator(template.getExceptionTranslator()));
        } else if (bean instanceof JdbcTransactionManager manager) {
          manager.setExceptionTranslator(
              new LockFailureTranslator(manager.getExceptionTranslator()));
        }
        return bean;
      }
    };
  }
}
