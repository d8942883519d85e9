package dev.lockstep.spring.boot;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.actuate.health.AbstractHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Registers both health indicators in Spring Boot 3, whose health API is in another package. */
@AutoConfiguration(
    afterName = "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration")
@ConditionalOnClass(HealthIndicator.class)
public final class Boot3HealthAutoConfiguration {
  private static final String BY_DEFAULT = "${management.health.defaults.enabled:true}";

  @Bean
  @Conditional(OnLockstep.class)
  @ConditionalOnSingleCandidate(DataSource.class)
  @ConditionalOnExpression("'${management.health.lockstep.enabled:" + BY_DEFAULT + "}' != 'false'")
  HealthIndicator lockstepHealthIndicator(DataSource dataSource) {
    return new AbstractHealthIndicator(ClusterHealth.FAILURE) {
      @Override
      protected void doHealthCheck(Health.Builder builder) throws SQLException {
        builder.withDetails(ClusterHealth.details(dataSource)).up();
      }
    };
  }

  @Bean
  @ConditionalOnClass(name = "dev.lockstep.replica.ReplicaStatus")
  @ConditionalOnExpression(
      "'${management.health.lockstep-replica.enabled:" + BY_DEFAULT + "}' != 'false'")
  HealthIndicator lockstepReplicaHealthIndicator() {
    return () -> Health.up().withDetails(ReplicaHealth.details()).build();
  }
}
