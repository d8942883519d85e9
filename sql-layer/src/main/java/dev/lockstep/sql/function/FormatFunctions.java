package dev.lockstep.sql.function;

import java.util.List;

final class FormatFunctions {
  static final List<SqlFunction> ALL = List.of();
}
