package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the manual with parts that are generated from the code. Each part stands between the
 * lines {@code <!-- generated: NAME -->} and {@code <!-- end -->}.
 */
public final class GeneratedPage {
  private static final Pattern PART =
      Pattern.compile("(<!-- generated: ([^\n]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);

  private final Path file;

  public GeneratedPage(String name) {
    this.file = Path.of("../docs", name);
  }

  String text() throws IOException {
    return Files.readString(file);
  }

  /**
   * Fails if a part is outdated. With {@code -Drenew=true}, rewrites the parts instead.
   *
   * @param generator returns the text of the part with the given name
   */
  public void assertCurrent(UnaryOperator<String> generator) throws IOException {
    assertThat(text()).containsPattern(PART);
    String expected =
        PART.matcher(text())
            .replaceAll(part ->
                "$1\n"
                    + Matcher.quoteReplacement(generator.apply(part.group(2)).strip())
                    + "\n\n$3");
    if (Boolean.getBoolean("renew")) {
      Files.writeString(file, expected);
    }
    assertThat(text()).as("%s; -Drenew=true renews it", file).isEqualTo(expected);
  }

  /** Returns the first two lines of a Markdown table. */
  public static String header(String... titles) {
    return row(titles) + "|---".repeat(titles.length) + "|\n";
  }

  /** Returns a line of a Markdown table. */
  public static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
