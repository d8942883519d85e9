package dev.lockstep.calcite.types;

import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** One line of a resource in {@code /types}: the expected result, a bar, and a statement. */
record TypeTable(String expected, String sql) {

  static List<TypeTable> read(String name) throws IOException {
    try (InputStream in = TypeTable.class.getResourceAsStream("/types/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> new TypeTable(line.split(" \\| ")[0], line.split(" \\| ", 2)[1]))
          .toList();
    }
  }

  static String text(ValueType type, Nullability nullability) {
    return type.declaration()
        + switch (nullability) {
          case NEVER -> "!";
          case POSSIBLE -> "";
          case UNKNOWN -> "?";
        };
  }
}
