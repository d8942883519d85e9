package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between instants and local times where {@linkplain Site#hasSessionZone the session's
 * time zone applies}. The SQL is the same for all zones, since its functions read the zone when
 * they run. Elsewhere the zone is UTC, and all methods return their operands unchanged.
 */
public final class Zones {
  private final Context context;

  Zones(Context context) {
    this.context = context;
  }

  public boolean apply() {
    return context.site().hasSessionZone();
  }

  /** Whether a value is an instant whose local time depends on the session. */
  public boolean applyTo(Typed value) {
    return apply() && value.type().hasZone();
  }

  /**
   * Whether a type is an array of instants that is shown in the session's zone. In a check, an
   * index or a generated column it stays in UTC, as the rows and keys of earlier releases have it.
   */
  boolean applyToElements(SqlType type) {
    Site site = context.site();
    return apply()
        && type.is(Kind.CUSTOM)
        && type.custom() instanceof ArrayType array
        && SqlType.of(array.element()).hasZone()
        && site.destination() != Site.Destination.TABLE
        && !site.isStored();
  }

  /** Returns SQL for an array whose items are those that a client sees. */
  public String shownArray(String array, SqlType type) throws StatementException {
    return applyToElements(type) ? call("lockstep_local_texts", array) : array;
  }

  /** Whether this place, an index or a generated column, may not depend on any session's zone. */
  public boolean areRefused() {
    return context.site().destination() == Site.Destination.TABLE
        && (!context.isCheck() || context.site().catalog().options().definingZone() == null);
  }

  /** Returns a call of one of the {@code ZoneFunctions}. */
  public String call(String function, String... arguments) throws StatementException {
    ZoneId fixed = context.site().catalog().options().definingZone();
    if (context.isCheck() && fixed != null) {
      return Stream.of(
              Stream.of(Coercion.literal(function)),
              Stream.of(arguments),
              Stream.of(Coercion.literal(ZoneRulesText.of(fixed.getRules()))))
          .flatMap(part -> part)
          .collect(Collectors.joining(", ", ZoneFunctions.IN_ZONE + "(", ")"));
    } else if (areRefused()) {
      throw Refusal.of(
          Refusal.INVALID_DEFINITION,
          "an index or a generated column cannot depend on the session's time zone; name the zone,"
              + " as in (created AT TIME ZONE 'UTC')::date");
    }
    return function + "(" + String.join(", ", arguments) + ")";
  }

  /** Makes an instant of a DATE or TIMESTAMP. */
  public Operand toInstant(Operand value) throws StatementException {
    SqlType type = value.type();
    return apply() && type.hasDate() && !type.hasZone()
        ? value.marked(
            call("lockstep_instant", value.sql()),
            SqlType.TIMESTAMPTZ.withScale(Math.max(0, type.scale())))
        : value;
  }

  /** Makes a TIMESTAMP of an instant. */
  public Operand toLocal(Operand value) throws StatementException {
    return applyTo(value)
        ? value.marked(
            unlessUtc(value, value.sql(), call("lockstep_local", value.sql())),
            SqlType.TIMESTAMP.withScale(value.type().scale()))
        : value;
  }

  /** Whether {@link #unlessUtc} will use the SQL for UTC, which repeats the instant. */
  public boolean maySkip(Operand instant) {
    return instant.type().hasZone()
        && RowRules.isColumn(instant)
        && context.allows(RewriteRule.UTC_SESSION);
  }

  /**
   * Returns SQL that saves a session in UTC the call of Java for each row.
   *
   * @param inUtc null if there is no such SQL
   */
  public String unlessUtc(Operand instant, @Nullable String inUtc, String usual) {
    return inUtc != null && maySkip(instant) && context.applies(RewriteRule.UTC_SESSION)
        ? ifUtc(inUtc, usual)
        : usual;
  }

  /** Like {@link #toLocal}, and drops the offset of a value whose type is unknown. */
  public Operand toWallClock(Operand value) throws StatementException {
    return apply() && value.is(Kind.DYNAMIC)
        ? value.with("lockstep_without_offset(" + value.sql() + ")", value.type())
        : toLocal(value);
  }

  /** Converts a date or timestamp to an instant or a local time, whichever a type holds. */
  public Operand toward(Operand value, SqlType target) throws StatementException {
    return target.hasZone() ? toInstant(value) : target.isMoment() ? toLocal(value) : value;
  }

  /** Returns the SQL from which a conversion function, which knows only UTC, can make a type. */
  String forConversion(Operand value, ColumnType target) throws StatementException {
    SqlType type = SqlType.of(target);
    if (!apply() || value.is(Kind.NULL)) {
      return value.sql();
    } else if (readerOf(type) != null && readerOf(value.type()) == null) {
      return call(Objects.requireNonNull(readerOf(type)), value.sql());
    } else if (!value.type().isUntyped() || !type.hasDate()) {
      return toward(value, type).sql();
    }
    return type.hasZone()
        ? call("lockstep_instant", value.sql())
        : "lockstep_without_offset(" + value.sql() + ")";
  }

  /** Returns the function that reads the instants in an array or a range, or null. */
  private static @Nullable String readerOf(SqlType type) {
    if (type.is(Kind.CUSTOM) && type.custom() instanceof ArrayType array) {
      return array.element().variant() == ColumnType.Variant.WITH_ZONE
          ? "lockstep_instants"
          : array.element().custom() == RangeType.TSTZRANGE ? "lockstep_instant_ranges" : null;
    }
    return type.custom() == RangeType.TSTZRANGE ? "lockstep_instant_range" : null;
  }

  /** Returns a literal without the offset that a type ignores. */
  Object withoutIgnoredOffset(Object literal, ColumnType target) {
    SqlType type = SqlType.of(target);
    return apply() && type.hasDate() && !type.hasZone() && literal instanceof String text
        ? Timestamps.withoutOffset(text)
        : literal;
  }

  /**
   * Returns the SQL of a literal that becomes an instant, or an array or range of them, or null if
   * its converted value will do.
   */
  @Nullable String ofLiteral(Object literal, Object converted, ColumnType target)
      throws StatementException {
    SqlType type = SqlType.of(target);
    if (!apply() || !(literal instanceof String text)) {
      return null;
    } else if (context.site().destination() == Site.Destination.TABLE) {
      return inDefiningZone(text, converted, target);
    }
    String reader = readerOf(type);
    if (reader != null && !converted.equals("{}")) {
      return Coercion.call(call(reader, Coercion.literal(text)), type.customType(), Use.CAST, null);
    } else if (!type.hasZone()) {
      return null;
    }
    String sql = Coercion.literal(converted);
    if (!Timestamps.namesOffset(text)) {
      return TypeMarker.around(call("lockstep_instant", sql), type);
    }
    // If a view or trigger is translated again, the bare text would pass for a local time.
    Site.Destination place = context.site().destination();
    boolean isKept = place == Site.Destination.VIEW || place == Site.Destination.TRIGGER;
    return isKept ? TypeMarker.around(sql, type) : null;
  }

  /** Reads the literal of a check or an index once, as PostgreSQL does. */
  private @Nullable String inDefiningZone(String literal, Object inUtc, ColumnType target)
      throws StatementException {
    ZoneId fixed = context.site().catalog().options().definingZone();
    SqlType type = SqlType.of(target);
    if (fixed == null || !(type.hasZone() || readerOf(type) != null)) {
      return null;
    }
    SessionZone zone =
        new SessionZone(
            second -> fixed.getRules().getOffset(Instant.ofEpochSecond(second)).getTotalSeconds());
    try {
      Object value = Coercion.comparand(zone.prepare(literal, target), target, null);
      // Without the marker, the stored text would pass for a local time in a later translation.
      return value.equals(inUtc) ? null : TypeMarker.around(Coercion.literal(value), type);
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  /**
   * Makes instants and local times comparable. The local times become instants, unless only they
   * are columns, which an index may serve.
   */
  List<Operand> compared(List<Operand> sides) throws StatementException {
    List<Operand> instants = sides.stream().filter(this::applyTo).toList();
    List<Operand> locals =
        sides.stream().filter(side -> side.type().hasDate() && !side.type().hasZone()).toList();
    if (instants.isEmpty() || locals.isEmpty()) {
      return sides;
    }
    Kind kind = locals.get(0).type().kind();
    boolean localsStay =
        locals.stream().allMatch(side -> side.column() != null && side.is(kind))
            && instants.stream().allMatch(side -> side.column() == null);
    List<Operand> converted = new ArrayList<>();
    for (Operand side : sides) {
      converted.add(localsStay ? toComparand(side, kind) : toInstant(side));
    }
    return converted;
  }

  private Operand toComparand(Operand side, Kind kind) throws StatementException {
    if (!applyTo(side)) {
      return side;
    }
    boolean isDate = kind == Kind.DATE;
    String sql =
        call(isDate ? "lockstep_local_date_comparand" : "lockstep_local_comparand", side.sql());
    if (side.node() != null
        && side.isRepeatable()
        && side.bound().contains(part -> part.meaning() instanceof Reference)
        && !RowRules.readsComputed(side.bound())
        && context.applies(RewriteRule.UTC_SESSION)) {
      // Without its midnight, a time with a fraction still sorts between two dates.
      sql = ifUtc(isDate ? "replace(" + side.sql() + ", ' 00:00:00', '')" : side.sql(), sql);
    }
    return side.marked(sql, isDate ? SqlType.DATE : SqlType.TIMESTAMP);
  }

  private static String ifUtc(String inUtc, String usual) {
    return "CASE WHEN lockstep_in_utc() THEN " + inUtc + " ELSE " + usual + " END";
  }
}
