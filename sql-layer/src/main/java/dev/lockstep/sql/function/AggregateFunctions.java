package dev.lockstep.sql.function;

import java.util.List;

final class AggregateFunctions {
  static final List<SqlFunction> AGGREGATES = List.of();
  static final List<SqlFunction> WINDOWS = List.of();
}
