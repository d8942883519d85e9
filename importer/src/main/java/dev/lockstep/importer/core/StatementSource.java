package dev.lockstep.importer.core;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.io.IOException;

/** Supplies the statements of an SQL file, in SQLite's dialect. Not thread-safe. */
public interface StatementSource extends AutoCloseable {
  /** The next statement without its semicolon, or null at the end of the file. */
  String next() throws IOException, ImportException;

  /** Returns the file position of the most recently read statement. */
  SourcePosition place();

  /** The number of characters read so far, for the progress line. */
  long chars();

  /** A likely cause of a syntax error, to append to its message. Empty if none is known. */
  default String hint() {
    return "";
  }

  @Override
  void close() throws IOException;
}
