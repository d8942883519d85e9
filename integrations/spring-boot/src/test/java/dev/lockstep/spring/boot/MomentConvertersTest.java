package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.support.DefaultConversionService;

/** Dates and times that an application has in columns for timestamps. */
final class MomentConvertersTest {
  private static final TimeZone HOME = TimeZone.getDefault();

  private final DefaultConversionService conversions = new DefaultConversionService();

  MomentConvertersTest() {
    MomentConverters.of(ZoneOffset.UTC)
        .forEach(converter -> conversions.addConverter((Converter<?, ?>) converter));
  }

  @AfterEach
  void goHome() {
    TimeZone.setDefault(HOME);
  }

  private <T> T read(String instant, Class<T> type) {
    return conversions.convert(Timestamp.from(Instant.parse(instant)), type);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Europe/Berlin", "America/New_York"})
  void dateAndTimeAreThoseThatTheColumnShows(String zone) {
    TimeZone.setDefault(TimeZone.getTimeZone(zone));

    assertThat(read("2026-01-31T00:00:00Z", LocalDate.class)).isEqualTo("2026-01-31");
    assertThat(read("2000-01-01T12:30:00.120Z", LocalTime.class))
        .isEqualTo(LocalTime.parse("12:30:00.120"));
  }

  @Test
  void instantsOfFormerRowsAreThoseWhereTheJvmStands() {
    TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
    assertThat(read("2026-01-31T05:00:00Z", LocalDate.class)).isEqualTo("2026-01-31");
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    assertThat(read("2026-01-30T23:00:00Z", LocalDate.class)).isEqualTo("2026-01-31");
    assertThat(read("2026-01-30T11:30:00Z", LocalTime.class)).isEqualTo(LocalTime.of(12, 30));
  }
}
