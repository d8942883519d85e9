package dev.lockstep.examples.jobs;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Properties;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionTemplate;

/** Configures each library as its manual recommends. */
final class Libraries {
  private Libraries() {}

  static HikariDataSource pool(String url) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url + "?isolation=serializable");
    return new HikariDataSource(config);
  }

  static org.quartz.Scheduler quartz(String url, String instance)
      throws IOException, SchedulerException {
    return new StdSchedulerFactory(quartzSettings(url, instance)).getScheduler();
  }

  /** Loads Quartz's settings. */
  static Properties quartzSettings(String url, String instance) throws IOException {
    Properties settings = new Properties();
    try (InputStream file = Libraries.class.getResourceAsStream("/quartz.properties")) {
      settings.load(file);
    }
    settings.setProperty("org.quartz.dataSource.lockstep.URL", url + "?isolation=serializable");
    // Set the instance id explicitly. Quartz's AUTO setting would give the same id to processes
    // that start on one host in the same millisecond.
    settings.setProperty("org.quartz.scheduler.instanceId", instance);
    return settings;
  }

  static Scheduler dbScheduler(DataSource dataSource, OneTimeTask<Void> task) {
    return Scheduler.create(dataSource, task)
        .threads(3)
        .pollingInterval(Duration.ofMillis(200))
        .alwaysPersistTimestampInUTC()
        .build();
  }

  static LockingTaskExecutor shedLock(DataSource dataSource) {
    return new DefaultLockingTaskExecutor(
        new JdbcTemplateLockProvider(
            JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(dataSource))
                .forceUtcTimeZone()
                .build()));
  }

  static FindByIndexNameSessionRepository<? extends Session> sessions(DataSource dataSource) {
    return new JdbcIndexedSessionRepository(
        new JdbcTemplate(dataSource),
        new TransactionTemplate(new DataSourceTransactionManager(dataSource)));
  }
}
