package dev.lockstep.sql.function;

import java.util.List;

final class ArrayFunctions {
  static final List<SqlFunction> ALL = List.of();
}
