package dev.lockstep.importer.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.api.DumpDialect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DialectDetectorTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          postgresql | SET statement_timeout = 0;
          postgresql | CREATE DATABASE shop; \\c shop
          postgresql | INSERT INTO "public"."t" VALUES (1);
          mysql      | /* Navicat */ SET NAMES utf8mb4;
          mysql      | CREATE DATABASE IF NOT EXISTS `shop`;
          mysql      | CREATE TABLE t (a int) ENGINE=InnoDB;
          sqlite     | CREATE TABLE `t` (id SERIAL, engine TEXT); UPDATE t SET engine = 1;
          sqlite     | /* notes */ INSERT INTO t VALUES ('-- MySQL dump; USE x; COPY t');
          """)
  void dialectIsRecognisedWithoutABanner(DumpDialect dialect, String text) throws Exception {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
      Path file = Files.writeString(directory.resolve("a.sql"), text, charset);

      assertThat(DialectDetector.detect(file)).isEqualTo(dialect);
    }
  }

  @Test
  void archiveOfPgDumpIsRefusedWithAdvice() throws Exception {
    Path file = Files.writeString(directory.resolve("a.dump"), "PGDMP\1\16");

    assertThatThrownBy(() -> DialectDetector.detect(file)).hasMessageContaining("pg_restore");
  }
}
