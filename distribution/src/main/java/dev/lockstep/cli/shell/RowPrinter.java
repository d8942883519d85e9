package dev.lockstep.cli.shell;

import java.util.List;

/** Prints one result. Values are null, Number, Boolean, byte[] or String. */
interface RowPrinter {
  /** Comes first, once. */
  void columns(List<String> names);

  void row(List<Object> values);

  /** Whether readers tell numbers and booleans from texts. */
  default boolean isTyped() {
    return false;
  }

  /** Comes last, also if there was no row; not if the result was cut off by an error. */
  void end();
}
