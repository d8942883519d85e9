package dev.lockstep.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.locks.Lock;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.TriggerBuilder;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobInstanceAlreadyCompleteException;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.metadata.JdbcMetadataStore;
import org.springframework.integration.jdbc.store.JdbcChannelMessageStore;
import org.springframework.integration.jdbc.store.channel.PostgresChannelMessageStoreQueryProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.CompletedEventPublications;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.JdbcUserDetailsManager;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with all of Spring's libraries that keep something in a database. It has their own
 * schemas and no code for Lockstep. In most tests the leader is lost.
 */
final class SpringLibrariesIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.threeNodes().keepingData();

  private static ConfigurableApplicationContext application;

  @BeforeAll
  static void startApplication() {
    application =
        SpringApplication.run(Application.class, "--spring.datasource.url=" + LOCKSTEP.jdbcUrl());
    Effects.keepIn(application.getBean(DataSource.class));
  }

  @AfterAll
  static void stopApplication() {
    if (application != null) {
      application.close();
    }
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {
    @Bean
    org.springframework.batch.core.job.Job invoices(
        JobRepository repository, PlatformTransactionManager transactions) {
      Step step =
          new StepBuilder("write", repository)
              .tasklet(
                  (contribution, context) -> {
                    Effects.add(
                        "batch " + context.getStepContext().getJobParameters().get("month"));
                    return RepeatStatus.FINISHED;
                  },
                  transactions)
              .build();
      return new org.springframework.batch.core.job.builder.JobBuilder("invoices", repository)
          .start(step)
          .build();
    }

    @Bean
    DefaultLockRepository locks(DataSource dataSource) {
      return new DefaultLockRepository(dataSource);
    }

    @Bean
    JdbcLockRegistry lockRegistry(DefaultLockRepository locks) {
      return new JdbcLockRegistry(locks);
    }

    @Bean
    JdbcMetadataStore metadata(DataSource dataSource) {
      return new JdbcMetadataStore(dataSource);
    }

    @Bean
    JdbcChannelMessageStore messages(DataSource dataSource) {
      JdbcChannelMessageStore store = new JdbcChannelMessageStore(dataSource);
      store.setChannelMessageStoreQueryProvider(new PostgresChannelMessageStoreQueryProvider());
      return store;
    }

    @Bean
    JdbcUserDetailsManager users(DataSource dataSource) {
      return new JdbcUserDetailsManager(dataSource);
    }

    @Bean
    Warehouse warehouse() {
      return new Warehouse();
    }
  }

  record OrderPlaced(String number) {}

  static class Warehouse {
    @ApplicationModuleListener
    void on(OrderPlaced order) {
      Effects.add("modulith " + order.number());
    }
  }

  public static final class Report implements Job {
    @Override
    public void execute(JobExecutionContext context) {
      Effects.add("quartz " + context.getTrigger().getKey().getName());
    }
  }

  @Test
  void batchRunsAJobOncePerParameters() throws Exception {
    JobOperator operator = application.getBean(JobOperator.class);
    var job = application.getBean(org.springframework.batch.core.job.Job.class);
    for (String month : List.of("05", "06")) {
      JobExecution execution =
          operator.start(
              job, new JobParametersBuilder().addString("month", month).toJobParameters());
      assertThat(execution.getStatus()).isEqualTo(BatchStatus.COMPLETED);
      if (month.equals("05")) {
        LOCKSTEP.killLeader();
      }
    }
    assertThatThrownBy(() ->
            operator.start(
                job, new JobParametersBuilder().addString("month", "05").toJobParameters()))
        .isInstanceOf(JobInstanceAlreadyCompleteException.class);
    assertThat(Effects.of("batch")).containsExactly("batch 05", "batch 06");
  }

  @Test
  void integrationKeepsLocksMetadataAndMessages() throws Exception {
    Lock lock = application.getBean(JdbcLockRegistry.class).obtain("nightly");
    JdbcLockRegistry other =
        new JdbcLockRegistry(otherInstance(application.getBean(DataSource.class)));
    JdbcMetadataStore metadata = application.getBean(JdbcMetadataStore.class);
    JdbcChannelMessageStore messages = application.getBean(JdbcChannelMessageStore.class);
    lock.lock();
    assertThat(metadata.putIfAbsent("file", "1")).isNull();
    messages.addMessageToGroup("orders", new GenericMessage<>("first"));
    messages.addMessageToGroup("orders", new GenericMessage<>("second"));

    LOCKSTEP.killLeader();
    assertThat(other.obtain("nightly").tryLock()).isFalse();
    lock.unlock();
    assertThat(other.obtain("nightly").tryLock()).isTrue();
    assertThat(metadata.putIfAbsent("file", "2")).isEqualTo("1");
    assertThat(metadata.replace("file", "1", "2")).isTrue();
    assertThat(messages.pollMessageFromGroup("orders").getPayload()).isEqualTo("first");
    assertThat(messages.pollMessageFromGroup("orders").getPayload()).isEqualTo("second");
    assertThat(messages.pollMessageFromGroup("orders")).isNull();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void messageIsNotPolledWhileAnotherPollerHandlesIt(boolean byPriority, boolean cachesIds) {
    JdbcChannelMessageStore store =
        new JdbcChannelMessageStore(application.getBean(DataSource.class));
    store.setChannelMessageStoreQueryProvider(new PostgresChannelMessageStoreQueryProvider());
    store.setPriorityEnabled(byPriority);
    store.setUsingIdCache(cachesIds);
    store.afterPropertiesSet();
    store.addMessageToGroup("mail", new GenericMessage<>("first"));
    store.addMessageToGroup("mail", new GenericMessage<>("second"));
    TransactionTemplate poller =
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    poller.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);

    List<Object> polled =
        poller.execute(slow ->
            List.of(
                store.pollMessageFromGroup("mail").getPayload(),
                poller.execute(other -> store.pollMessageFromGroup("mail").getPayload())));

    assertThat(polled).containsExactly("first", "second");
    assertThat(store.messageGroupSize("mail")).isZero();
  }

  @Test
  void quartzChecksInOftenEnoughToRepeatAFailedAttempt() {
    JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));

    assertThat(sql.queryForList("SELECT checkin_interval FROM qrtz_scheduler_state", Long.class))
        .containsExactly(2_000L);
  }

  private static DefaultLockRepository otherInstance(DataSource dataSource) {
    DefaultLockRepository locks = new DefaultLockRepository(dataSource);
    locks.setTransactionManager(application.getBean(PlatformTransactionManager.class));
    locks.afterPropertiesSet();
    locks.afterSingletonsInstantiated();
    return locks;
  }

  @Test
  @SuppressWarnings("unchecked")
  void sessionIsFoundAgain() {
    FindByIndexNameSessionRepository<Session> sessions =
        application.getBean(FindByIndexNameSessionRepository.class);
    Session session = sessions.createSession();
    session.setAttribute("cart", "3 apples");
    session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ann");
    sessions.save(session);
    LOCKSTEP.killLeader();

    Session found = sessions.findById(session.getId());
    assertThat((String) found.getAttribute("cart")).isEqualTo("3 apples");
    found.setAttribute("cart", "4 apples");
    found.setLastAccessedTime(Instant.now());
    sessions.save(found);
    assertThat(sessions.findByPrincipalName("ann")).containsOnlyKeys(session.getId());
    sessions.deleteById(session.getId());
    assertThat(sessions.findById(session.getId())).isNull();
  }

  @Test
  void securityKnowsItsUsers() {
    JdbcUserDetailsManager users = application.getBean(JdbcUserDetailsManager.class);
    users.createUser(User.withUsername("ann").password("{noop}x").authorities("read").build());
    LOCKSTEP.killLeader();
    users.updateUser(
        User.withUsername("ann").password("{noop}y").authorities("read", "write").build());
    assertThat(users.loadUserByUsername("ann").getPassword()).isEqualTo("{noop}y");
    assertThat(users.loadUserByUsername("ann").getAuthorities()).hasSize(2);
  }

  @Test
  void modulithDeliversEachEventOnce() {
    TransactionTemplate transaction =
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    for (int i = 10; i < 20; i++) {
      String number = String.valueOf(i);
      if (i == 15) {
        LOCKSTEP.killLeader();
      }
      transaction.executeWithoutResult(status -> application.publishEvent(new OrderPlaced(number)));
    }
    Effects.await("modulith", 10);
    assertThat(Effects.of("modulith")).hasSize(10).doesNotHaveDuplicates();
    org.awaitility.Awaitility.await()
        .until(() -> application.getBean(CompletedEventPublications.class).findAll().size() == 10);
  }

  @Test
  void quartzFiresEachTriggerOnce() throws Exception {
    Scheduler scheduler = application.getBean(Scheduler.class);
    assertThat(scheduler.getMetaData().isJobStoreClustered()).isTrue();
    scheduler.addJob(
        JobBuilder.newJob(Report.class).withIdentity("report").storeDurably().build(), true);
    for (int i = 10; i < 30; i++) {
      if (i == 20) {
        LOCKSTEP.killLeader();
      }
      scheduler.scheduleJob(
          TriggerBuilder.newTrigger()
              .withIdentity("number " + i)
              .forJob("report")
              .startAt(new Date(System.currentTimeMillis() + 300))
              .build());
    }
    Effects.await("quartz", 20);
    assertThat(Effects.of("quartz")).hasSize(20).doesNotHaveDuplicates();
  }
}
