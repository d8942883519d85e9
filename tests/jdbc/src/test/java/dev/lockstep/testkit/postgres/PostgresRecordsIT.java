package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.postgres.Script.Case;
import dev.lockstep.testkit.support.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the records of each {@link Script} against PostgreSQL. {@code -Drenew=true} writes them.
 */
@Tag("slow")
@Tag("release")
@ExtendWith(InUtc.class)
final class PostgresRecordsIT {
  private static PostgresServer server;

  private final List<String> wrongPrefixes = new ArrayList<>();

  @BeforeAll
  static void startPostgres(@TempDir Path data) throws IOException {
    server = PostgresServer.start(data);
  }

  @AfterAll
  static void stopPostgres() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @MethodSource("dev.lockstep.testkit.postgres.Script#chosen")
  void recordsAreTheAnswersOfPostgres(Script script) throws Exception {
    Map<Zone, List<Answer>> answers = new EnumMap<>(Zone.class);
    for (Zone zone : Zone.values()) {
      zone.enter();
      try (Connection postgres = server.connect();
          Statement reset = postgres.createStatement()) {
        reset.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        answers.put(zone, script.cases().stream().map(asked -> answer(postgres, asked)).toList());
      }
    }
    Script renewed = script.withRecords(answers);
    if (Boolean.getBoolean("renew")) {
      Files.write(Script.fileOf(script.name()), renewed.lines());
    }
    assertThat(String.join("\n", wrongPrefixes)).as("statements with the wrong prefix").isEmpty();
    assertThat(Script.fileOf(script.name()))
        .usingCharset("UTF-8")
        .as("the records; -Drenew=true renews them")
        .hasContent(String.join("\n", renewed.lines()));
  }

  private Answer answer(Connection postgres, Case asked) {
    Answer expected = asked.recordIn(Zone.UTC);
    Answer answer =
        asked.prefix().equals("refused") ? expected : Answer.of(postgres, asked, Reading.EXACT);
    if ((answer.failed() || expected.failed()) && !answer.outcome().equals(expected.outcome())) {
      wrongPrefixes.add("line %s, %s%n  %s".formatted(asked.end(), asked.title(), answer));
    }
    return expected.failed() ? expected : answer;
  }
}
