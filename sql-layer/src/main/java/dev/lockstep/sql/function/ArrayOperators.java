package dev.lockstep.sql.function;

import java.util.List;

final class ArrayOperators {
  static final List<Overload> ALL = List.of();
}
