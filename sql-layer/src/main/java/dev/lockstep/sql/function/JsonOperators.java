package dev.lockstep.sql.function;

import java.util.List;

final class JsonOperators {
  static final List<Overload> ALL = List.of();
}
