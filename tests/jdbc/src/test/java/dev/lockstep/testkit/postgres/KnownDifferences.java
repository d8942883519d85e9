package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.postgres.Script.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Where Lockstep's answers differ from PostgreSQL's records: in labels, types and the form of
 * values, never in the values themselves. Both maps hold {@link Answer#facts} by a case's title.
 *
 * @param released for each query that 0.3.0 answered, its Java classes and the facts that differ
 * @param changed the facts that have changed since then, and the differences of newer cases
 */
record KnownDifferences(
    Map<String, Map<String, String>> released, Map<String, Map<String, String>> changed) {
  static final Path RELEASED = Script.FILES.resolve("differences/0.3.0.txt");
  static final Path CHANGED = Script.FILES.resolve("differences/since-0.3.0.txt");
  static final String CLASSES = "classes";

  static KnownDifferences read() throws IOException {
    return new KnownDifferences(
        parse(Files.readAllLines(RELEASED)), parse(Files.readAllLines(CHANGED)));
  }

  static Map<String, Map<String, String>> parse(List<String> lines) {
    Map<String, Map<String, String>> cases = new LinkedHashMap<>();
    Map<String, String> facts = new LinkedHashMap<>();
    for (String line : lines) {
      if (line.startsWith("  ")) {
        String[] fact = line.substring(2).split(": ", 2);
        facts.put(fact[0], fact[1]);
      } else if (!line.isEmpty() && !line.startsWith("--")) {
        facts = cases.computeIfAbsent(line, title -> new LinkedHashMap<>());
      }
    }
    return cases;
  }

  /** Whether a fact of Lockstep's answer may differ from PostgreSQL's in this way, if listed. */
  static boolean mayBeListed(Case asked, String fact, String value) {
    Map<String, String> recorded = asked.expected().facts();
    if (fact.equals(CLASSES) || value.equals(recorded.get(fact))) {
      return true;
    } else if (fact.equals("outcome") || !recorded.containsKey(fact)) {
      return false;
    }
    return !fact.startsWith("values")
        || (!recorded.get(fact.replace("values", "type")).equals("text")
            && Values.differOnlyInForm(recorded.get(fact), value));
  }

  /**
   * Returns the unexpected facts of an answer as lines for {@link #CHANGED}, or no lines. The
   * comments say what was expected.
   */
  List<String> unexpected(Case asked, Answer answer) {
    Map<String, String> expected = factsOfRelease(asked);
    expected.putAll(changed.getOrDefault(asked.title(), Map.of()));
    Map<String, String> actual = answer.facts();
    if (expected.containsKey(CLASSES)) {
      actual.put(CLASSES, answer.classes());
    }
    Set<String> facts = new LinkedHashSet<>(List.of("outcome"));
    if (answer.outcome().equals(asked.expected().outcome())) {
      facts.addAll(expected.keySet());
      facts.addAll(actual.keySet());
    }
    List<String> lines = new ArrayList<>();
    for (String fact : facts) {
      String value = actual.getOrDefault(fact, "");
      if (!value.equals(expected.get(fact)) && !isUnnamedExpression(asked, fact, value)) {
        lines.add("  " + fact + ": " + value);
        lines.add("-- expected " + expected.get(fact) + remark(asked, fact, value, answer));
      }
    }
    if (asked.prefix().equals("warns") && answer.message().isEmpty()) {
      lines.add("-- WRONG: no warning");
    }
    if (!lines.isEmpty()) {
      lines.add(0, asked.title());
    }
    return lines;
  }

  private static String remark(Case asked, String fact, String value, Answer answer) {
    if (!mayBeListed(asked, fact, value)) {
      return "; WRONG " + answer.message().replace('\n', ' ');
    }
    return value.equals(asked.expected().facts().get(fact)) ? "; now as in PostgreSQL" : "";
  }

  /** An expression without AS has its text as its label. New cases need not list that. */
  private boolean isUnnamedExpression(Case asked, String fact, String label) {
    return fact.startsWith("label")
        && !released.containsKey(asked.title())
        && !label.matches("[\\p{L}_]\\w*|")
        && Values.text(asked.sql()).contains(label.replaceFirst("^'(.*)'$", "$1"));
  }

  private Map<String, String> factsOfRelease(Case asked) {
    Map<String, String> facts = asked.expected().facts();
    facts.putAll(released.getOrDefault(asked.title(), Map.of()));
    return facts;
  }

  /** Describes each entry that has no case, hides a wrong value, is needless or is a step back. */
  List<String> faults(List<Case> cases) {
    List<String> faults = new ArrayList<>();
    Set<String> unused = new LinkedHashSet<>(released.keySet());
    unused.addAll(changed.keySet());
    for (Case each : cases) {
      unused.remove(each.title());
      Map<String, String> old = released.get(each.title());
      Map<String, String> changes = changed.getOrDefault(each.title(), Map.of());
      Map<String, String> listed = new LinkedHashMap<>(Objects.requireNonNullElse(old, Map.of()));
      listed.putAll(changes);
      listed.forEach((fact, value) -> {
        String entry = each.title() + ", " + fact;
        if (!mayBeListed(each, fact, value)) {
          faults.add(entry + " is a wrong answer");
        } else if (changes.containsKey(fact) && value.equals(factsOfRelease(each).get(fact))) {
          faults.add(entry + " has not changed");
        } else if (old != null && !old.containsKey(fact)) {
          faults.add(entry + " was as in PostgreSQL, and must stay so");
        }
      });
    }
    unused.forEach(title -> faults.add(title + " is in no script"));
    return faults;
  }
}
