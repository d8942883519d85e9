package dev.lockstep.sql.function;

import java.util.List;

final class RegexFunctions {
  static final List<SqlFunction> ALL = List.of();
  static final List<SqlFunction> UNLISTED = List.of();
}
