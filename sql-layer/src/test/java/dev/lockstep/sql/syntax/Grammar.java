package dev.lockstep.sql.syntax;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Generates statements from the rules in {@code grammar.txt} and {@code grammar-postgresql.txt}.
 */
final class Grammar {
  /** From this depth on, a rule takes its first alternative and no optional part. */
  private static final int DEPTH_MAX = 8;

  private final Map<String, List<String>> rules = new HashMap<>();
  private final List<String> vocabulary;
  private final Random random;

  Grammar(Dialect dialect, Random random) throws IOException {
    this.random = random;
    List<String> lines = new ArrayList<>();
    for (String file : List.of("grammar.txt", "grammar-postgresql.txt")) {
      lines.addAll(Files.readAllLines(Path.of("src/test/resources", file)));
    }
    lines.removeIf(line -> line.isEmpty() || line.startsWith("#"));
    for (String line : lines) {
      String[] parts = line.split(" ", 3);
      if (dialect == Dialect.EXTENDED || parts[1].equals(":=")) {
        rules
            .computeIfAbsent("<" + parts[0] + ">", name -> new ArrayList<>())
            .addAll(List.of(parts[2].split(" \\| ")));
      }
    }
    vocabulary =
        lines.stream()
            .flatMap(line -> Stream.of(line.split(" ")).skip(2))
            .filter(word -> !word.matches("<\\w+>"))
            .distinct()
            .toList();
  }

  String statement() {
    return text("<statement>");
  }

  String text(String rule) {
    return String.join(" ", expand(rule, 0));
  }

  /** Returns a statement in which a word was dropped, added or replaced. */
  String damagedStatement() {
    List<String> words = expand("<statement>", 0);
    int at = random.nextInt(words.size());
    switch (random.nextInt(3)) {
      case 0 -> words.remove(at);
      case 1 -> words.add(at + 1, pick(vocabulary));
      default -> words.set(at, pick(vocabulary));
    }
    return String.join(" ", words);
  }

  private List<String> expand(String rule, int depth) {
    List<String> words = new ArrayList<>();
    String alternative = depth < DEPTH_MAX ? pick(rules.get(rule)) : rules.get(rule).get(0);
    int skippedLevels = 0;
    for (String word : alternative.split(" ", -1)) {
      if (word.equals("[")) {
        skippedLevels += skippedLevels > 0 || depth >= DEPTH_MAX || random.nextInt(5) < 3 ? 1 : 0;
      } else if (word.equals("]")) {
        skippedLevels = Math.max(0, skippedLevels - 1);
      } else if (skippedLevels == 0) {
        words.addAll(rules.containsKey(word) ? expand(word, depth + 1) : List.of(word));
      }
    }
    return words;
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
