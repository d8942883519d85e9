package dev.lockstep.sql.facts.bytecode;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The programs that a connection has compiled last. A statement's tables and key ranges are usually
 * asked for right after its analysis, so one EXPLAIN serves all three. Valid until the schema
 * changes. Not thread-safe.
 */
public final class RecentPrograms {
  static final int PROGRAMS_MAX = 16;
  private static final int CHARACTERS_MAX = 16 << 10;

  private final Connection connection;
  private final Map<String, Program> programs = new LinkedHashMap<>();

  public RecentPrograms(Connection connection) {
    this.connection = connection;
  }

  /** Compiles a statement anew, and remembers its program if that is small. */
  public Program compile(String sql) throws SQLException {
    Program program = Program.explain(connection, sql);
    if (program.listing() != null && sql.length() <= CHARACTERS_MAX) {
      programs.put(sql, program);
      if (programs.size() > PROGRAMS_MAX) {
        programs.remove(programs.keySet().iterator().next());
      }
    }
    return program;
  }

  /** Returns a statement's program, and compiles it only if necessary. */
  public Program of(String sql) throws SQLException {
    Program known = programs.get(sql);
    return known == null ? compile(sql) : known;
  }

  /** Returns a statement's bytecode, and compiles it only if necessary. */
  public List<Instruction> listingOf(String sql) throws SQLException {
    Program known = programs.get(sql);
    return known == null ? Instruction.explain(connection, sql) : known.listing();
  }

  public boolean contains(String sql) {
    return programs.containsKey(sql);
  }
}
