package dev.lockstep.sql.function;

import java.util.List;

final class DateOperators {
  static final List<Overload> ALL = List.of();
}
