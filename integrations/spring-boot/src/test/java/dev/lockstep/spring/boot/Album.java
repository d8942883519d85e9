package dev.lockstep.spring.boot;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/** An aggregate of Spring Data JDBC. */
@Table("album")
record Album(
    @Id Long id,
    String title,
    LocalDate released,
    BigDecimal price,
    boolean available,
    Instant changed,
    LocalDateTime recorded,
    LocalTime length,
    LocalDate announced,
    LocalTime broadcast) {

  static Album titled(String title) {
    return new Album(
        null,
        title,
        LocalDate.of(1991, 9, 24),
        new BigDecimal("9.90"),
        true,
        Instant.parse("2026-01-02T03:04:05.678Z"),
        LocalDateTime.parse("1991-05-02T00:30"),
        LocalTime.parse("00:42:38"),
        LocalDate.of(1991, 8, 27),
        LocalTime.of(23, 30));
  }

  Album renamed(String newTitle) {
    return new Album(
        id, newTitle, released, price, available, changed, recorded, length, announced, broadcast);
  }
}
