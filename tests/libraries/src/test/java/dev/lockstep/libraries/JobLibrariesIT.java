package dev.lockstep.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.carbonaware.CarbonAwareJobProcessingConfiguration;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Libraries that keep jobs and locks in a database, while the leader is lost. */
final class JobLibrariesIT {
  private static final int JOBS = 40;

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.threeNodes();

  private HikariDataSource pool;

  @BeforeEach
  void openPool() {
    pool = new HikariDataSource();
    pool.setJdbcUrl(LOCKSTEP.jdbcUrl());
    Effects.keepIn(pool);
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  /** The table is db-scheduler's for PostgreSQL. One instance claims tasks in a common table. */
  @Test
  void dbSchedulerRunsEachTaskOnceInOneOfTwoInstances() {
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute(
        "CREATE TABLE scheduled_tasks (task_name TEXT, task_instance TEXT,"
            + " task_data BYTEA, execution_time TIMESTAMPTZ, picked BOOLEAN, picked_by TEXT,"
            + " last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT,"
            + " last_heartbeat TIMESTAMPTZ, version BIGINT, priority SMALLINT,"
            + " PRIMARY KEY (task_name, task_instance))");
    OneTimeTask<Void> mail =
        Tasks.oneTime("mail").execute((task, context) -> Effects.add("mail " + task.getId()));
    Scheduler first = scheduler(mail).build();
    Scheduler second = scheduler(mail).pollUsingLockAndFetch(0.5, 1).build();
    try {
      first.start();
      second.start();
      for (int i = 0; i < JOBS; i++) {
        if (i == JOBS / 2) {
          LOCKSTEP.killLeader();
        }
        first.schedule(mail.instance("to " + i), Instant.now());
      }
      Effects.await("mail", JOBS);
      assertThat(Effects.of("mail")).hasSize(JOBS).doesNotHaveDuplicates();
    } finally {
      first.stop();
      second.stop();
    }
  }

  private SchedulerBuilder scheduler(OneTimeTask<Void> task) {
    return Scheduler.create(pool, task).threads(3).pollingInterval(Duration.ofMillis(100));
  }

  @Test
  void jobRunrRunsEachJobOnce() {
    JobScheduler jobs =
        JobRunr.configure()
            .useStorageProvider(SqlStorageProviderFactory.using(pool))
            .useBackgroundJobServer(
                BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                    .andPollIntervalInSeconds(5)
                    .andCarbonAwareJobProcessingConfiguration(
                        CarbonAwareJobProcessingConfiguration
                            .usingDisabledCarbonAwareJobProcessingConfiguration())
                    .andWorkerCount(4))
            .initialize()
            .getJobScheduler();
    try {
      for (int i = 0; i < JOBS; i++) {
        String name = "image " + i;
        if (i == JOBS / 2) {
          LOCKSTEP.killLeader();
        }
        jobs.enqueue(() -> Effects.add(name));
      }
      Effects.await("image", JOBS);
      assertThat(Effects.of("image")).hasSize(JOBS).doesNotHaveDuplicates();
    } finally {
      JobRunr.destroy();
    }
  }

  /** The table is the one that ShedLock's manual has for every database. */
  @Test
  void shedLockHasOneHolder() {
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute(
        "CREATE TABLE shedlock (name VARCHAR(64) NOT NULL, lock_until TIMESTAMP NOT NULL, locked_at"
            + " TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL, PRIMARY KEY (name))");
    LockProvider first = lockProvider(jdbc);
    LockProvider second = lockProvider(jdbc);
    Optional<SimpleLock> held = first.lock(nightly());
    assertThat(held).isPresent();
    LOCKSTEP.killLeader();
    assertThat(second.lock(nightly())).isEmpty();
    held.get().unlock();
    assertThat(second.lock(nightly())).isPresent();
    assertThat(first.lock(nightly())).isEmpty();
  }

  private static LockProvider lockProvider(JdbcTemplate jdbc) {
    return new JdbcTemplateLockProvider(
        JdbcTemplateLockProvider.Configuration.builder()
            .withJdbcTemplate(jdbc)
            .usingDbTime()
            .build());
  }

  private static LockConfiguration nightly() {
    return new LockConfiguration(
        Instant.now(), "nightly", Duration.ofMinutes(10), Duration.ofMillis(0));
  }
}
