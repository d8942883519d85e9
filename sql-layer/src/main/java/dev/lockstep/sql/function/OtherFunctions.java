package dev.lockstep.sql.function;

import java.util.List;

final class OtherFunctions {
  static final List<SqlFunction> BYTES = List.of();
  static final List<SqlFunction> SESSIONS = List.of();
  static final List<SqlFunction> FULL_TEXT = List.of();
  static final List<SqlFunction> UNLISTED = List.of();
}
