package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.apply.Replica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What the log says of statements that take long. */
@Tag("slow")
final class SlowStatementsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final String SLOW =
      "SELECT count(*) FROM t AS a, t AS b WHERE a.x < b.x AND a.x <> 'a secret' AND b.x <> ?";

  @TempDir Path data;

  private final Logger logger = (Logger) LoggerFactory.getLogger("lockstep.slow");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(lines);
  }

  private NodeConfig config(boolean parameters) throws IOException {
    WorkLimits defaults = WorkLimits.DEFAULT;
    WorkLimits work =
        new WorkLimits(
            0,
            defaults.writeBytesMax(),
            defaults.resultBytesMax(),
            0,
            parameters ? 2 : 1,
            parameters);
    return TestNodes.single(data).withLimits(NodeLimits.DEFAULT.withWork(work));
  }

  private String logged(boolean parameters) throws Exception {
    try (LockstepNode node = LockstepNode.start(config(parameters));
        ProtocolClient client = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE)) {
      // The plan of a text is forgotten when the history or new statistics change the schema.
      Replica replica = node.databases().first().latest().replica();
      await().atMost(PATIENCE).until(() -> replica.members().history().isPresent());
      client.openSession();
      client.execute("ALTER DATABASE SET auto_analyze = off");
      client.execute(
          "CREATE TABLE t AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT"
              + " 1500) SELECT CAST(i AS TEXT) AS x FROM n");
      client.query(SLOW, "a parameter");
      await().atMost(PATIENCE).until(() -> find().size() == 1);
      return find().get(0);
    }
  }

  private List<String> find() {
    return List.copyOf(lines.list).stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains("SELECT count(*)"))
        .toList();
  }

  @Test
  void lineTellsWhereTheTimeWentAndThePlanButNoData() throws Exception {
    assertThat(logged(false))
        .matches(
            "\\d+ ms \\(\\d+ waiting, 0 consensus, \\d+ work\\), 1 rows, connection n1/\\d+: .*")
        .contains("a.x <> ? AND b.x <> ?")
        .contains("plan: SCAN a, SCAN b")
        .doesNotContain("secret")
        .doesNotContain("a parameter");
    ILoggingEvent event =
        lines.list.stream()
            .filter(each -> each.getFormattedMessage().contains("SELECT count(*)"))
            .findFirst()
            .orElseThrow();
    assertThat(event.getKeyValuePairs())
        .extracting(pair -> pair.key)
        .contains("connection", "request", "session", "application", "millis", "plan");
  }

  @Test
  void statementsOfTheNodeItselfAreNotLogged() throws Exception {
    NodeSecurity withAdministrator = new NodeSecurity(null, null, new Secret("password"), false);
    try (LockstepNode node = LockstepNode.start(config(false).withSecurity(withAdministrator))) {
      Replica replica = node.databases().first().latest().replica();
      await().atMost(PATIENCE).until(() -> !replica.users().isEmpty());
    }

    assertThat(lines.list).isEmpty();
  }

  @Test
  void parametersAreLoggedWhereTheOperatorWantsThem() throws Exception {
    assertThat(logged(true)).contains("'a secret'").contains("[a parameter]");
  }
}
