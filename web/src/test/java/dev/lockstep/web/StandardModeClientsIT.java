package dev.lockstep.web;

import org.junit.jupiter.api.BeforeAll;

/** The same scripts in the standard SQL mode. */
final class StandardModeClientsIT extends LibsqlClientsIT {
  @BeforeAll
  static void switchMode() {
    admin().run("ALTER DATABASE SET sql_mode = standard");
  }
}
