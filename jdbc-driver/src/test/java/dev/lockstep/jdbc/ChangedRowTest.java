package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.value.MomentFormat;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangedRowTest {
  private static ChangedRow row(String json) {
    return new ChangedRow(json, MomentFormat.text(ZoneOffset.UTC));
  }

  @Test
  void valuesSurviveTheJsonOfSqlite() throws SQLException {
    List<Object> values =
        new ArrayList<>(
            Arrays.asList(
                null,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                1.0,
                1e300,
                Double.NEGATIVE_INFINITY,
                "",
                "null",
                "\"\\/\b\f\n\r\t\1\0 ü😀},",
                "{\"hex\":\"00\"}"));
    new Random(43).doubles(200).forEach(values::add);
    try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite::memory:");
        PreparedStatement statement = sqlite.prepareStatement("SELECT json_object('a\"b', ?)")) {
      for (Object value : values) {
        statement.setObject(1, value);
        try (ResultSet json = statement.executeQuery()) {
          assertThat(row(json.getString(1)).get("A\"B")).isEqualTo(value);
        }
      }
    }
  }

  @Test
  void omittedValueIsNeverMistakenForNull() throws SQLException {
    ChangedRow row = row("{\"z\":{\"hex\":\"00FF\"},\"a\":{\"omitted\":2000000}}");

    assertThat(row.columns()).containsExactly("z", "a");
    assertThat(row.get("z")).isEqualTo(new byte[] {0, -1});
    assertThat(row.isOmitted("z")).isFalse();
    assertThat(row.hasOmittedValues()).isTrue();
    assertThatThrownBy(() -> row.get("a", String.class))
        .hasFieldOrPropertyWithValue("SQLState", "22001");
    assertThatThrownBy(() -> row.get("b")).hasFieldOrPropertyWithValue("SQLState", "42703");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "{\"a\":}", "{\"a\":1,}", "{\"a\":[1]}", "{\"a\":\"\\q\"}", "{}x"})
  void malformedRowIsRefused(String json) {
    assertThatThrownBy(() -> row(json).columns()).hasFieldOrPropertyWithValue("SQLState", "22018");
  }
}
