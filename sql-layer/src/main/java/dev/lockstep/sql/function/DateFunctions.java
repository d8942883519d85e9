package dev.lockstep.sql.function;

import java.util.List;

final class DateFunctions {
  static final List<SqlFunction> ALL = List.of();
}
