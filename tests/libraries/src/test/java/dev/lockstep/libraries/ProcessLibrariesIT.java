package dev.lockstep.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.processor.idempotent.jdbc.JdbcMessageIdRepository;
import org.axonframework.common.transaction.NoTransactionManager;
import org.axonframework.eventhandling.GenericDomainEventMessage;
import org.axonframework.eventhandling.GlobalSequenceTrackingToken;
import org.axonframework.eventhandling.TrackedEventMessage;
import org.axonframework.eventhandling.tokenstore.UnableToClaimTokenException;
import org.axonframework.eventhandling.tokenstore.jdbc.JdbcTokenStore;
import org.axonframework.eventhandling.tokenstore.jdbc.PostgresTokenTableFactory;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.serialization.json.JacksonSerializer;
import org.flowable.engine.ProcessEngine;
import org.flowable.engine.ProcessEngineConfiguration;
import org.flowable.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.flowable.task.api.Task;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Libraries that keep events, messages and processes in a database, while the leader is lost. */
final class ProcessLibrariesIT {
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

  @Test
  void axonKeepsEventsAndTokens() {
    JacksonSerializer serializer = JacksonSerializer.defaultSerializer();
    JdbcEventStorageEngine events =
        JdbcEventStorageEngine.builder()
            .connectionProvider(pool::getConnection)
            .transactionManager(NoTransactionManager.INSTANCE)
            .eventSerializer(serializer)
            .snapshotSerializer(serializer)
            .build();
    events.createSchema(PostgresEventTableFactory.INSTANCE);
    JdbcTokenStore first = tokenStore("first", serializer);
    first.createSchema(PostgresTokenTableFactory.INSTANCE);

    for (int i = 0; i < 10; i++) {
      if (i == 5) {
        LOCKSTEP.killLeader();
      }
      events.appendEvents(new GenericDomainEventMessage<>("Account", "a-1", i, "event " + i));
    }
    try (Stream<? extends TrackedEventMessage<?>> all = events.readEvents(null, false)) {
      assertThat(all.map(event -> event.getPayload().toString()).toList())
          .hasSize(10)
          .startsWith("event 0")
          .endsWith("event 9");
    }

    first.initializeTokenSegments("projection", 2);
    first.fetchToken("projection", 0);
    first.storeToken(new GlobalSequenceTrackingToken(7), "projection", 0);
    JdbcTokenStore second = tokenStore("second", serializer);
    assertThatThrownBy(() -> second.fetchToken("projection", 0))
        .isInstanceOf(UnableToClaimTokenException.class);
    first.releaseClaim("projection", 0);
    assertThat(second.fetchToken("projection", 0)).isEqualTo(new GlobalSequenceTrackingToken(7));
  }

  private JdbcTokenStore tokenStore(String node, JacksonSerializer serializer) {
    return JdbcTokenStore.builder()
        .connectionProvider(pool::getConnection)
        .serializer(serializer)
        .nodeId(node)
        .build();
  }

  @Test
  void camelHandlesEachMessageOnce() throws Exception {
    try (DefaultCamelContext camel = new DefaultCamelContext()) {
      camel.addRoutes(
          new RouteBuilder() {
            @Override
            public void configure() {
              from("direct:orders")
                  .idempotentConsumer(header("number"), new JdbcMessageIdRepository(pool, "orders"))
                  .process(
                      exchange -> Effects.add("camel " + exchange.getIn().getHeader("number")));
            }
          });
      camel.start();
      for (int i = 0; i < 20; i++) {
        if (i == 10) {
          LOCKSTEP.killLeader();
        }
        camel.createProducerTemplate().sendBodyAndHeader("direct:orders", "", "number", i % 15);
      }
    }
    assertThat(Effects.of("camel")).hasSize(15).doesNotHaveDuplicates();
  }

  private static final String PROCESS =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:flowable="http://flowable.org/bpmn" targetNamespace="orders">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="f1" sourceRef="start" targetRef="approve"/>
          <userTask id="approve" flowable:assignee="ann"/>
          <sequenceFlow id="f2" sourceRef="approve" targetRef="ship"/>
          <serviceTask id="ship" flowable:async="true" flowable:class="%s"/>
          <sequenceFlow id="f3" sourceRef="ship" targetRef="end"/>
          <endEvent id="end"/>
        </process>
      </definitions>
      """;

  @Test
  void flowableRunsProcesses() {
    ProcessEngineConfiguration configuration = new StandaloneProcessEngineConfiguration();
    configuration.setDataSource(pool);
    configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_TRUE);
    configuration.setAsyncExecutorActivate(true);
    ProcessEngine engine = configuration.buildProcessEngine();
    try {
      engine
          .getRepositoryService()
          .createDeployment()
          .addString("order.bpmn20.xml", PROCESS.formatted(Shipment.class.getName()))
          .deploy();
      for (int i = 0; i < 10; i++) {
        engine.getRuntimeService().startProcessInstanceByKey("order", "order " + i);
      }
      LOCKSTEP.killLeader();
      List<Task> tasks = engine.getTaskService().createTaskQuery().taskAssignee("ann").list();
      assertThat(tasks).hasSize(10);
      tasks.forEach(task -> engine.getTaskService().complete(task.getId()));
      Effects.await("shipped", 10);
      assertThat(Effects.of("shipped")).hasSize(10).doesNotHaveDuplicates();
      org.awaitility.Awaitility.await()
          .until(() -> engine.getRuntimeService().createProcessInstanceQuery().count() == 0);
    } finally {
      engine.close();
    }
  }
}
