package dev.lockstep.sql.function;

import java.util.List;

final class JsonbFunctions {
  static final List<SqlFunction> ALL = List.of();
}
