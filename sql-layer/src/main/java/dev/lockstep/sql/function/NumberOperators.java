package dev.lockstep.sql.function;

import java.util.List;

final class NumberOperators {
  static final List<Overload> ALL = List.of();
}
