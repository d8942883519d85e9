package dev.lockstep.sql.function;

import java.util.List;

final class BytesFunctions {
  static final List<SqlFunction> ALL = List.of();
}
