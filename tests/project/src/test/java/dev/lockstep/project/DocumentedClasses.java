package dev.lockstep.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the classes that the manual or an example names, and those that their members lead to. */
final class DocumentedClasses {
  /** These pages explain how Lockstep works inside, so their class names are no promise. */
  private static final List<String> INTERNAL_PAGES = List.of("docs/internals");

  /** A signature that mentions one of the node's own classes does not make its members API. */
  private static final Pattern INTERNAL_CLASS =
      Pattern.compile("dev\\.lockstep\\.(server|sql|protocol)\\..*");

  private static final Pattern TEXT_FILE =
      Pattern.compile(".*\\.(md|java|kt|xml|json|properties|ya?ml|sh)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
  private static final Pattern SIMPLE_NAME = Pattern.compile("\\b[A-Z]\\w+");
  private static final Pattern QUALIFIED_NAME =
      Pattern.compile("dev\\.lockstep(\\.[a-z]\\w*)+(\\.[A-Z]\\w*)+");
  private static final Pattern BINARY_NAME = Pattern.compile("dev\\.lockstep[\\w.$]+");

  /** A name of one word, such as Session, often means another library's class. */
  private static final Pattern DISTINCTIVE_CLASS =
      Pattern.compile("dev\\.lockstep\\.\\w+\\.\\w+|.*\\.[A-Z]\\w*[A-Z]\\w*");

  private final CompiledLibraries libraries;
  private final SortedSet<String> found = new TreeSet<>();

  private DocumentedClasses(CompiledLibraries libraries) {
    this.libraries = libraries;
  }

  static SortedSet<String> find(Path root, CompiledLibraries libraries) throws IOException {
    Set<String> simpleNames = new HashSet<>();
    Set<String> qualifiedNames = new HashSet<>();
    for (Path file : pagesAndExamples(root)) {
      String text = Files.readString(file);
      matches(QUALIFIED_NAME, text).forEach(qualifiedNames::add);
      if (file.toString().endsWith(".md")) {
        matches(CODE, text).flatMap(code -> matches(SIMPLE_NAME, code)).forEach(simpleNames::add);
      }
    }
    DocumentedClasses classes = new DocumentedClasses(libraries);
    for (String name : libraries.names()) {
      String simpleName = name.substring(name.lastIndexOf('.') + 1);
      if (qualifiedNames.contains(name.replace('$', '.'))
          || (simpleNames.contains(simpleName) && DISTINCTIVE_CLASS.matcher(name).matches())) {
        classes.add(name);
      }
    }
    return classes.found;
  }

  private void add(String name) {
    if (!libraries.isPublic(name) || !found.add(name)) {
      return;
    }
    libraries.api(name).declarations().stream()
        .flatMap(declaration -> matches(BINARY_NAME, declaration))
        .filter(type -> !INTERNAL_CLASS.matcher(type).matches())
        .forEach(this::add);
    libraries.names().stream().filter(nested -> nested.startsWith(name + "$")).forEach(this::add);
  }

  private static List<Path> pagesAndExamples(Path root) throws IOException {
    List<Path> files = new ArrayList<>(List.of(root.resolve("README.md")));
    collect(root.resolve("docs"), files);
    collect(root.resolve("examples"), files);
    files.removeIf(file -> INTERNAL_PAGES.stream().map(root::resolve).anyMatch(file::startsWith));
    return files;
  }

  /**
   * Stays out of {@code target}, where other modules of a running build create and delete files.
   */
  private static void collect(Path directory, List<Path> files) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        if (Files.isDirectory(entry) && !entry.endsWith("target")) {
          collect(entry, files);
        } else if (TEXT_FILE.matcher(entry.toString()).matches()) {
          files.add(entry);
        }
      }
    }
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }
}
