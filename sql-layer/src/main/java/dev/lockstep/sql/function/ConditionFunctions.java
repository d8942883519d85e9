package dev.lockstep.sql.function;

import java.util.List;

final class ConditionFunctions {
  static final List<SqlFunction> ALL = List.of();
}
