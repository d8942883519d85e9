package dev.lockstep.project;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The classes of the published modules. They are read with {@code javap} and not loaded, so the
 * frameworks that they extend need not be on the class path.
 */
final class CompiledLibraries {
  private static final Set<String> UNPUBLISHED =
      Set.of("benchmarks", "distribution", "examples", "importer", "tests");
  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
  private static final Pattern HEADER =
      Pattern.compile("(.*?(?:class|interface)) [\\w.$]+(.*?) ?\\{");
  private static final Pattern TYPE_ARGUMENTS = Pattern.compile("<[^<>]*>");
  private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w+(\\.[\\w$]+)+");

  /** What one class file says, without what the class inherits. */
  private record Declared(String kind, List<String> supertypes, List<String> members) {}

  private final Map<String, Path> files = new TreeMap<>();
  private final Map<String, Declared> declared = new HashMap<>();

  CompiledLibraries(Path root) throws IOException {
    indexModule(root);
  }

  /** Returns binary names, in which {@code $} precedes the name of a nested class. */
  Set<String> names() {
    return files.keySet();
  }

  boolean isPublic(String name) {
    return files.containsKey(name) && declared(name).kind().startsWith("public ");
  }

  /** Includes what the class inherits from other classes of Lockstep. Empty unless it is public. */
  ClassApi api(String name) {
    ClassApi api = new ClassApi();
    if (isPublic(name)) {
      api.add(declared(name).kind());
      declared(name).members().forEach(api::add);
      inherit(name, api);
    }
    return api;
  }

  private void inherit(String name, ClassApi api) {
    for (String supertype : declared(name).supertypes()) {
      if (isPublic(supertype) || !files.containsKey(supertype)) {
        api.add("extends " + supertype);
      }
      if (files.containsKey(supertype)) {
        declared(supertype).members().stream()
            .filter(member -> !isConstructor(member, supertype))
            .forEach(api::add);
        inherit(supertype, api);
      }
    }
  }

  private static boolean isConstructor(String member, String owner) {
    return member.contains(" " + owner + "(");
  }

  private void indexModule(Path module) throws IOException {
    if (Files.isDirectory(module.resolve("src/main/java"))) {
      indexClasses(module.resolve("target/classes"));
    }
    Matcher child = MODULE.matcher(Files.readString(module.resolve("pom.xml")));
    while (child.find()) {
      if (!UNPUBLISHED.contains(child.group(1))) {
        indexModule(module.resolve(child.group(1)));
      }
    }
  }

  private void indexClasses(Path classes) throws IOException {
    try (Stream<Path> all = Files.walk(classes)) {
      for (Path file : all.filter(path -> path.toString().endsWith(".class")).toList()) {
        String name = classes.relativize(file).toString().replaceFirst("\\.class$", "");
        files.put(name.replace(File.separatorChar, '.'), file);
      }
    }
  }

  private Declared declared(String name) {
    return declared.computeIfAbsent(name, key -> read(files.get(key)));
  }

  private static Declared read(Path file) {
    List<String> lines = javap(file).lines().filter(line -> !line.startsWith("Compiled")).toList();
    Matcher header = HEADER.matcher(lines.get(0));
    if (!header.matches()) {
      throw new IllegalStateException("javap cannot read " + file + ": " + lines);
    }
    List<String> members = new ArrayList<>(lines.subList(1, lines.size() - 1));
    members.replaceAll(String::strip);
    return new Declared(header.group(1), rawTypes(header.group(2)), members);
  }

  private static List<String> rawTypes(String text) {
    while (text.contains("<")) {
      text = TYPE_ARGUMENTS.matcher(text).replaceAll("");
    }
    return QUALIFIED_NAME.matcher(text).results().map(found -> found.group()).toList();
  }

  private static String javap(Path file) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    // Without a class path of its own, javap opens every jar of this JVM for each class.
    ToolProvider.findFirst("javap")
        .orElseThrow()
        .run(out, out, "-cp", file.getParent().toString(), "-protected", file.toString());
    return text.toString();
  }
}
