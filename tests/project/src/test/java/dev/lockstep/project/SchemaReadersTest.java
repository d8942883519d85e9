package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The translators learn about objects from the model. The list of exceptions may only shrink. */
final class SchemaReadersTest {
  private static final Path SOURCES = Path.of("../../sql-layer/src/main/java/dev/lockstep/sql");

  /** These packages hold the reader, or concern replicas, bytecode and whole files. */
  private static final List<String> EXEMPT = List.of("legacy", "runtime", "facts", "file");

  private static final Pattern QUERY =
      Pattern.compile(
          "(FROM|JOIN) (main\\.)?sqlite_(schema|master)|(pragma_|PRAGMA (main\\.)?)"
              + "(table_|index_|foreign_key_list)|StoredDefinition\\.ofTypes\\(");

  private static final List<String> EXCEPTIONS =
      List.of(
          // These classes need what only SQLite knows: views' columns, root pages, and its own
          // indexes.
          "AccessSchema",
          "AffinityTypes",
          "KnownNames",
          "PlanNames",
          "SchemaCopy",
          "SqliteCompiler",
          "TableLayout",
          "TableReader",
          "TableSamples",
          // These classes also serve SQLite's mode, whose tables the parser may not understand.
          "InsertTarget",
          "MissingParent",
          // These classes write or recognise SQL that reads the schema when it runs.
          "DroppedObject",
          "Recompilation",
          "SchemaQuery",
          "TableDefinition",
          // Replicas execute this class.
          "RandomNames");

  @Test
  void noFurtherClassesQuerySqlitesSchema() throws IOException {
    List<String> readers = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!EXEMPT.contains(SOURCES.relativize(file).getName(0).toString())
            && QUERY.matcher(Files.readString(file)).find()) {
          readers.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }

    assertThat(readers).contains("TableReader").isSubsetOf(EXCEPTIONS);
  }
}
