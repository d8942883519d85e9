package dev.lockstep.cli.shell;

import java.util.List;

/** Prints one result. Values are null, Number, {@link Numeral}, Boolean, byte[] or String. */
interface RowPrinter {
  /** A number that is printed exactly as this text, which is also valid in JSON. */
  record Numeral(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  static boolean isNumber(Object value) {
    return value instanceof Number || value instanceof Numeral;
  }

  /** Receives the column names. Called once, before any row. */
  void columns(List<String> names);

  void row(List<Object> values);

  /** Whether the format distinguishes numbers and booleans from strings. */
  default boolean isTyped() {
    return false;
  }

  /** Finishes the output. Called even for an empty result, but not after an error. */
  void end();
}
