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
import org.springframework.util.ClassUtils;

/**
 * Adds defaults for an application whose data source is Lockstep. With {@code dialect=postgresql},
 * these are only Quartz's intervals and the driver class, which Spring Boot cannot derive from the
 * URL. Otherwise there are also:
 *
 * <ul>
 *   <li>the Hibernate dialect, if Hibernate is on the class path
 *   <li>schema scripts for libraries that have none for SQLite
 *   <li>with HikariCP, read-only transactions on followers, with read-your-writes consistency for
 *       this process
 * </ul>
 *
 * <p>The application's own settings and URL take precedence. This is a listener because Spring Boot
 * 3 and 4 have different interfaces for an {@code EnvironmentPostProcessor}.
 */
public final class LockstepEnvironmentPostProcessor
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
  static final String DEFAULTS = "lockstepDefaults";

  private static final String HIBERNATES_DIALECT = "org.hibernate.dialect.Dialect";
  private static final String DRIVER_CLASS = "spring.datasource.driver-class-name";
  private static final String DRIVER = "dev.lockstep.jdbc.Driver";
  private static final String PGJDBC = "org.postgresql.Driver";
  private static final String OVERRIDES = "lockstepDriver";
  private static final Map<String, String> DRIVER_PROPERTIES =
      Map.of("targetServerType", "preferFollower", "readConsistency", "process");

  /**
   * The settings that make Spring libraries use their H2 schema scripts. Spring Integration and
   * Quartz have no script for SQLite. Spring Session's SQLite script stores milliseconds in INTEGER
   * columns, which are too small in the standard SQL mode.
   */
  private static final Map<String, String> SCRIPTS =
      Map.of(
          "spring.integration.jdbc.platform",
          "h2",
          "spring.quartz.jdbc.platform",
          "h2",
          "spring.session.jdbc.platform",
          "h2");

  /**
   * If this class is on the class path, the application uses Spring Modulith. The driver is then
   * configured to report "H2" as the database's product name, because Modulith chooses its SQL
   * dialect by that name alone.
   */
  private static final String MODULITH =
      "org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration";

  /**
   * The Spring property that says where the Quartz scheduler stores its jobs. If Quartz stores them
   * through JDBC, it needs the driver option {@code requireRollback}. Without that option, Quartz
   * would continue after a serialization failure (SQLSTATE 40001) and mark a job's trigger as
   * broken.
   */
  private static final String QUARTZ_STORE = "spring.quartz.job-store-type";

  /**
   * The intervals, in milliseconds, that let a Quartz instance survive a 40001 of its check-in.
   * Once a check-in is 7.5 s late, the other instances start its running jobs again.
   */
  private static final Map<String, String> QUARTZ_INTERVALS =
      Map.of(
          "spring.quartz.properties.org.quartz.jobStore.clusterCheckinInterval", "2000",
          "spring.quartz.properties.org.quartz.scheduler.dbFailureRetryInterval", "2000");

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
    boolean hasQuartz = "jdbc".equalsIgnoreCase(environment.getProperty(QUARTZ_STORE));
    if (hasQuartz) {
      defaults.putAll(QUARTZ_INTERVALS);
    }
    if (!LockstepUrl.actsAsPostgresql(url, environment)) {
      defaults.putAll(forSqlite(url, hasQuartz, application.getClassLoader()));
    } else if (PGJDBC.equals(environment.getProperty(DRIVER_CLASS))) {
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

  /** Returns the defaults for a connection that libraries take for SQLite. */
  private static Map<String, String> forSqlite(String url, boolean hasQuartz, ClassLoader classes) {
    Map<String, String> defaults = new LinkedHashMap<>(SCRIPTS);
    if (ClassUtils.isPresent(HIBERNATES_DIALECT, classes)) {
      // Without this setting, Hibernate's choice between two dialects depends on class path order.
      defaults.put("spring.jpa.database-platform", "dev.lockstep.hibernate.LockstepDialect");
    }
    Map<String, String> driverProperties = new LinkedHashMap<>(DRIVER_PROPERTIES);
    if (ClassUtils.isPresent(MODULITH, classes)) {
      driverProperties.put("databaseProductName", "H2");
    }
    if (hasQuartz) {
      driverProperties.put("requireRollback", "true");
    }
    driverProperties.forEach((name, value) -> {
      if (!url.contains("?" + name + "=") && !url.contains("&" + name + "=")) {
        defaults.put(LockstepUrl.OF_POOL + name, value);
      }
    });
    return defaults;
  }
}
