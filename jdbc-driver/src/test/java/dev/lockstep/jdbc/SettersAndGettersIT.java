package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ValueInfo;
import dev.lockstep.protocol.WireNullability;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Function;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * Whatever a setter is given comes back by the getter of the same name, or was refused, in columns
 * of every type that it is meant for. The JVM stands in a zone with winter and summer.
 */
final class SettersAndGettersIT {
  private static final TimeZone HOME = TimeZone.getDefault();
  private static final Set<String> REFUSALS = Set.of("22003", "22007", "22018", "22023");
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kathmandu", "America/Sao_Paulo");

  private static FakeCluster cluster;
  private static Connection connection;
  private static Connection database;

  /** The type of the column that the parameter is stored in. */
  private static volatile String type = "";

  /** Sets a parameter. */
  private interface Setter<T> {
    void set(PreparedStatement statement, T value) throws SQLException;
  }

  /** Reads a column. */
  private interface Getter {
    Object get(ResultSet row, int column) throws SQLException;
  }

  /** A setter, the getter that must return the same value, and the column types to try them on. */
  private record Pair<T>(
      Function<Random, T> values, Setter<T> setter, Getter getter, List<String> types) {
    void check(Random random) throws SQLException {
      T value = values.apply(random);
      type = types.get(random.nextInt(types.size()));
      Object sent;
      try (PreparedStatement statement = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
        setter.set(statement, value);
        sent = ((LockstepPreparedStatement) statement).row()[0];
      } catch (SQLException e) {
        assertThat(REFUSALS).as("%s in %s: %s", value, type, e).contains(e.getSQLState());
        return;
      }
      StoredRow.fillWith(database, sent);
      ResultSet row = StoredRow.ours(StoredRow.values(database), MomentFormat.text(ZoneOffset.UTC));
      Object back = getter.get(row, StoredRow.DECLARED_TYPES.indexOf(type) + 1);
      Object expected = value instanceof BigDecimal given ? given.stripTrailingZeros() : value;
      assertThat(back instanceof BigDecimal read ? read.stripTrailingZeros() : back)
          .as("%s in %s, sent as %s", value, type, sent)
          .isEqualTo(expected);
    }
  }

  private static final List<String> NUMBERS =
      List.of("", "INTEGER", "BIGINT", "DECIMAL(10,2)", "NUMERIC", "BLOB", "TEXT");
  private static final List<String> TEXTS = List.of("", "TEXT", "VARCHAR(20)", "CLOB", "BLOB");
  private static final List<String> ANY = StoredRow.DECLARED_TYPES;
  private static final List<String> MOMENTS = List.of("", "TIMESTAMP", "TEXT", "BLOB");

  private static final List<Pair<?>> PAIRS =
      List.of(
          new Pair<Long>(Random::nextLong, (s, v) -> s.setLong(1, v), ResultSet::getLong, NUMBERS),
          new Pair<Integer>(Random::nextInt, (s, v) -> s.setInt(1, v), ResultSet::getInt, NUMBERS),
          new Pair<Float>(
              Random::nextFloat, (s, v) -> s.setFloat(1, v), ResultSet::getFloat, List.of("REAL")),
          new Pair<Double>(
              random -> random.nextGaussian() * Math.pow(10, random.nextInt(600) - 300),
              (s, v) -> s.setDouble(1, v),
              ResultSet::getDouble,
              List.of("", "REAL", "DOUBLE", "NUMERIC")),
          new Pair<BigDecimal>(
              SettersAndGettersIT::decimal,
              (s, v) -> s.setBigDecimal(1, v),
              ResultSet::getBigDecimal,
              NUMBERS),
          new Pair<BigDecimal>(
              SettersAndGettersIT::decimal,
              (s, v) -> s.setObject(1, v.toPlainString(), Types.DECIMAL),
              ResultSet::getBigDecimal,
              NUMBERS),
          new Pair<BigDecimal>(
              SettersAndGettersIT::decimal,
              (s, v) -> s.setString(1, v.toString()),
              ResultSet::getBigDecimal,
              NUMBERS),
          new Pair<BigInteger>(
              random -> new BigInteger(1 + random.nextInt(200), random),
              (s, v) -> s.setObject(1, v),
              (row, column) -> row.getObject(column, BigInteger.class),
              NUMBERS),
          new Pair<String>(
              SettersAndGettersIT::text, (s, v) -> s.setString(1, v), ResultSet::getString, TEXTS),
          new Pair<String>(
              SettersAndGettersIT::text,
              (s, v) -> s.setCharacterStream(1, new StringReader(v), v.length()),
              ResultSet::getNString,
              TEXTS),
          new Pair<byte[]>(
              SettersAndGettersIT::bytes, (s, v) -> s.setBytes(1, v), ResultSet::getBytes, ANY),
          new Pair<byte[]>(
              SettersAndGettersIT::bytes,
              (s, v) -> s.setBinaryStream(1, new ByteArrayInputStream(v), (long) v.length),
              (row, column) -> row.getBlob(column).getBytes(1, (int) row.getBlob(column).length()),
              ANY),
          new Pair<Date>(
              random -> Date.valueOf(local(random).toLocalDate()),
              (s, v) -> s.setDate(1, v),
              ResultSet::getDate,
              List.of("", "DATE", "TEXT")),
          new Pair<Time>(
              random -> new Time((long) random.nextInt(86_400_000) - 3_600_000),
              (s, v) -> s.setTime(1, v),
              ResultSet::getTime,
              List.of("", "TIME", "TEXT")),
          new Pair<Timestamp>(
              random -> Timestamp.from(instant(random)),
              (s, v) -> s.setTimestamp(1, v),
              ResultSet::getTimestamp,
              MOMENTS),
          new Pair<Timestamp>(
              random -> Timestamp.from(instant(random)),
              (s, v) -> s.setObject(1, v, Types.TIMESTAMP),
              (row, column) -> row.getObject(column, Timestamp.class),
              MOMENTS),
          new Pair<LocalDateTime>(
              SettersAndGettersIT::local,
              (s, v) -> s.setObject(1, v),
              (row, column) -> row.getObject(column, LocalDateTime.class),
              MOMENTS),
          new Pair<LocalDate>(
              random -> local(random).toLocalDate(),
              (s, v) -> s.setObject(1, v, Types.DATE),
              (row, column) -> row.getObject(column, LocalDate.class),
              List.of("", "DATE", "TEXT")),
          new Pair<LocalTime>(
              random -> local(random).toLocalTime(),
              (s, v) -> s.setObject(1, v, Types.TIME),
              (row, column) -> row.getObject(column, LocalTime.class),
              List.of("", "TIME", "TEXT")),
          new Pair<Instant>(
              SettersAndGettersIT::instant,
              (s, v) -> s.setObject(1, v),
              (row, column) -> row.getObject(column, Instant.class),
              MOMENTS),
          new Pair<OffsetDateTime>(
              random -> instant(random).atOffset(ZoneOffset.UTC),
              (s, v) -> s.setObject(1, v, Types.TIMESTAMP_WITH_TIMEZONE),
              (row, column) -> row.getObject(column, OffsetDateTime.class),
              List.of("", "TIMESTAMP WITH TIME ZONE", "TEXT")));

  @BeforeContainer
  static void open() throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    cluster = new FakeCluster(1);
    cluster.intercept(message ->
        message instanceof Describe
            ? (client, requestId, normal) ->
                new Described(
                    true, List.of(new ValueInfo(type, WireNullability.POSSIBLE)), List.of())
            : null);
    connection = DriverManager.getConnection(cluster.url(""));
    database = StoredRow.table("jdbc:sqlite::memory:");
  }

  @AfterContainer
  static void close() throws SQLException {
    connection.close();
    cluster.close();
    database.close();
    TimeZone.setDefault(HOME);
  }

  @Property(tries = 200)
  void whatIsSetComesBackOrIsRefused(@ForAll long seed) throws SQLException {
    Random random = new Random(seed);
    for (Pair<?> pair : PAIRS) {
      pair.check(random);
    }
  }

  @Example
  void shortTextOfALargeIntegerKeepsItsDigits() throws SQLException {
    for (String text : List.of("6.143334835E+18", "-9.12345678e18")) {
      new Pair<BigDecimal>(
              any -> new BigDecimal(text),
              (s, v) -> s.setString(1, text),
              ResultSet::getBigDecimal,
              List.of("INTEGER"))
          .check(new Random(0));
    }
  }

  /** With a calendar a date, a time and an instant are those of its zone. */
  @Property(tries = 200)
  void whatIsSetWithACalendarComesBackWithIt(@ForAll long seed) throws SQLException {
    Random random = new Random(seed);
    ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
    Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone(zone));
    LocalDate day = local(random).toLocalDate();
    new Pair<Date>(
            any -> new Date(new Moment(day.atStartOfDay(), null).timestamp(zone).getTime()),
            (s, v) -> s.setDate(1, v, calendar),
            (row, column) -> row.getDate(column, calendar),
            List.of("", "DATE", "TEXT"))
        .check(random);
    new Pair<Timestamp>(
            any -> Timestamp.from(instant(any)),
            (s, v) -> s.setTimestamp(1, v, calendar),
            (row, column) -> row.getTimestamp(column, calendar),
            MOMENTS)
        .check(random);
    LocalTime time = local(random).toLocalTime();
    new Pair<Time>(
            any -> new Time(time.atDate(LocalDate.EPOCH).atZone(zone).toInstant().toEpochMilli()),
            (s, v) -> s.setTime(1, v, calendar),
            (row, column) -> row.getTime(column, calendar),
            List.of("", "TIME", "TEXT"))
        .check(random);
  }

  private static BigDecimal decimal(Random random) {
    return new BigDecimal(new BigInteger(1 + random.nextInt(100), random), random.nextInt(40) - 10);
  }

  /** Also with halves of surrogate pairs, which are refused. */
  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(8); i > 0; i--) {
      text.appendCodePoint(
          random.nextInt(50) == 0 ? 0xD800 + random.nextInt(0x800) : random.nextInt(0xD800));
    }
    return text + (random.nextBoolean() ? "😀" : "");
  }

  private static byte[] bytes(Random random) {
    return text(random).getBytes(StandardCharsets.UTF_16);
  }

  /** From before our era to beyond the year 9999; often to the second, as people give them. */
  private static LocalDateTime local(Random random) {
    LocalDateTime moment =
        LocalDateTime.of(random.nextInt(12_000) - 500, 1, 1, 0, 0)
            .plusSeconds(random.nextInt(366 * 86_400));
    return random.nextBoolean() ? moment : moment.withNano(random.nextInt(1_000_000_000));
  }

  private static Instant instant(Random random) {
    return local(random).toInstant(ZoneOffset.UTC);
  }
}
