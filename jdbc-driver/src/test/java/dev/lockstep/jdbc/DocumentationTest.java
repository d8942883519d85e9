package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.metadata.DeclaredType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.JDBCType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DocumentationTest {
  private static final Path DRIVER = Path.of("../docs/reference/JDBC.md");
  private static final Path SQLITE_MODE = Path.of("../docs/appendix/SQLITE-MODE.md");

  @Test
  void docsListEveryPropertyOnceWithItsDefaultInTheOrderOfTheTable() throws IOException {
    List<String> all = ConnectionProperty.ALL.stream().map(DocumentationTest::withDefault).toList();
    List<String> main = properties(DRIVER);
    List<String> further = properties(SQLITE_MODE);

    assertThat(all).containsSubsequence(main).containsSubsequence(further);
    assertThat(Stream.concat(main.stream(), further.stream()))
        .containsExactlyInAnyOrderElementsOf(all);
  }

  @Test
  void docsListEveryDeclaredTypeWithWhatItIs() throws IOException {
    List<String> documented = new ArrayList<>();
    for (String line : tableRows(SQLITE_MODE, "| declared |")) {
      String[] cells = line.split("\\|", -1);
      for (String name : cells[1].strip().replace("`", "").split(", ", -1)) {
        DeclaredType type = DeclaredType.of(name);
        String javaClass = type.className().equals("[B") ? "byte[]" : type.className();
        String size = type.size() == Integer.MAX_VALUE ? "" : String.valueOf(type.size());
        assertThat(List.of(cells[2].strip(), cells[3].strip(), cells[4].strip()))
            .as(name)
            .containsExactly(
                JDBCType.valueOf(type.jdbcType()).getName(), "`" + javaClass + "`", size);
        documented.add(name);
      }
    }
    assertThat(documented).containsExactlyInAnyOrderElementsOf(DeclaredType.names());
  }

  @Test
  void everyListedDifferenceFromSqliteJdbcHasARule() {
    assertThat(
            Stream.concat(
                Arrays.stream(GetterRule.values()).map(GetterRule::difference),
                Arrays.stream(SetterRule.values()).map(SetterRule::difference)))
        .contains(SqliteJdbcDifference.values());
  }

  private static String withDefault(ConnectionProperty<?> property) {
    String text = property.defaultText();
    return "`" + property.name() + "`=" + (text.isEmpty() ? "" : "`" + text + "`");
  }

  private static List<String> properties(Path page) throws IOException {
    return tableRows(page, "| name | default |").stream()
        .map(line -> line.split("\\|", -1))
        .map(cells -> cells[1].strip() + "=" + cells[2].strip())
        .toList();
  }

  private static List<String> tableRows(Path page, String header) throws IOException {
    return Files.readAllLines(page).stream()
        .dropWhile(line -> !line.startsWith(header))
        .takeWhile(line -> line.startsWith("|"))
        .filter(line -> line.startsWith("| `"))
        .toList();
  }
}
