package dev.lockstep.importer.api;

import java.nio.file.Path;

/**
 * A position in an imported file.
 *
 * @param line the 1-based line number
 * @param column the 1-based column number
 */
public record SourcePosition(Path file, long line, int column) {
  @Override
  public String toString() {
    return file + ":" + line + ":" + column;
  }

  /** Returns the position so many characters further in the same line. */
  public SourcePosition after(int chars) {
    return new SourcePosition(file, line, column + chars);
  }
}
