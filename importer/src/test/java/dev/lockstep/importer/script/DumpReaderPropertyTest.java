package dev.lockstep.importer.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementBoundary;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that is read in pieces has the same statements as its whole text. */
final class DumpReaderPropertyTest {
  private static final long SEED = Long.getLong("lockstep.parser.seed", 1);
  private static final String[] PARTS =
      "'|\"|`|[|]|;|;|;|\n|\r\n|--|//|/*|*/|/|*|x| |CREATE TRIGGER |;END;".split("\\|");

  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile(
          "(?s)'[^']*'?|\"[^\"]*\"?|`[^`]*`?|\\[[^]]*]?|/\\*.*?(?:\\*/|\\z)|(?:--|//(?!\\*))[^\\n"
              + "]*");

  @TempDir Path directory;

  @Test
  void piecesEndAnywhereInStringsCommentsAndTriggers() throws Exception {
    System.out.println("lockstep.parser.seed=" + SEED);
    Random random = new Random(SEED);
    for (int i = 0; i < 2_000; i++) {
      String text =
          random.ints(40, 0, PARTS.length).mapToObj(n -> PARTS[n]).collect(Collectors.joining());
      String script = text.substring(0, endOfLastStatement(withDashes(text)));
      try (DumpReader reader =
          new DumpReader(Files.writeString(directory.resolve("a.sql"), script), UTF_8)) {
        for (String expected : StatementSplitter.splitAsSqlite(withDashes(script))) {
          assertThat(tokens(reader.next())).as(script).isEqualTo(tokens(expected));
        }
        assertThat(reader.next()).as(script).isNull();
      }
    }
  }

  /** Respells each {@code //} comment, which SQLite's tokenizer does not know. */
  private static String withDashes(String text) {
    return QUOTED_OR_COMMENT
        .matcher(text)
        .replaceAll(match -> match.group().replaceFirst("^//", "--"));
  }

  private static int endOfLastStatement(String text) {
    StatementBoundary boundary = new StatementBoundary();
    int end = 0;
    for (SqlToken token : SqlTokens.of(text)) {
      end = boundary.endsAt(token, text) ? token.end() : end;
    }
    return end;
  }

  private static List<String> tokens(String sql) {
    return SqlTokens.of(sql).stream().map(token -> token.unquoted(sql)).toList();
  }
}
