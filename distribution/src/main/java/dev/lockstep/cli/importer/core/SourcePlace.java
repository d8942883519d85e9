package dev.lockstep.cli.importer.core;

import java.nio.file.Path;

/**
 * A place in a file that is imported.
 *
 * @param line from 1
 * @param column from 1
 */
public record SourcePlace(Path file, long line, int column) {
  @Override
  public String toString() {
    return file + ":" + line + ":" + column;
  }
}
