package dev.lockstep.sql.function;

import java.util.List;

final class JsonFunctions {
  static final List<SqlFunction> ALL = List.of();
}
