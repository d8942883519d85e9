package dev.lockstep.server.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a node says about a copy that it has set aside.
 *
 * @param history the name of the copy's history; empty if unknown
 * @param index the last entry applied to the copy; -1 if unknown
 * @param retention {@code expendable}, {@code keep} or {@code examine}
 */
public record AsideReport(
    String database,
    String history,
    long index,
    long bytes,
    String retention,
    String directory,
    String reason) {
  private static final String KEY = "aside.";

  /** Whether the copy may hold acknowledged writes that the other nodes lack. */
  public boolean needsExamination() {
    return retention.equals("examine");
  }

  /** Adds the report to a status, as the one with this number. */
  public void describe(int number, Map<String, String> status) {
    status.put(
        KEY + number,
        String.join(
            "\t",
            database,
            history,
            String.valueOf(index),
            String.valueOf(bytes),
            retention,
            directory.replace('\t', ' '),
            reason.replaceAll("\\s+", " ")));
  }

  /** Reads a node's status. */
  public static List<AsideReport> ofStatus(Map<String, String> status) {
    List<AsideReport> reports = new ArrayList<>();
    for (String text : NodeReport.below(KEY, status).values()) {
      String[] fields = text.split("\t", -1);
      reports.add(
          new AsideReport(
              fields[0],
              fields[1],
              Long.parseLong(fields[2]),
              Long.parseLong(fields[3]),
              fields[4],
              fields[5],
              fields[6]));
    }
    return reports;
  }
}
