package dev.lockstep.sql.function;

import java.util.List;

final class TextFunctions {
  static final List<SqlFunction> ALL = List.of();
}
