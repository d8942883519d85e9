package dev.lockstep.spring.boot;

import dev.lockstep.replica.ReplicaMetrics;
import dev.lockstep.replica.ReplicaStatus;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the health indicator {@code lockstepReplica} and the meters of the read replica. */
@AutoConfiguration
@ConditionalOnClass(ReplicaStatus.class)
public final class LockstepReplicaAutoConfiguration {
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static final class WithHealth {
    @Bean
    @ConditionalOnEnabledHealthIndicator("lockstep-replica")
    HealthIndicator lockstepReplicaHealthIndicator() {
      return () -> Health.up().withDetails(ReplicaHealth.details()).build();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static final class WithMetrics {
    @Bean
    MeterBinder lockstepReplicaMetrics() {
      return new ReplicaMetrics();
    }
  }
}
