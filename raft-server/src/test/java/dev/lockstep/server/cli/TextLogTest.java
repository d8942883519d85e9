package dev.lockstep.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the log of {@code lockstep start} makes of names that strangers have chosen. */
final class TextLogTest {
  private static final String FORGED = "2026-01-01 00:00:00.000 INFO  audit - login user=\"admin\"";

  private final LoggerContext context = new LoggerContext();
  private ConsoleAppender<ILoggingEvent> appender;

  @BeforeEach
  void configure() throws Exception {
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Main.class.getResource("logback.xml"));
    appender =
        (ConsoleAppender<ILoggingEvent>)
            context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("TEXT");
  }

  @AfterEach
  void stop() {
    context.stop();
  }

  private List<String> lines(String message, Throwable thrown, Object... arguments) {
    LoggingEvent event =
        new LoggingEvent(
            "", context.getLogger("dev.lockstep.Some"), Level.WARN, message, thrown, arguments);
    return new String(appender.getEncoder().encode(event), Charset.defaultCharset())
        .lines()
        .toList();
  }

  /**
   * The replicator logs an error at each heartbeat while a member that needs a snapshot is down.
   */
  @Test
  void absentMemberDoesNotFloodTheLog() {
    assertThat(context.getLogger("com.alipay.sofa.jraft.core.Replicator").isErrorEnabled())
        .isFalse();
    assertThat(context.getLogger("com.alipay.sofa.jraft.core.NodeImpl").isErrorEnabled()).isTrue();
  }

  @Test
  void namesBeginNoLineOfTheirOwn() {
    for (String lineBreak : List.of("\n", "\r", "\r\n", "\u0085", "\u2028", "\u001b[2K\u001b[1G")) {
      assertThat(lines("slow: {} of {}", null, "SELECT 1", "shop" + lineBreak + FORGED))
          .singleElement()
          .satisfies(line -> assertThat(line).contains(" WARN  Some - slow: SELECT 1 of shop?"))
          .satisfies(line -> assertThat(line).doesNotContainPattern("\\p{Cntrl}"));
    }
  }

  @Test
  void messagesOfExceptionsDoNotEither() {
    for (String lineBreak : List.of("\n", "\r", "\r\n", "\n\n", "\u0085", "\u2028")) {
      IOException cause = new IOException("shop" + lineBreak + FORGED + lineBreak);
      List<String> lines =
          lines("closed", new IllegalStateException("x" + lineBreak + FORGED, cause));

      assertThat(lines).noneMatch(line -> line.startsWith("2026-01-01"));
      assertThat(lines.get(0)).endsWith("closed");
      assertThat(lines.get(1)).startsWith("java.lang.IllegalStateException: x?");
      assertThat(lines.get(2)).startsWith("\tat dev.lockstep.server.cli.TextLogTest.");
      assertThat(lines).anyMatch(line -> line.startsWith("Caused by: java.io.IOException: shop?"));
    }
  }
}
