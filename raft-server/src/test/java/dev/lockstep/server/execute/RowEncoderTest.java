package dev.lockstep.server.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas compare digests of rows, and those of format 1 have read them by {@code getObject}. */
class RowEncoderTest {
  private interface Encoding {
    void write(WireWriter out) throws SQLException;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "NULL",
        "0",
        "-2147483649",
        "9223372036854775807",
        "-0.0",
        "1e999",
        "0.1",
        "''",
        "'a'",
        "'a' || char(0) || 'b'",
        "printf('%.127c', 'x')",
        "printf('%.128c', 'x')",
        "char(228, 8364, 128512)",
        "CAST(x'61ff62' AS TEXT)",
        "CAST(x'eda080' AS TEXT)",
        "CAST(x'f09f98' AS TEXT)",
        "CAST(x'' AS TEXT)",
        "x''",
        "zeroblob(0)",
        "zeroblob(3)",
        "x'00ff'"
      })
  void valueHasTheSameBytesAndNeedsTheSameRoomAsByJdbc(String value) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        PreparedStatement statement = connection.prepareStatement("SELECT " + value);
        ResultSet row = statement.executeQuery()) {
      assertThat(row.next()).isTrue();
      Object read = row.getObject(1);
      Object expected = read instanceof Integer small ? Long.valueOf(small) : read;
      for (int room = 0; room < 150; room++) {
        assertThat(within(room, out -> RowEncoder.encodeRow(statement, 1, out)))
            .as("in %d bytes", room)
            .isEqualTo(within(room, out -> Values.write(out, expected)));
      }
    }
  }

  private static String within(int bytesMax, Encoding encoding) throws SQLException {
    WireWriter out = new WireWriter(16, bytesMax);
    try {
      encoding.write(out);
      return HexFormat.of().formatHex(out.toByteArray());
    } catch (ProtocolException e) {
      return "too large";
    }
  }
}
