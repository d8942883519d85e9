package dev.lockstep.server.cli.start;

import java.util.Locale;

/** The values of {@code --sql-mode}. */
public enum SqlModeFlag {
  SQLITE,
  STANDARD;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
