package dev.lockstep.project;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a program can rely on in one class: its kind, its supertypes and its members, each as one
 * declaration in the words of {@code javap}.
 */
final class ClassApi {
  /** A modifier that forbids something, or that demands something of subclasses. */
  private static final Pattern RESTRICTION = Pattern.compile("\\b(abstract|final) ");

  /** A modifier that makes no difference to callers or subclasses. */
  private static final Pattern DETAIL =
      Pattern.compile("\\b(default|synchronized|native|transient|volatile) ");

  /** The key is the declaration without its restriction. */
  private final Map<String, String> declarations = new LinkedHashMap<>();

  /** The first declaration of a member counts, so add a class before its supertypes. */
  void add(String declaration) {
    String plain = DETAIL.matcher(declaration).replaceAll("");
    declarations.putIfAbsent(RESTRICTION.matcher(plain).replaceFirst(""), plain);
  }

  List<String> declarations() {
    return List.copyOf(declarations.values());
  }

  /** Returns what has gone from this class in a later version, or has become abstract or final. */
  List<String> lostIn(ClassApi later) {
    List<String> losses = new ArrayList<>();
    declarations.forEach((key, before) -> {
      String now = later.declarations.get(key);
      if (now == null) {
        losses.add("gone: " + before);
      } else if (!restriction(now).isEmpty() && !now.equals(before)) {
        losses.add("restricted: " + now);
      }
    });
    return losses;
  }

  /** Returns the new abstract methods of a later version, which existing subclasses lack. */
  List<String> demandedBy(ClassApi later) {
    return later.declarations.entrySet().stream()
        .filter(entry -> !declarations.containsKey(entry.getKey()))
        .map(Map.Entry::getValue)
        .filter(declaration -> restriction(declaration).equals("abstract"))
        .map(declaration -> "new and abstract: " + declaration)
        .toList();
  }

  private static String restriction(String declaration) {
    Matcher modifier = RESTRICTION.matcher(declaration);
    return modifier.find() ? modifier.group(1) : "";
  }
}
