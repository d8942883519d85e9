package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage.Cancel;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call that runs as steps is applied once, however often its request comes. */
@Tag("slow")
final class RepeatedCallIT {
  private static final String SCHEMA =
      """
      CREATE TABLE ticket (n int);
      CREATE FUNCTION take() RETURNS int LANGUAGE plpgsql AS $$ DECLARE v int; BEGIN
        EXECUTE 'INSERT INTO ticket SELECT count(*) + 1 FROM ticket RETURNING n' INTO v;
        RAISE NOTICE 'took %', v; RETURN v; END $$;
      CREATE TABLE done (n int);
      CREATE PROCEDURE work(rounds int) LANGUAGE plpgsql AS $$ BEGIN
        FOR i IN 1..rounds LOOP EXECUTE 'SELECT 1'; END LOOP;
        INSERT INTO done VALUES (rounds); END $$;
      CREATE PROCEDURE spin() LANGUAGE plpgsql AS $$ BEGIN
        EXECUTE 'SELECT 1';
        FOR i IN 1..2147483647 LOOP FOR j IN 1..2147483647 LOOP END LOOP; END LOOP; END $$
      """;

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static LockstepNode node;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = LockstepNode.start(TestNodes.single(data));
    TestNodes.awaitLead(node);
    try (ProtocolClient client = connect()) {
      assertThat(client.execute(SCHEMA)).isInstanceOf(Executed.class);
    }
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  @Test
  void requestThatIsSentAgainGetsTheFirstAnswer() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      Execute request = client.call("SELECT take()").sequence(1).build();

      other.send(1, request);
      ServerMessage concurrent = client.ask(request);
      List<ServerMessage> answers = List.of(concurrent, other.answerTo(1), client.ask(request));

      for (ServerMessage answer : answers) {
        assertThat(answer).isInstanceOf(Executed.class);
        assertThat(ProtocolClient.rowsOf((Executed) answer)).containsExactly(List.of(1L));
        assertThat(((Executed) answer).warning()).contains("took 1");
      }
      assertThat(other.query("SELECT n FROM ticket")).containsExactly(List.of(1L));
    }
  }

  @Test
  void repetitionDoesNotFailWhileTheFirstAttemptMayCommit() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      ProtocolClient.Call call = client.call("CALL work(1000)").sequence(1);
      client.send(77, call.build());
      await()
          .atMost(PATIENCE)
          .until(() -> runsSteps() || !other.query("SELECT n FROM done").isEmpty());

      ServerMessage answer = other.ask(call.timeoutMillis(1).build());

      assertThat(client.answerTo(77)).isInstanceOf(Executed.class);
      assertThat(answer).isInstanceOf(Executed.class);
      assertThat(other.query("SELECT n FROM done")).containsExactly(List.of(1000L));
    }
  }

  /** The first connection may be dead, though nobody has noticed. */
  @Test
  void cancelOfARepetitionEndsTheFirstAttempt() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = new ProtocolClient(node.clientPort());
        ProtocolClient canceller = ProtocolClient.connect(node.clientPort(), "")) {
      ServerMessage.Welcome welcome = other.hello(TestNodes.DATABASE);
      Execute endless = client.call("CALL spin()").sequence(1).build();
      client.send(77, endless);
      await().atMost(PATIENCE).until(RepeatedCallIT::runsSteps);
      other.send(78, endless);

      await()
          .atMost(PATIENCE)
          .until(() -> {
            canceller.ask(new Cancel(welcome.connection(), welcome.cancelKey()));
            return !runsSteps();
          });

      assertThat(List.of(client.answerTo(77), other.answerTo(78)))
          .allSatisfy(
              answer -> assertThat(answer).hasFieldOrPropertyWithValue("sqlState", "57014"));
    }
  }

  private static boolean runsSteps() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getClassName().endsWith(".RoutineSteps"));
  }

  private static ProtocolClient connect() throws Exception {
    ProtocolClient client = new ProtocolClient(node.clientPort());
    client.hello(TestNodes.DATABASE);
    client.openSession();
    return client;
  }
}
