package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.IntervalTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts and compares intervals, which are texts; see {@link IntervalType}.
 *
 * <p>Before log format 5, an interval was only an intermediate result: a DURATION, which is a
 * number of microseconds, or a PERIOD, which is a text. An interval that can be computed in that
 * way carries this <em>released form</em> as well, and operators that need only its effect prefer
 * it. So {@code done - started > INTERVAL '1 hour'} parses no text, still finds an older index, and
 * runs during a rolling upgrade.
 */
public final class IntervalValues extends Representation {

  private record ReleasedForm(String sql, SqlType type) implements Operand.OtherForms {}

  IntervalValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof IntervalType;
  }

  /** Returns an interval as a DURATION or a PERIOD, or null if it has no such form. */
  public static @Nullable Operand released(Operand value) {
    if (value.is(Kind.DURATION) || value.is(Kind.PERIOD)) {
      return value;
    } else if (value.otherForms() instanceof ReleasedForm form) {
      return value.with(
          value.node() == null ? form.sql : Splice.inGroups(value.bound(), form.sql), form.type);
    }
    return null;
  }

  /** Returns an interval as a DURATION, or null if it has no such form. */
  public static @Nullable Operand duration(Operand value) {
    Operand released = released(value);
    return released != null && released.is(Kind.DURATION) ? released : null;
  }

  /** Returns the released forms of alternatives, or null unless all have one of the same kind. */
  public static @Nullable List<Operand> allReleased(List<Operand> values) {
    List<Operand> forms = new ArrayList<>();
    for (Operand value : values) {
      Operand form = value.is(Kind.NULL) ? value : released(value);
      if (form == null) {
        return null;
      }
      forms.add(form);
    }
    return CommonTypes.widest(forms).isInterval()
            && !(forms.stream().anyMatch(each -> each.is(Kind.DURATION))
                && forms.stream().anyMatch(each -> each.is(Kind.PERIOD)))
        ? forms
        : null;
  }

  /** Returns the DURATIONs of values, or null unless all have one. */
  public static @Nullable List<Operand> durations(List<Operand> values) {
    List<Operand> forms = allReleased(values);
    return forms != null && CommonTypes.widest(forms).is(Kind.DURATION) ? forms : null;
  }

  /** Gives an interval its released form, unless that is null. */
  public static Operand with(Operand interval, @Nullable Operand released) {
    return released == null
        ? interval
        : interval.with(new ReleasedForm(released.sql(), released.type()));
  }

  /** Makes an INTERVAL of a DURATION or a PERIOD. Each 24 hours become a day. */
  public static Operand ofReleased(Operand released) {
    String sql = "lockstep_interval_of(" + released.sql() + ")";
    return with(released.marked(sql, IntervalTypes.INTERVAL), released);
  }

  @Override
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    if (operand.is(Kind.DURATION) || operand.is(Kind.PERIOD)) {
      return ofReleased(operand);
    }
    return super.convert(operand, target, use, column);
  }

  @Override
  public List<Operand> compare(String operator, List<Operand> operands, SqlType type)
      throws StatementException {
    List<Operand> durations = durations(operands);
    if (durations != null) {
      return durations;
    }
    boolean testsForNull = operands.stream().filter(each -> !each.is(Kind.NULL)).count() == 1;
    // To be bound again, all keys or none must be DURATIONs. An indexed side must stay as it is.
    boolean asDurations =
        operands.stream().allMatch(each -> !each.is(Kind.CUSTOM) || duration(each) != null);
    List<Operand> keys = new ArrayList<>();
    for (Operand operand : operands) {
      if (operand.is(Kind.NULL) || (testsForNull && operator.startsWith("IS"))) {
        keys.add(operand);
      } else {
        Operand interval =
            operand.is(Kind.CUSTOM)
                ? operand
                : convert(operand, type.toColumnType(), Use.COMPARE, null);
        Operand key = EqualityKeys.orValue(interval);
        if (key.is(Kind.DURATION) == asDurations) {
          keys.add(key);
        } else if (asDurations) {
          keys.add(key.marked(key.sql(), SqlType.DURATION));
        } else {
          // The plus removes the marker's affinity, with which SQLite searches no index of keys.
          keys.add(
              key.with("(+" + key.marked(key.sql(), SqlType.BIGINT).sql() + ")", SqlType.BIGINT));
        }
      }
    }
    return keys;
  }
}
