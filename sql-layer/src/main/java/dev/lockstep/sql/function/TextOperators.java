package dev.lockstep.sql.function;

import java.util.List;

final class TextOperators {
  static final List<Overload> ALL = List.of();
}
