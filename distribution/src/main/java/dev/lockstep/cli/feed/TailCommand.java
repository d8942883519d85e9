package dev.lockstep.cli.feed;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.LoginFlags;
import dev.lockstep.cli.login.SessionZone;
import dev.lockstep.cli.shell.ValueTexts;
import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.ChangedRow;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code lockstep feed tail} command, which prints one line for each change of a feed. */
@Command(
    name = "tail",
    description = "Prints the changes of a feed, one a line, and waits for more.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed, for example because the feed no longer has the next change",
      "2:wrong options or values",
      "3:no node could be reached"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep feed tail order_feed db1:7400,db2:7400,db3:7400",
      "  lockstep feed tail order_feed --no-follow --format json > changes.jsonl"
    })
final class TailCommand implements Callable<Integer> {
  private static final int NO_CONNECTION = 3;
  private static final Duration WAIT = Duration.ofSeconds(15);
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  private enum LineFormat {
    TEXT,
    JSON
  }

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "FEED", description = "The feed's name, without quotes.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "URL",
      defaultValue = "${env:LOCKSTEP_URL:-127.0.0.1:7400}",
      description =
          "The database, as for 'lockstep sql'. Default: that of LOCKSTEP_URL, else"
              + " 127.0.0.1:7400.")
  private String url;

  @Option(
      names = "--after",
      paramLabel = "POSITION",
      description =
          "Begin after this position, or at the feed's 'start' or 'end'. Default: end; with"
              + " --no-follow, start.")
  private String after;

  @Option(names = "--no-follow", description = "Stop at the end of the feed instead of waiting.")
  private boolean stopsAtEnd;

  @Option(names = "--limit", paramLabel = "N", description = "Stop after this many changes.")
  private long limit = Long.MAX_VALUE;

  @Option(names = "--format", paramLabel = "FORMAT", description = "text or json. Default: text.")
  private LineFormat format = LineFormat.TEXT;

  @Option(
      names = "--database",
      defaultValue = "",
      paramLabel = "NAME",
      description = "Name of the database. Default: that of the URL, else the first one.")
  private String database;

  @Mixin private LoginFlags login;

  @Override
  public Integer call() {
    if (after != null && !after.matches("start|end|[0-9]{1,18}")) {
      throw new ParameterException(spec.commandLine(), "--after takes a position, start or end");
    }
    if (limit < 1) {
      throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
    }
    try (Connection connection = connect();
        ChangeFeed feed = ChangeFeed.open(connection, name, firstPosition(connection))) {
      if (!stopsAtEnd) {
        report("following " + name + " after position " + feed.position());
      }
      print(feed, spec.commandLine().getOut());
      return ExitCodes.OK;
    } catch (SQLException e) {
      report(e.getMessage() + " (SQLSTATE " + e.getSQLState() + ")");
      return String.valueOf(e.getSQLState()).startsWith("08") ? NO_CONNECTION : ExitCodes.FAILED;
    } catch (IOException e) {
      report(e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private Connection connect() throws SQLException, IOException {
    Properties properties = SessionZone.utc(login.properties());
    return DriverManager.getConnection(
        DatabaseUrl.resolve(url, database, properties, spec.commandLine().getErr()), properties);
  }

  private long firstPosition(Connection connection) throws SQLException {
    return switch (Objects.requireNonNullElse(after, stopsAtEnd ? "start" : "end")) {
      case "start" -> ChangeFeed.startPosition(connection, name);
      case "end" -> ChangeFeed.endPosition(connection, name);
      default -> Long.parseLong(after);
    };
  }

  private void print(ChangeFeed feed, PrintWriter out) throws SQLException, IOException {
    long remaining = limit;
    do {
      List<Change> page = feed.poll(stopsAtEnd ? Duration.ZERO : WAIT);
      page.stream().limit(remaining).forEach(change -> out.print(line(change) + "\n"));
      remaining -= page.size();
      // checkError() also flushes. Check System.out too, because it swallows errors such as a
      // closed pipe instead of passing them to the writer that wraps it.
      if (out.checkError() || System.out.checkError()) {
        throw new IOException("cannot write to the standard output");
      }
    } while (remaining > 0 && (!stopsAtEnd || feed.hasMore()));
  }

  private String line(Change change) {
    if (format == LineFormat.JSON) {
      return change.toJson();
    }
    String rows =
        Stream.of(change.oldRow(), change.newRow())
            .filter(Objects::nonNull)
            .map(ChangedRow::json)
            .collect(Collectors.joining(" -> "));
    String operation = change.operation().name().toLowerCase(Locale.ROOT);
    return ValueTexts.shown(
        String.join(
            "  ",
            Long.toString(change.position()),
            TIME.format(change.time()),
            operation,
            QualifiedName.inMessage(change.table()),
            rows));
  }

  private void report(String message) {
    spec.commandLine().getErr().println("lockstep: " + message);
  }
}
