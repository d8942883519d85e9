package dev.lockstep.sql.translate.function;

import java.util.List;

/** The section of the function table for arrays. */
final class ArrayFunctions {
  static final List<SqlFunction> ALL = List.of();

  private ArrayFunctions() {}
}
