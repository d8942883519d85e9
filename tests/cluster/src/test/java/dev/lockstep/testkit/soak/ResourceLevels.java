package dev.lockstep.testkit.soak;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Samples the memory, files and threads of processes on Linux, and judges whether they grow. A
 * leader also holds the clients' connections, so only samples of the same role are compared.
 */
final class ResourceLevels {
  private static final int WARM_UP_SAMPLES_MIN = 3;
  private static final int SAMPLES_MIN = 6;

  /** A measure counts as level if it grows by at most a quarter plus its {@code slack}. */
  private record Measure(String name, long slack) {}

  private record Sample(String role, long value) {}

  private final Map<Measure, List<Sample>> samples = new LinkedHashMap<>();
  private final Path csv;

  ResourceLevels(Path csv) {
    this.csv = csv;
  }

  void sample(String name, String role, ProcessHandle process, Path data)
      throws IOException, InterruptedException {
    Path proc = Path.of("/proc", String.valueOf(process.pid()));
    String status = Files.readString(proc.resolve("status"));
    add(name + " live heap MiB", role, 4, number(classHistogram(process), "Total\\s+\\d+") >> 20);
    // The pages of mapped files are left out, because the databases grow.
    add(name + " resident MiB", role, 32, number(status, "RssAnon:") >> 10);
    add(name + " threads", role, 4, number(status, "Threads:"));
    try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
      add(name + " open files", role, 4, open.count());
    }
    add(name + " files on disk", role, 8, countFiles(data.toFile()));
  }

  void add(String name, String role, long slack, long value) throws IOException {
    samples
        .computeIfAbsent(new Measure(name, slack), measure -> new ArrayList<>())
        .add(new Sample(role, value));
    Files.writeString(
        csv,
        Instant.now() + "," + name + "," + role + "," + value + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Judges each measure in each role. The first quarter of the run is the warm-up. */
  void judge(SoakReport report) {
    samples.forEach((measure, all) ->
        all.stream()
            .skip(Math.max(WARM_UP_SAMPLES_MIN, all.size() / 4))
            .collect(groupingBy(Sample::role, TreeMap::new, mapping(Sample::value, toList())))
            .forEach((role, values) ->
                judge(measure.name() + " as " + role, measure.slack(), values, report)));
  }

  /** Compares the last third of {@code values} with the first. */
  private static void judge(String name, long slack, List<Long> values, SoakReport report) {
    if (values.size() < SAMPLES_MIN) {
      report.level(name + ": " + median(values) + ", too few rounds to judge");
      return;
    }
    int third = values.size() / 3;
    long early = median(values.subList(0, third));
    long late = median(values.subList(values.size() - third, values.size()));
    boolean level = late <= early + early / 4 + slack;
    report.level(name + ": " + early + " -> " + late + (level ? ", level" : ", grows"));
    if (!level) {
      report.violation(name, "grew from " + early + " to " + late);
    }
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  /** Unlike {@link Files#walk}, tolerates directories that vanish meanwhile. */
  private static long countFiles(File file) {
    File[] children = file.listFiles();
    return children == null ? 1 : Stream.of(children).mapToLong(ResourceLevels::countFiles).sum();
  }

  /** Lists the objects that survive a full garbage collection. */
  private String classHistogram(ProcessHandle process) throws IOException, InterruptedException {
    Path histogram = csv.resolveSibling("last-histogram.txt");
    if (!Jcmd.run(process, "GC.class_histogram", histogram, Soak.PATIENCE)) {
      throw new IOException("jcmd has failed: see " + histogram);
    }
    return Files.readString(histogram);
  }

  private static long number(String text, String label) throws IOException {
    Matcher matcher = Pattern.compile("(?m)^" + label + "\\s+(\\d+)").matcher(text);
    if (!matcher.find()) {
      throw new IOException("no " + label + " in " + text);
    }
    return Long.parseLong(matcher.group(1));
  }
}
