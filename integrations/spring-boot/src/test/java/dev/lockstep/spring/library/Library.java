package dev.lockstep.spring.library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Sequence;
import org.springframework.data.relational.core.mapping.Table;

/** An application, with its entities, that uses only what Spring Boot 3.5 and 4 both have. */
@SpringBootConfiguration
@EnableAutoConfiguration
class Library {
  @Table
  record Book(@Id @Sequence("book_seq") Long id, String title, LocalDate due, Cover cover) {}

  record Cover(String colour) {}

  @Table
  record Shelf(@Id Long id, List<Label> labels) {}

  record Label(String text) {}

  @Table
  record Loan(
      @Id Long id,
      UUID token,
      BigDecimal fee,
      float weight,
      boolean paid,
      DayOfWeek weekday,
      byte[] signature,
      Instant lent,
      OffsetDateTime returned,
      LocalDateTime reminded,
      LocalTime opens) {}

  @Entity(name = "reader")
  static class Reader {
    @jakarta.persistence.Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Integer id;
  }
}
