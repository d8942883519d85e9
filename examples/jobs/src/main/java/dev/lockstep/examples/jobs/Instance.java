package dev.lockstep.examples.jobs;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import org.quartz.Job;
import org.quartz.JobExecutionContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

/**
 * One of several processes of the example application, which share a database. Each process runs
 * scheduled jobs from the database, writes any report that no other process has claimed, and counts
 * one user's visits in a web session.
 */
public final class Instance {
  /** The number of reports that each instance tries to write, and of visits that it counts. */
  static final int ROUNDS = 40;

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final String name;
  private final JdbcTemplate jdbc;

  private Instance(String name, JdbcTemplate jdbc) {
    this.name = name;
    this.jdbc = jdbc;
  }

  /**
   * Runs one application instance.
   *
   * @param args the database's JDBC URL and the instance's name
   */
  public static void main(String[] args) throws Exception {
    try (HikariDataSource pool = Libraries.pool(args[0])) {
      Instance instance = new Instance(args[1], new JdbcTemplate(pool));
      org.quartz.Scheduler quartz = Libraries.quartz(args[0], args[1]);
      quartz.getContext().put("instance", instance);
      quartz.start();
      Scheduler dbScheduler =
          Libraries.dbScheduler(
              pool,
              Tasks.oneTime("mail")
                  .execute((task, context) -> instance.add("db-scheduler", task.getId())));
      dbScheduler.start();

      LockingTaskExecutor shedLock = Libraries.shedLock(pool);
      FindByIndexNameSessionRepository<? extends Session> sessions = Libraries.sessions(pool);
      String session = instance.openSession(sessions);
      for (int i = 1; i <= ROUNDS; i++) {
        instance.writeReport("report " + i, shedLock);
        instance.visit(sessions, session);
        Thread.sleep(PAUSE.toMillis());
      }
      // Keep the schedulers running until the process is killed.
      Thread.currentThread().join();
    }
  }

  private void add(String library, String job) {
    jdbc.update("INSERT INTO effect VALUES (?, ?, ?)", library, job, name);
  }

  /**
   * Writes a report unless another application instance holds the report's ShedLock lock. The lock
   * stays held for ten minutes, even when the report is done, so that a slower instance does not
   * write it again.
   */
  private void writeReport(String report, LockingTaskExecutor shedLock) {
    Duration kept = Duration.ofMinutes(10);
    shedLock.executeWithLock(
        (Runnable) () -> add("ShedLock", report),
        new LockConfiguration(Instant.now(), report, kept, kept));
  }

  private <S extends Session> String openSession(FindByIndexNameSessionRepository<S> sessions) {
    S session = sessions.createSession();
    session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, name);
    sessions.save(session);
    return session.getId();
  }

  private <S extends Session> void visit(
      FindByIndexNameSessionRepository<S> sessions, String sessionId) {
    S session = sessions.findById(sessionId);
    int visits = session.getAttributeOrDefault("visits", 0);
    session.setAttribute("visits", visits + 1);
    sessions.save(session);
  }

  /** The job that Quartz instantiates whenever a trigger fires. */
  public static final class Invoice implements Job {
    @Override
    public void execute(JobExecutionContext context) {
      try {
        Instance instance = (Instance) context.getScheduler().getContext().get("instance");
        instance.add("Quartz", context.getTrigger().getKey().getName());
      } catch (org.quartz.SchedulerException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
