package dev.lockstep.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of the manual: its headings, links and commands. */
record ManualPage(Path file, List<String> lines) {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");

  String name() {
    return ROOT.relativize(file).toString().replace('\\', '/');
  }

  @Override
  public String toString() {
    return name();
  }

  static List<ManualPage> all() {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> examples = Files.walk(ROOT.resolve("examples"), 2)) {
      return Stream.of(top, docs, examples)
          .flatMap(files -> files)
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(ManualPage::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ManualPage read(Path file) {
    try {
      return new ManualPage(file, Files.readAllLines(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines outside of code blocks, with an empty one in place of each that is inside. */
  private List<String> linesOfText() {
    List<String> text = new ArrayList<>();
    boolean code = false;
    for (String line : lines) {
      boolean fence = line.strip().startsWith("```");
      text.add(code || fence ? "" : line);
      code ^= fence;
    }
    return text;
  }

  List<String> links() {
    return LINK.matcher(String.join("\n", linesOfText()))
        .results()
        .map(found -> found.group(1))
        .filter(link -> !link.startsWith("http"))
        .toList();
  }

  /** The anchors that a browser finds for the headings. */
  Set<String> anchors() {
    return linesOfText().stream()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  /** Commands of {@code lockstep}, in blocks and in the text, without the word itself. */
  List<String> commands() {
    String text = String.join("\n", lines).replaceAll("\\\\\n\\s*", "");
    Stream<String> blocks =
        text.lines()
            .filter(
                line -> line.matches("( {3,4})?(\\w*\\$ |sudo -u \\w+ )?(\\S*/)?lockstep [a-z].*"))
            .map(String::strip);
    Stream<String> inline =
        CODE.matcher(String.join("\n", linesOfText()).replace('\n', ' '))
            .results()
            .map((MatchResult found) -> found.group(1))
            .filter(code -> code.startsWith("lockstep "));
    return Stream.concat(blocks, inline)
        .map(command -> command.replaceFirst("^.*?(?<!-u )lockstep ", ""))
        .toList();
  }
}
