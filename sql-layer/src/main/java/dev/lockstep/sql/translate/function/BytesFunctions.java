package dev.lockstep.sql.translate.function;

import java.util.List;

/** The section of the function table for byte strings. */
final class BytesFunctions {
  static final List<SqlFunction> ALL = List.of();

  private BytesFunctions() {}
}
