package dev.lockstep.server.health;

import java.util.Locale;

/** Formats durations and sizes for people. */
public final class Units {
  private Units() {}

  /** Formats a duration in the largest unit that gives a value of at least 2. */
  public static String duration(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    if (seconds < 7_200) {
      return seconds / 60 + " min";
    }
    return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " days";
  }

  public static String size(long bytes) {
    if (bytes >= 1 << 30) {
      return String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1 << 30));
    }
    return bytes >= 1 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
  }
}
