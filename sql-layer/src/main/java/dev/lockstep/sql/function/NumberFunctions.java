package dev.lockstep.sql.function;

import java.util.List;

final class NumberFunctions {
  static final List<SqlFunction> ALL = List.of();
}
