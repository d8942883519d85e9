package dev.lockstep.testkit.migrations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A case of {@code changes.txt}, whose first lines explain the format. */
record ChangeCase(String title, List<String> lines) {
  static final Path DIRECTORY = Path.of("src/test/resources/liquibase/comparison");

  static List<ChangeCase> all() throws IOException {
    return Stream.of(Files.readString(DIRECTORY.resolve("changes.txt")).split("\n== "))
        .skip(1)
        .map(text -> text.lines().toList())
        .map(lines -> new ChangeCase(lines.get(0), lines.subList(1, lines.size())))
        .toList();
  }

  /** Returns the rest of the lines that begin with a keyword. */
  List<String> values(String keyword) {
    return lines.stream()
        .filter(line -> line.startsWith(keyword + " "))
        .map(line -> line.substring(keyword.length() + 1))
        .toList();
  }

  boolean has(String flag) {
    return lines.contains(flag);
  }

  /**
   * Returns a change log in YAML: one change set with the changes, and one for each precondition.
   */
  String changeLog() {
    StringBuilder yaml = new StringBuilder("databaseChangeLog:\n");
    yaml.append(
        "- changeSet: {id: changes, author: test, changes: [%s]}\n"
            .formatted(
                values("-").stream()
                    .map(change -> "{" + change + "}")
                    .collect(Collectors.joining(", "))));
    for (String condition : values("if")) {
      yaml.append(
          "- changeSet: {id: \"%s\", author: test, preConditions: [{onFail: MARK_RAN}, {%s}]}\n"
              .formatted(condition, condition));
    }
    return yaml.toString();
  }

  @Override
  public String toString() {
    return title;
  }
}
