package dev.lockstep.cli.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The migrations in some folders.
 *
 * @param ordered the files to run on an empty database; a callback may occur several times
 * @param skipped other scripts, apart from those that undo a migration
 * @param ofFlyway whether the files have Flyway's names, and not just numbers
 */
record MigrationFiles(List<Path> ordered, List<Path> skipped, boolean ofFlyway) {
  private static final String VERSION = "\\d+([._]\\d+)*";
  private static final String ENDING = "(__.*)?\\.(?i:sql)";
  private static final String UNDO = "U" + VERSION + ENDING + "|(?i)(.*\\.)?down\\.sql";
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /**
   * Searches folders and their subfolders.
   *
   * @throws IOException also if there is no migration, or two have one version
   */
  static MigrationFiles in(List<Path> folders) throws IOException {
    Set<Path> scripts = new TreeSet<>();
    List<Path> numbered = new ArrayList<>();
    for (Path folder : folders) {
      List<Path> found = scriptsIn(folder);
      scripts.addAll(found);
      found.stream()
          .filter(file -> file.equals(folder) || isNumbered(folder.relativize(file)))
          .sorted(Comparator.comparing(MigrationFiles::naturalOrder))
          .forEach(numbered::add);
    }
    List<Path> ofFlyway = inFlywaysOrder(scripts);
    List<Path> ordered = ofFlyway.isEmpty() ? numbered : ofFlyway;
    if (ordered.isEmpty()) {
      throw new IOException(
          "no migrations in "
              + folders.get(0)
              + "; expected names such as V1__shop.sql or 001_shop.sql");
    }
    ordered.forEach(scripts::remove);
    scripts.removeIf(file -> name(file).matches("[VB]" + VERSION + ENDING));
    return new MigrationFiles(ordered, List.copyOf(scripts), !ofFlyway.isEmpty());
  }

  private static List<Path> scriptsIn(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      throw new IOException("no such folder: " + folder);
    }
    try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      return files
          .filter(file -> name(file).matches(".*\\.(?i:sql)|V\\d.*\\.(java|kt)"))
          .filter(file -> !name(file).matches(UNDO) && !isHidden(folder.relativize(file)))
          .filter(Files::isRegularFile)
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isHidden(Path relative) {
    return relative != null && (name(relative).startsWith(".") || isHidden(relative.getParent()));
  }

  /** Some tools number a folder for each migration. */
  private static boolean isNumbered(Path relative) {
    return relative != null
        && (NUMBER.matcher(name(relative)).lookingAt() || isNumbered(relative.getParent()));
  }

  private static List<Path> inFlywaysOrder(Set<Path> scripts) throws IOException {
    NavigableMap<String, Path> versions = byVersion(named(scripts, "V" + VERSION));
    Map.Entry<String, Path> baseline = byVersion(named(scripts, "B" + VERSION)).lastEntry();
    if (baseline != null) {
      versions.headMap(baseline.getKey()).clear();
      versions.put(baseline.getKey(), baseline.getValue());
    }
    List<Path> migrations = new ArrayList<>(versions.values());
    migrations.addAll(named(scripts, "R"));
    if (migrations.isEmpty()) {
      return migrations;
    }
    List<Path> beforeEach = named(scripts, "beforeEachMigrate");
    List<Path> afterEach = named(scripts, "afterEachMigrate");
    List<Path> all = new ArrayList<>(named(scripts, "beforeMigrate"));
    for (Path migration : migrations) {
      all.addAll(beforeEach);
      all.add(migration);
      all.addAll(afterEach);
    }
    all.addAll(named(scripts, "afterMigrateApplied"));
    all.addAll(named(scripts, "afterMigrate"));
    return all;
  }

  /** Returns the scripts with a prefix, in the order of their descriptions. */
  private static List<Path> named(Set<Path> scripts, String prefix) {
    return scripts.stream()
        .filter(file -> name(file).matches(prefix + ENDING))
        .sorted(
            Comparator.comparing(file -> name(file).replaceFirst("\\.\\w+$", "").replace('_', ' ')))
        .toList();
  }

  private static NavigableMap<String, Path> byVersion(List<Path> files) throws IOException {
    NavigableMap<String, Path> versions = new TreeMap<>();
    for (Path file : files) {
      String version = name(file).substring(1).replaceFirst(ENDING + "$", "").replace('_', '.');
      Path other = versions.put(padded(version.replaceFirst("(\\.0+)+$", "")), file);
      if (other != null) {
        throw new IOException(
            other
                + " and "
                + file
                + " have the same version; name only the folders of one database");
      }
    }
    return versions;
  }

  /** A space sorts before the point, so that {@code 1_a} comes before {@code 1.1_b}. */
  private static String naturalOrder(Path file) {
    return padded(file.toString().replace('_', ' '));
  }

  /** Returns a text whose numbers sort by their values. */
  private static String padded(String text) {
    return NUMBER
        .matcher(text)
        .replaceAll(number -> "%40s".formatted(number.group()).replace(' ', '0'));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
