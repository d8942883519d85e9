package dev.lockstep.spring.boot;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Registers the cluster's health indicator {@code lockstep}, next to that of the data source. */
@AutoConfiguration(
    afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass(HealthIndicator.class)
@Conditional(OnLockstep.class)
public final class LockstepHealthAutoConfiguration {
  @Bean
  @ConditionalOnSingleCandidate(DataSource.class)
  @ConditionalOnEnabledHealthIndicator("lockstep")
  HealthIndicator lockstepHealthIndicator(DataSource dataSource) {
    return new AbstractHealthIndicator(ClusterHealth.FAILURE) {
      @Override
      protected void doHealthCheck(Health.Builder builder) throws SQLException {
        builder.withDetails(ClusterHealth.details(dataSource)).up();
      }
    };
  }
}
