package dev.lockstep.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.Trigger.TriggerState;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.impl.jdbcjobstore.StdJDBCDelegate;
import org.quartz.spi.ClassLoadHelper;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * When Quartz cannot read a trigger's job, it marks the trigger as broken for good. After a 40001,
 * which a failover can bring, that mark must not be committed.
 */
@Tag("slow")
final class QuartzConflictIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final TriggerKey TRIGGER = TriggerKey.triggerKey("invoice");

  // Quartz creates the job and the delegate by their class names.
  private static final List<String> EVENTS = new CopyOnWriteArrayList<>();
  private static volatile JdbcTemplate otherClient;

  @TempDir Path directory;

  @Test
  void jobRunsAlthoughItsTriggerWasReadInATransactionThatIsLost() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        HikariDataSource pool = Libraries.pool(cluster.jdbcUrl())) {
      Jobs.createTables(pool);
      otherClient = new JdbcTemplate(pool);
      Properties settings = Libraries.quartzSettings(cluster.jdbcUrl(), "only");
      settings.setProperty("org.quartz.jobStore.driverDelegateClass", Overtaken.class.getName());
      Scheduler quartz = new StdSchedulerFactory(settings).getScheduler();
      try {
        quartz.scheduleJob(
            JobBuilder.newJob(Invoice.class).build(),
            TriggerBuilder.newTrigger().withIdentity(TRIGGER).build());
        quartz.start();
        await()
            .atMost(PATIENCE)
            .until(
                () -> quartz.getTriggerState(TRIGGER),
                List.of(TriggerState.NONE, TriggerState.ERROR)::contains);
      } finally {
        quartz.shutdown(true);
      }
    }
    assertThat(EVENTS).containsExactly("40001", "done");
  }

  public static final class Invoice implements Job {
    @Override
    public void execute(JobExecutionContext context) {
      EVENTS.add("done");
    }
  }

  /** Has another client change the trigger that Quartz has just read, once. */
  public static final class Overtaken extends StdJDBCDelegate {
    @Override
    public JobDetail selectJobDetail(Connection connection, JobKey job, ClassLoadHelper classes)
        throws ClassNotFoundException, IOException, SQLException {
      try (Statement statement = connection.createStatement()) {
        if (EVENTS.isEmpty()) {
          otherClient.update("UPDATE qrtz_triggers SET priority = priority + 1");
          // A query would stay on its snapshot. A write loses the transaction, as a failover can.
          statement.executeUpdate("UPDATE qrtz_job_details SET description = NULL");
        }
        return super.selectJobDetail(connection, job, classes);
      } catch (SQLException e) {
        EVENTS.add(e.getSQLState());
        throw e;
      }
    }
  }
}
