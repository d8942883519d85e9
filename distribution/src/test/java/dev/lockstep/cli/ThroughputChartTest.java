package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The README's chart shows the figures of BENCHMARKS.md. {@code -Drenew=true} redraws it. */
final class ThroughputChartTest {
  private static final Path PAGE = Path.of("../docs/reference/BENCHMARKS.md");
  private static final Path CHART = Path.of("../docs/images/throughput.svg");

  private static final int BARS_LEFT = 200;
  private static final int BARS_TOP = 66;
  private static final int BAR_WIDTH_MAX = 350;
  private static final int ROW_HEIGHT = 24;

  private static final String FRAME =
      """
      <svg xmlns="http://www.w3.org/2000/svg" width="760" height="%1$d" viewBox="0 0 760 %1$d"
           font-family="Helvetica, Arial, sans-serif" font-size="14" text-anchor="end" fill="#171b31">
        <rect width="760" height="%1$d" rx="8" fill="#fff"/>
        <text x="16" y="26" text-anchor="start" font-weight="bold">Throughput relative to PostgreSQL (longer is better)</text>
        <text x="%2$d" y="54" text-anchor="middle">PostgreSQL = 1</text>
        <text x="640" y="54">Lockstep/s</text>
        <text x="744" y="54">PostgreSQL/s</text>
      %4$s  <path d="M%2$d 60v%3$d" stroke="#171b31" stroke-dasharray="4 3"/>
      </svg>
      """;

  private static final String BAR =
      """
        <g transform="translate(%d %d)">
          <text x="-10" y="14">%s</text>
          <rect width="%d" height="18" rx="3" fill="#4f5bec"/>
          <text x="34" y="14" fill="#fff">%.2f</text>
          <text x="440" y="14">%s</text>
          <text x="544" y="14">%s</text>
        </g>
      """;

  private static final String HEADING =
      """
        <text x="16" y="%d" text-anchor="start" font-weight="bold">Both at %s</text>
      """;

  private record Measurement(
      String level, String label, String lockstep, String postgres, double ratio) {}

  @Test
  void chartShowsEveryComparisonWithoutAddedDelay() throws IOException {
    List<Measurement> measurements = measurements();
    assertThat(measurements).hasSizeGreaterThan(5);
    String chart = draw(measurements);
    if (Boolean.getBoolean("renew")) {
      Files.writeString(CHART, chart);
    }
    assertThat(CHART).as("-Drenew=true redraws the chart").hasContent(chart);
  }

  private static List<Measurement> measurements() throws IOException {
    List<Measurement> measurements = new ArrayList<>();
    List<String> header = List.of();
    String level = "";
    for (String line : Files.readAllLines(PAGE)) {
      List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
      if (line.startsWith("### ")) {
        level = line.substring("### ".length());
      } else if (line.isBlank() || cells.contains("PostgreSQL/s")) {
        header = cells;
      } else if (header.contains("PostgreSQL/s") && line.startsWith("| ")) {
        int delay = header.indexOf("round trip µs");
        if (delay < 0 || cells.get(delay).equals("0")) {
          measurements.add(measurement(level, header, cells));
        }
      }
    }
    return measurements;
  }

  private static Measurement measurement(String level, List<String> header, List<String> cells) {
    String workload = cells.get(header.indexOf("workload"));
    String clients = cells.get(header.indexOf("clients"));
    return new Measurement(
        level,
        workload + ", " + clients + (clients.equals("1") ? " client" : " clients"),
        cells.get(header.indexOf("Lockstep/s")),
        cells.get(header.indexOf("PostgreSQL/s")),
        Double.parseDouble(cells.get(header.indexOf("ratio"))));
  }

  private static String draw(List<Measurement> measurements) {
    double ratioMax = measurements.stream().mapToDouble(Measurement::ratio).reduce(1, Math::max);
    double scale = BAR_WIDTH_MAX / ratioMax;
    StringBuilder bars = new StringBuilder();
    int y = BARS_TOP;
    String level = "";
    for (Measurement row : measurements) {
      if (!row.level().equals(level)) {
        level = row.level();
        bars.append(String.format(Locale.ROOT, HEADING, y + 14, level));
        y += ROW_HEIGHT;
      }
      long width = Math.round(row.ratio() * scale);
      bars.append(
          String.format(
              Locale.ROOT,
              BAR,
              BARS_LEFT,
              y,
              row.label(),
              width,
              row.ratio(),
              row.lockstep(),
              row.postgres()));
      y += ROW_HEIGHT;
    }
    return String.format(
        Locale.ROOT, FRAME, y + 10, BARS_LEFT + Math.round(scale), y - BARS_TOP + 6, bars);
  }
}
