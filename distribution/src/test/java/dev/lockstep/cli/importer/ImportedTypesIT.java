package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enums, domains and the names of sequences are part of the database. */
@Tag("slow")
final class ImportedTypesIT {
  @Test
  void typesAndSequencesSurviveAPlainBackup(@TempDir Path directory) throws Exception {
    Path backup = directory.resolve("backup.db");
    try (ImportCluster cluster = new ImportCluster(directory.resolve("cluster"))) {
      cluster.execute(
          "CREATE TYPE mood AS ENUM ('sad', 'glad')",
          "CREATE DOMAIN age AS INT CHECK (VALUE >= 0)",
          "CREATE TABLE other (id SERIAL PRIMARY KEY)",
          "CREATE TABLE old (id SERIAL PRIMARY KEY, n SERIAL, m mood, a age)",
          "ALTER TABLE old RENAME TO t",
          "CREATE VIEW best AS SELECT max(m) FROM t",
          "INSERT INTO t (m) VALUES ('glad'), ('sad')");
      String address = cluster.jdbcUrl().replaceAll(".*//|/.*", "");
      assertThat(ImportCluster.run("backup", address, backup.toString()).exitCode()).isZero();
      ImportCluster.database(backup, List.of("SELECT * FROM t, best", "PRAGMA integrity_check"));
      cluster.dropAll();

      ImportCluster.Run run = cluster.load(backup);

      assertThat(run.exitCode()).as(run.err()).isZero();
      cluster.execute(
          "CREATE FEED f ON ALL TABLES KEEP 1 DAY", "ALTER TYPE mood ADD VALUE 'elated'");
      try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
          PreparedStatement insert = connection.prepareStatement("INSERT INTO t (m) VALUES (?)")) {
        insert.setString(1, "elated");
        insert.execute();
        insert.setString(1, "bored");
        assertThatThrownBy(insert::execute).hasFieldOrPropertyWithValue("SQLState", "22P02");
      }
      cluster.execute("ALTER TYPE mood RENAME VALUE 'sad' TO 'low'", "ALTER TYPE mood RENAME TO f");
      assertThat(cluster.query("SELECT n || m::text FROM t ORDER BY m"))
          .isEqualTo("2low|1glad|3elated");
      assertThat(cluster.query("SELECT * FROM best")).isEqualTo("elated");
      assertThat(cluster.query("SELECT nextval('old_id_seq')")).isEqualTo("4");
      assertThat(cluster.query("SELECT nextval('other_id_seq')")).isEqualTo("1");
      assertThatThrownBy(() -> cluster.execute("UPDATE t SET a = -1"))
          .hasMessageContaining("domain age");
    }
  }
}
