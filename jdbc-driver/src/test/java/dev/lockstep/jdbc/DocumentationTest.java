package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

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
  @Test
  void docsListEveryPropertyWithItsDefaultInTheOrderOfTheTable() throws IOException {
    List<String> documented =
        Files.readAllLines(Path.of("../docs/reference/JDBC.md")).stream()
            .dropWhile(line -> !line.equals("## Properties"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("| `"))
            .map(line -> line.split("\\|", -1))
            .map(cells -> cells[1].strip() + "=" + cells[2].strip())
            .toList();
    assertThat(documented)
        .containsExactlyElementsOf(
            ConnectionProperty.ALL.stream()
                .map(
                    property ->
                        "`"
                            + property.name()
                            + "`="
                            + (property.defaultText().isEmpty()
                                ? ""
                                : "`" + property.defaultText() + "`"))
                .toList());
  }

  @Test
  void docsListEveryDeclaredTypeWithWhatItIs() throws IOException {
    List<String> documented = new ArrayList<>();
    for (String line : tableRows("| declared |")) {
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

  private static List<String> tableRows(String header) throws IOException {
    return Files.readAllLines(Path.of("../docs/reference/JDBC.md")).stream()
        .dropWhile(line -> !line.startsWith(header))
        .takeWhile(line -> line.startsWith("|"))
        .filter(line -> line.startsWith("| `"))
        .toList();
  }
}
