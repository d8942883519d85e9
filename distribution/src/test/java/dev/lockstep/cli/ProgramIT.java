package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program of the unpacked archive: how it finds itself and Java. */
@Tag("slow")
final class ProgramIT {
  @TempDir private static Path directory;
  private static Installation installation;

  @BeforeAll
  static void unpack() throws Exception {
    installation = Installation.unpack(Files.createDirectory(directory.resolve("with a space")));
  }

  @Test
  void archiveHasTheLicences() {
    assertThat(installation.home().resolve("LICENSE")).isNotEmptyFile();
    assertThat(installation.home().resolve("NOTICE")).isNotEmptyFile();
    assertThat(installation.home().resolve("licenses/LIBRARIES.md")).isNotEmptyFile();
    assertThat(installation.home().resolve("licenses/BSD-3-Clause.txt")).isNotEmptyFile();
  }

  @Test
  void archiveHasTheNativeLibrariesOfTheDocumentedPlatformsAndNoOthers() throws Exception {
    assertThat(nativeLibraries("upgrade", "rocksdbjni-"))
        .containsExactlyInAnyOrder("librocksdbjni-linux64.so", "librocksdbjni-linux-aarch64.so");
    assertThat(nativeLibraries("lib", "sqlite-jdbc-"))
        .containsExactlyInAnyOrder(
            "org/sqlite/native/Linux/x86_64/libsqlitejdbc.so",
            "org/sqlite/native/Linux/aarch64/libsqlitejdbc.so",
            "org/sqlite/native/Linux-Musl/x86_64/libsqlitejdbc.so",
            "org/sqlite/native/Linux-Musl/aarch64/libsqlitejdbc.so",
            "org/sqlite/native/Mac/x86_64/libsqlitejdbc.dylib",
            "org/sqlite/native/Mac/aarch64/libsqlitejdbc.dylib",
            "org/sqlite/native/Windows/x86_64/sqlitejdbc.dll");
  }

  @Test
  void repeatedJarsAreHardLinks() throws Exception {
    Path repository = installation.home().resolve("repository");
    try (Stream<Path> files = Files.walk(repository)) {
      assertThat(files.filter(file -> file.toString().matches(".*lockstep-(sql|jdbc)-.*\\.jar")))
          .hasSize(2)
          .allSatisfy(jar -> {
            Path library = installation.home().resolve("lib").resolve(jar.getFileName());
            assertThat(Files.isSymbolicLink(jar)).isFalse();
            assertThat(Files.isSameFile(jar, library)).isTrue();
          });
    }
  }

  /** The AWS SDK loads these libraries by name at run time. */
  @Test
  void archiveHasWhatProfilesOfAmazonNeed() throws Exception {
    try (Stream<Path> libraries = Files.list(installation.home().resolve("lib"))) {
      assertThat(libraries.map(file -> file.getFileName().toString().replaceFirst("-\\d.*", "")))
          .contains("sts", "sso", "ssooidc")
          .doesNotContain("netty-nio-client", "apache-client", "apache5-client");
    }
  }

  private static List<String> nativeLibraries(String place, String jar) throws IOException {
    Path library;
    try (Stream<Path> libraries = Files.list(installation.home().resolve(place))) {
      library =
          libraries
              .filter(file -> file.getFileName().toString().startsWith(jar))
              .findFirst()
              .orElseThrow();
    }
    try (ZipFile content = new ZipFile(library.toFile())) {
      return content.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.matches(".*\\.(so|dll|dylib|jnilib)"))
          .toList();
    }
  }

  @Test
  void archiveHasTheSettingsAndCompletionsOfThisVersion() throws Exception {
    assertThat(installation.home().resolve("conf/lockstep.properties"))
        .hasContent(installation.lockstep("settings").out());
    assertThat(installation.home().resolve("completion/lockstep"))
        .hasContent(installation.lockstep("generate-completion").out())
        .content()
        .contains("--election-timeout-millis");
  }

  @Test
  void linkToTheProgramRunsIt() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("lockstep"), installation.program());
    Path relative =
        Files.createSymbolicLink(directory.resolve("relative"), Path.of(".", "lockstep"));

    assertThat(link).isSymbolicLink();
    Installation.Run run =
        Installation.run(Path.of("/"), Map.of(), relative.toString(), "--version");

    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .matches("lockstep \\d+\\.\\d+\\.\\d+\\Rdata format \\d+\\RSQLite 3\\.\\d+\\.\\d+\\R");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void exitCodeIsThatOfTheCommand() throws Exception {
    assertThat(installation.lockstep("begin").exitCode()).isEqualTo(2);
  }

  @Test
  void optionsOfJavaAreGivenToIt() throws Exception {
    Installation.Run run =
        installation.lockstep(Map.of("JAVA_OPTS", "-Xmx64m -showversion"), "--version");

    assertThat(run.err()).contains("version \"");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void nodeIsStartedWithThresholdsForTheAllocatorUnlessTheyAreGiven() throws Exception {
    Path java = Files.createDirectories(directory.resolve("telling/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"25.0.1\"'\nenv\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Map<String, String> environment =
        Map.of("JAVA_HOME", directory.resolve("telling").toString(), "MALLOC_TRIM_THRESHOLD_", "1");

    assertThat(installation.lockstep(environment, "start").out().lines())
        .contains("MALLOC_MMAP_THRESHOLD_=16777216", "MALLOC_TRIM_THRESHOLD_=1");
  }

  /** Returns the home of a Java that only prints its arguments. */
  private static String echoingJava() throws Exception {
    Path java = Files.createDirectories(directory.resolve("echoing/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"25.0.1\"' \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    return directory.resolve("echoing").toString();
  }

  private static boolean asksForHugePages(String command, String javaOptions) throws Exception {
    Map<String, String> environment =
        Map.of(
            "JAVA_HOME", echoingJava(), "JAVA_OPTS", javaOptions, "CACHE_DIRECTORY", "/dev/null");
    String arguments = installation.lockstep(environment, command).out();
    assertThat(arguments).contains("Main " + command);
    return arguments.contains("-XX:+UseTransparentHugePages");
  }

  @Test
  void onlyANodeAsksForHugePagesAndOnlyWhereTheKernelOffersThem() throws Exception {
    Path setting = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    boolean offered = Files.isReadable(setting) && !Files.readString(setting).contains("[never]");

    assertThat(asksForHugePages("start", "-Xmx1g")).isEqualTo(offered);
    assertThat(asksForHugePages("status", "-Xmx1g")).isFalse();
  }

  @Test
  void nodeLeavesThePagesToAUserWhoChoosesThemOrZgc() throws Exception {
    assertThat(asksForHugePages("start", "-XX:-UseTransparentHugePages")).isFalse();
    assertThat(asksForHugePages("start", "-XX:+UseLargePages")).isFalse();
    assertThat(asksForHugePages("start", "-XX:+UseZGC")).isFalse();
  }

  @Test
  void firstStartBeginsAClassDataArchiveWhereItCan() throws Exception {
    String home = echoingJava();
    Path cache = installation.home().resolve("cache");

    Installation.Run without =
        installation.lockstep(Map.of("JAVA_HOME", home, "CACHE_DIRECTORY", "/dev/null"), "start");
    Installation.Run usual =
        installation.lockstep(Map.of("JAVA_HOME", home, "CACHE_DIRECTORY", ""), "start");

    assertThat(without.out()).contains("Main start").doesNotContain("DumpLoadedClassList");
    assertThat(without.err()).isEmpty();
    assertThat(usual.out()).contains("-XX:DumpLoadedClassList=" + cache);
    assertThat(cache).isDirectory();
  }

  @Test
  void damagedClassDataArchiveIsIgnored() throws Exception {
    Path cache = Files.createDirectory(directory.resolve("cache with a space"));
    Map<String, String> environment =
        Map.of("CACHE_DIRECTORY", cache.toString(), "JAVA_OPTS", "-XX:+PrintCommandLineFlags");
    Matcher list =
        Pattern.compile("DumpLoadedClassList=(.*?\\.jsa)")
            .matcher(installation.lockstep(environment, "start", "--help").out());
    assertThat(list.find()).isTrue();
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> Arrays.stream(cache.toFile().list()).allMatch(name -> name.endsWith(".jsa")));
    Path archive = Path.of(list.group(1));
    Files.deleteIfExists(archive);
    Files.writeString(archive, "damaged");

    Installation.Run run = installation.lockstep(environment, "start", "--help");

    assertThat(run.out())
        .contains("SharedArchiveFile=" + archive, "--data")
        .doesNotContain("DumpLoadedClassList");
    assertThat(run.exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_402", "21.0.9"})
  void oldJavaIsRefused(String version) throws Exception {
    Path old = java(version);

    Installation.Run run = installation.lockstep(Map.of("JAVA_HOME", old.toString()), "--version");

    assertThat(run.err()).contains("Java 25 or newer", "is Java " + version).hasLineCount(1);
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void missingJavaIsTold() throws Exception {
    Installation.Run wrong = installation.lockstep(Map.of("JAVA_HOME", "/nowhere"), "--version");
    Installation.Run none =
        installation.lockstep(
            Map.of("JAVA_HOME", "", "PATH", toolsWithoutJava().toString()), "--version");

    assertThat(wrong.err()).contains("JAVA_HOME is /nowhere").hasLineCount(1);
    assertThat(wrong.exitCode()).isEqualTo(1);
    assertThat(none.err()).contains("Java is not installed", "JAVA_HOME").hasLineCount(1);
    assertThat(none.exitCode()).isEqualTo(1);
  }

  @Test
  void argumentsAreReadAsTheyWereGivenAlsoWithoutALocale() throws Exception {
    assertThat(withoutLocale("gr\\303\\266\\303\\237e").err()).contains("'größe'");

    Installation.Run latin = withoutLocale("gr\\366\\337e");

    assertThat(latin.err()).contains("argument 1 was not understood: it is not in UTF-8");
    assertThat(latin.exitCode()).isEqualTo(2);
  }

  /**
   * Runs the program as cron does.
   *
   * @param argument as printf takes it: this JVM's own locale must not matter
   */
  private static Installation.Run withoutLocale(String argument) throws Exception {
    return Installation.run(
        Path.of("/"),
        Map.of(),
        "env",
        "-i",
        "PATH=/usr/bin:/bin",
        "JAVA_HOME=" + System.getProperty("java.home"),
        "sh",
        "-c",
        "\"$0\" \"$(printf '" + argument + "')\"",
        installation.program().toString());
  }

  /** Returns the home of a fake Java that only prints this version. */
  private static Path java(String version) throws IOException {
    Path home = Files.createDirectory(directory.resolve("java-" + version));
    Path program = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(program, "#!/bin/sh\necho 'openjdk version \"" + version + "\"' >&2\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    return home;
  }

  private static Path toolsWithoutJava() throws IOException {
    Path tools = Files.createDirectory(directory.resolve("tools"));
    for (String tool : new String[] {"dirname", "readlink", "sed", "head"}) {
      Files.createSymbolicLink(tools.resolve(tool), Path.of("/usr/bin", tool));
    }
    return tools;
  }
}
