package dev.lockstep.spring.boot;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds defaults for an application whose data source is Lockstep: the driver class, which Spring
 * Boot cannot derive from the URL, and what Quartz needs to survive a 40001.
 *
 * <p>The application's own settings take precedence. This is a listener because Spring Boot 3 and 4
 * have different interfaces for an {@code EnvironmentPostProcessor}.
 */
public final class LockstepEnvironmentPostProcessor
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
  static final String DEFAULTS = "lockstepDefaults";

  private static final String DRIVER_CLASS = "spring.datasource.driver-class-name";
  private static final String DRIVER = "dev.lockstep.jdbc.Driver";
  private static final String PGJDBC = "org.postgresql.Driver";
  private static final String OVERRIDES = "lockstepDriver";
  private static final String QUARTZ_STORE = "spring.quartz.job-store-type";

  /**
   * The intervals, in milliseconds, that let a Quartz instance survive a 40001 of its check-in.
   * Once a check-in is 7.5 s late, the other instances start its running jobs again.
   */
  private static final Map<String, String> QUARTZ_INTERVALS =
      Map.of(
          "spring.quartz.properties.org.quartz.jobStore.clusterCheckinInterval", "2000",
          "spring.quartz.properties.org.quartz.scheduler.dbFailureRetryInterval", "2000");

  /**
   * Quartz would go on after a 40001, and mark a job's trigger as broken. In SQLite's kind, only
   * this property prevents that.
   */
  private static final String REQUIRE_ROLLBACK =
      "spring.datasource.hikari.data-source-properties.requireRollback";

  /** Runs last, after the application's own settings have been loaded. */
  @Override
  public int getOrder() {
    return Ordered.LOWEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    postProcessEnvironment(event.getEnvironment(), event.getSpringApplication());
  }

  /** Adds the defaults to the environment, if its data source is Lockstep. */
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    String url = LockstepUrl.of(environment);
    if (url == null) {
      return;
    }
    BootVersion.warning(SpringBootVersion.getVersion())
        .ifPresent(LogFactory.getLog(BootVersion.class)::warn);
    Map<String, Object> defaults = new LinkedHashMap<>(Map.of(DRIVER_CLASS, DRIVER));
    if ("jdbc".equalsIgnoreCase(environment.getProperty(QUARTZ_STORE))) {
      defaults.putAll(QUARTZ_INTERVALS);
      defaults.put(REQUIRE_ROLLBACK, "true");
    }
    if (PGJDBC.equals(environment.getProperty(DRIVER_CLASS))) {
      // That driver would refuse the URL.
      environment
          .getPropertySources()
          .addFirst(new MapPropertySource(OVERRIDES, Map.of(DRIVER_CLASS, DRIVER)));
    }
    // Skip keys that are already set. Spring Boot ranks SpringApplication.setDefaultProperties
    // last, so these defaults would otherwise override it.
    defaults.keySet().removeIf(environment::containsProperty);
    environment.getPropertySources().addLast(new MapPropertySource(DEFAULTS, defaults));
  }
}
