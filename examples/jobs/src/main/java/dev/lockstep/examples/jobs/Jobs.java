package dev.lockstep.examples.jobs;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.jdbc.AutodetectJdbcCustomization;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

/**
 * Two application processes share jobs, locks and sessions in a database whose leader is killed.
 * This class schedules their work and checks the results.
 */
public final class Jobs {
  private static final int JOBS = 60;
  private static final List<String> INSTANCES = List.of("first", "second");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final JdbcTemplate jdbc;
  private final Scheduler quartz;
  private final SchedulerClient dbScheduler;
  private final OneTimeTask<Void> mail = Tasks.oneTime("mail").execute((task, context) -> {});

  /** Creates clients that only schedule jobs. This process runs none itself. */
  private Jobs(String url, DataSource pool) throws IOException, SchedulerException {
    this.jdbc = new JdbcTemplate(pool);
    this.quartz = Libraries.quartz(url, "planner");
    this.dbScheduler =
        SchedulerClient.Builder.create(pool, mail)
            .jdbcCustomization(new AutodetectJdbcCustomization(pool, true))
            .build();
  }

  /** Runs the example, storing the nodes' data in the directory {@code args[0]}. */
  public static void main(String[] args) throws Exception {
    run(Path.of(args[0]), System.out);
  }

  static void run(Path directory, PrintStream out) throws Exception {
    List<Process> instances = new ArrayList<>();
    try (ProcessCluster cluster = ProcessCluster.start(directory, 3)) {
      out.println("Started three nodes; " + cluster.awaitLeader(PATIENCE) + " leads");
      String url = cluster.jdbcUrl();
      try (HikariDataSource pool = Libraries.pool(url)) {
        createTables(pool);
        for (String name : INSTANCES) {
          instances.add(start(name, url, directory));
        }
        out.println("Started two instances of the application");
        Jobs jobs = new Jobs(url, pool);
        jobs.schedule(1, JOBS / 2);
        jobs.awaitEffects(JOBS / 2);

        String leader = cluster.awaitLeader(PATIENCE);
        cluster.kill(leader);
        out.println("Killed the leader " + leader + " with SIGKILL");
        jobs.schedule(JOBS / 2 + 1, JOBS);
        jobs.awaitEffects(2 * JOBS + Instance.ROUNDS);
        awaitVisits(Libraries.sessions(pool));
        jobs.report("Quartz", JOBS, out);
        jobs.report("db-scheduler", JOBS, out);
        jobs.report("ShedLock", Instance.ROUNDS, out);
        out.println("Spring Session: " + Instance.ROUNDS + " visits to each instance, all counted");
        jobs.quartz.shutdown();
      }
    } catch (TimeoutException e) {
      for (String name : INSTANCES) {
        String log = Files.readString(logOf(name, directory));
        e.addSuppressed(new Exception("the " + name + " instance has logged:\n" + log));
      }
      throw e;
    } finally {
      instances.forEach(Process::destroyForcibly);
    }
  }

  /** Creates the tables, using the scripts in the jars of Quartz and Spring Session. */
  static void createTables(DataSource pool) {
    new ResourceDatabasePopulator(
            new ClassPathResource("org/quartz/impl/jdbcjobstore/tables_hsqldb.sql"),
            new ClassPathResource("org/springframework/session/jdbc/schema-h2.sql"),
            new ClassPathResource("schema.sql"))
        .execute(pool);
  }

  private static Process start(String name, String url, Path directory) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Instance.class.getName(),
            url,
            name)
        .redirectErrorStream(true)
        .redirectOutput(logOf(name, directory).toFile())
        .start();
  }

  private static Path logOf(String instance, Path directory) {
    return directory.resolve(instance + ".log");
  }

  private void schedule(int first, int last) throws SchedulerException {
    JobDetail invoice =
        JobBuilder.newJob(Instance.Invoice.class).withIdentity("invoice").storeDurably().build();
    quartz.addJob(invoice, true);
    for (int i = first; i <= last; i++) {
      quartz.scheduleJob(
          TriggerBuilder.newTrigger().withIdentity("invoice " + i).forJob(invoice).build());
      dbScheduler.scheduleIfNotExists(mail.instance("mail " + i), Instant.now());
    }
  }

  private void awaitEffects(int count) throws InterruptedException, TimeoutException {
    String query = "SELECT count(*) FROM effect";
    await(count + " effects", () -> jdbc.queryForObject(query, Integer.class) >= count);
  }

  /** Waits until the stored session of each instance has counted all its visits. */
  private static void awaitVisits(FindByIndexNameSessionRepository<? extends Session> sessions)
      throws InterruptedException, TimeoutException {
    for (String name : INSTANCES) {
      await(
          Instance.ROUNDS + " visits to " + name,
          () ->
              sessions.findByPrincipalName(name).values().stream()
                  .anyMatch(
                      session -> Instance.ROUNDS == session.getAttributeOrDefault("visits", 0)));
    }
  }

  private static void await(String what, BooleanSupplier condition)
      throws InterruptedException, TimeoutException {
    Instant end = Instant.now().plus(PATIENCE);
    while (!condition.getAsBoolean()) {
      if (Instant.now().isAfter(end)) {
        throw new TimeoutException("no " + what + " after " + PATIENCE);
      }
      Thread.sleep(100);
    }
  }

  private void report(String library, int jobs, PrintStream out) {
    List<String> done =
        jdbc.queryForList("SELECT job FROM effect WHERE library = ?", String.class, library);
    if (done.size() != jobs || Set.copyOf(done).size() != jobs) {
      throw new IllegalStateException(library + " was to do " + jobs + " jobs, and did " + done);
    }
    out.println(library + ": " + jobs + " jobs, each done once");
  }
}
