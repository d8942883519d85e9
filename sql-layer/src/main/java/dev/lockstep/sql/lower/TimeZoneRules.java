package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import java.util.Set;

/**
 * Lowers AT TIME ZONE, which turns an instant into a local timestamp, and a local timestamp into an
 * instant.
 */
record TimeZoneRules(RewriteContext context, CastRules casts) {
  static final OperandType INSTANT = OperandType.of(ColumnType.of("TIMESTAMPTZ"));

  Operand atTimeZone(Expression node, Operand written, Operand zone) throws StatementException {
    Operand moment = timestamp(written);
    boolean isInstant = moment.type().hasZone();
    OperandType type =
        (isInstant ? OperandType.TIMESTAMP : INSTANT).withScale(moment.type().scale());
    String history = history(zone);
    if (history.equals("'0'")) {
      // Instants are stored in UTC, so only the type changes.
      return new Operand(node, TypeMarker.around(moment.sql(), type), type);
    }
    return SignatureRules.callOf(
        node,
        isInstant ? "lockstep_to_time_zone" : "lockstep_from_time_zone",
        type,
        moment.sql(),
        history);
  }

  private Operand timestamp(Operand value) throws StatementException {
    if (value.is(Kind.TIMESTAMP)) {
      return value;
    } else if (value.is(Kind.DATE) || value.is(Kind.NULL) || value.is(Form.STRING)) {
      return value.with(casts.convert(value, INSTANT.toColumnType(), Use.CAST, null), INSTANT);
    }
    throw TypeErrors.mismatch(
        value, "the operand of AT TIME ZONE; cast it to TIMESTAMP or TIMESTAMPTZ");
  }

  /** Returns SQL for the zone's offsets. */
  private String history(Operand zone) throws StatementException {
    Expression name = zone.node().ungrouped();
    if (zone.is(Kind.NULL)) {
      return zone.sql();
    } else if (zone.is(Kind.DURATION)) {
      return "(" + zone.sql() + ") / " + CalendarInterval.SECOND_MICROS;
    } else if (name.form() == Form.CAST && zone.is(Kind.TEXT)) {
      name = name.operand(0).ungrouped();
    }
    if (name.form() == Form.STRING) {
      try {
        return Coercion.literal(ZoneName.TYPE.convert(name.name()));
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    } else if (name.form() == Form.PARAMETER
        && context.convertParameter(name, ColumnType.of(ZoneName.TYPE), Use.CAST, null)) {
      return zone.sql();
    }
    throw Refusal.unsupported(
        "a time zone must be a literal, or a parameter without a cast or another use; for zones in"
            + " a column, write a CASE with one AT TIME ZONE for each");
  }

  /**
   * Whether lowered SQL gives an instant. The marker around date arithmetic does not tell, so its
   * operands must.
   */
  static boolean isInstant(
      Expression node, RewriteContext context, NameScope scope, Set<Span> instantQueries)
      throws StatementException {
    Operand clock = ClockRules.read(node, context);
    if (clock != null) {
      return clock.type().hasZone();
    } else if (node.form() == Form.SUBQUERY) {
      return instantQueries.contains(node.span());
    } else if (node.form() == Form.COLUMN) {
      Relation.Column column = scope.resolve(node.qualifier(), node.name());
      return column != null && column.type().hasZone();
    } else if (TypeMarker.isMarker(node)) {
      OperandType type = TypeMarker.read(node.name());
      return type.hasZone()
          || (type.is(Kind.TIMESTAMP)
              && node.operand(0).isCallOf("lockstep_datetime")
              && isInstant(node.operand(0), context, scope, instantQueries));
    }
    for (Expression operand : node.operands()) {
      if (operand.form() != Form.CONDITION && isInstant(operand, context, scope, instantQueries)) {
        return true;
      }
    }
    return false;
  }
}
