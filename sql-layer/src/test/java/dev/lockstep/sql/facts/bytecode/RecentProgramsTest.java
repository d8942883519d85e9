package dev.lockstep.sql.facts.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RecentProgramsTest {
  private Connection connection;
  private RecentPrograms programs;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:sqlite::memory:");
    programs = new RecentPrograms(connection);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void laterAnalysesNeedNoCompilation() throws SQLException {
    List<Instruction> listing = Instruction.explain(connection, "SELECT abs(?)");
    Program program = programs.compile("SELECT abs(?)");
    connection.close();

    assertThat(programs.of("SELECT abs(?)")).isSameAs(program);
    assertThat(programs.listingOf("SELECT abs(?)")).isEqualTo(listing);
  }

  @Test
  void oldestProgramIsForgotten() throws SQLException {
    for (int i = 0; i <= RecentPrograms.PROGRAMS_MAX; i++) {
      programs.compile("SELECT " + i);
    }

    assertThat(programs.contains("SELECT 0")).isFalse();
    assertThat(programs.contains("SELECT 1")).isTrue();
  }

  @Test
  void largeProgramsAndThoseWithVirtualTablesAreCompiledAgain() throws SQLException {
    for (String sql : List.of("SELECT 1" + ", 1".repeat(1_000), "SELECT * FROM json_each(?)")) {
      programs.compile(sql);

      assertThat(programs.contains(sql)).isFalse();
      assertThat(programs.listingOf(sql)).hasSameSizeAs(Instruction.explain(connection, sql));
    }
  }
}
