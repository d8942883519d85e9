package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same requests in the standard SQL mode, whose types apply over HTTP too. */
@Tag("slow")
final class StandardModeHranaIT extends HranaIT {
  @BeforeAll
  static void switchMode() {
    client.run("ALTER DATABASE SET sql_mode = standard");
  }

  @Test
  void declaredTypesConvertAndCheckArguments() {
    stream.run("CREATE TABLE sale (price DECIMAL(5,2), at TIMESTAMP, amount INT)");

    // JavaScript sends every number as a float.
    JsonNode result =
        stream.sendJson(
            """
            {"type": "execute", "stmt": {"sql": "INSERT INTO sale VALUES (?, ?, ?) RETURNING *",
              "args": [{"type": "float", "value": 0.104},
                       {"type": "text", "value": "2024-02-29T12:00:00.000Z"},
                       {"type": "float", "value": 3}]}}
            """);

    assertThat(result.findValuesAsText("value")).containsExactly("0.1", "2024-02-29 12:00:00", "3");
    assertThat(stream.run("SELECT price * amount FROM sale")).isEqualTo("0.3");
    assertThat(stream.error("UPDATE sale SET price = 1000")).endsWith("22003");
  }
}
