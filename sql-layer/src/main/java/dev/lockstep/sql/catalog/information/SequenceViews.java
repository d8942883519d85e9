package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.access.LastNumbers;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/** The views of {@code pg_catalog} about sequences. Their numbers are read when a query runs. */
final class SequenceViews {
  /** The greatest value of every sequence's type. */
  static final String GREATEST = "CAST('" + Long.MAX_VALUE + "' AS NUMERIC)";

  private SequenceViews() {}

  static View<?> parameters(DescribedSchema schema) throws SQLException {
    return new View<>(List.copyOf(schema.catalog().sequences().all()))
        .oid("seqrelid", schema::oidOf)
        .always(TypeList.Type.of(BuiltInType.named("int8")).oid(), "seqtypid")
        .computed("seqstart", "BIGINT", SequenceViews::start)
        .computed("seqincrement", "BIGINT", SequenceViews::increment)
        .computed("seqmax", "BIGINT", SequenceViews::maximum)
        .computed("seqmin", "BIGINT", SequenceViews::minimum)
        .computed("seqcache", "BIGINT", sequence -> "1")
        .bool("seqcycle", sequence -> sequence.limits().cycles());
  }

  static View<?> sequences(DescribedSchema schema) throws SQLException {
    return new View<>(List.copyOf(schema.catalog().sequences().all()))
        .about(AclObjects::of)
        .schemaOf("schemaname", Sequence::name)
        .localName("sequencename", sequence -> SqlNames.lower(sequence.name()))
        .ownerName("sequenceowner", schema)
        .text("data_type", sequence -> "bigint")
        .computed("start_value", "BIGINT", SequenceViews::start)
        .computed("min_value", "BIGINT", SequenceViews::minimum)
        .computed("max_value", "BIGINT", SequenceViews::maximum)
        .computed("increment_by", "BIGINT", SequenceViews::increment)
        .bool("cycle", sequence -> sequence.limits().cycles())
        .computed("cache_size", "BIGINT", sequence -> "1")
        .computed("last_value", "BIGINT", sequence -> lastValue(sequence, schema, "NULL"));
  }

  private static String start(Sequence sequence) {
    return "'" + sequence.start() + "'";
  }

  static String minimum(Sequence sequence) {
    if (sequence.hasOwnLimits()) {
      return "'" + sequence.limits().min() + "'";
    }
    return "iif(%s > 0, '%s', '%s')"
        .formatted(increment(sequence), Math.min(1, sequence.start()), Long.MIN_VALUE);
  }

  static String maximum(Sequence sequence) {
    if (sequence.hasOwnLimits()) {
      return "'" + sequence.limits().max() + "'";
    }
    return "iif(%s > 0, '%s', '%s')"
        .formatted(increment(sequence), Long.MAX_VALUE, Math.max(-1, sequence.start()));
  }

  static String increment(Sequence sequence) {
    return sequence.isCounter()
        ? "1"
        : "(SELECT max(increment_by) FROM main." + Words.name(sequence.name()) + ")";
  }

  /**
   * Returns the SQL for the last number that was taken, which is NULL before the first. A limited
   * user's query names no table, because it would then need the rights on all sequences.
   *
   * @param denied the SQL for a user who may not see the number
   */
  static String lastValue(Sequence sequence, DescribedSchema schema, String denied) {
    if (!schema.isForLimitedUser()) {
      return sequence.isCounter()
          ? LastNumbers.ofCounter(sequence.table(), sequence.start())
          : LastNumbers.ofSequence(sequence.name(), sequence.start());
    }
    String object = Words.string(AclObjects.of(sequence).key());
    return "CAST(CASE WHEN %s THEN %s(%s, CAST('%s' AS BIGINT)) ELSE %s END AS BIGINT)"
        .formatted(
            PrivilegeFunctions.allows(
                PrivilegeFunctions.SELF, object, String.valueOf(AccessFunctions.TO_SEE_NUMBER)),
            AccessFunctions.LAST_VALUE,
            object,
            sequence.start(),
            denied);
  }

  /**
   * Whether this is {@code power(2, sequences.numeric_precision - 1) - 1}, by which tools recognise
   * a sequence without a maximum. It is {@link #GREATEST}, for which a power has too few digits.
   */
  static boolean isGreatest(Expression node) {
    Expression power = withoutOne(node);
    if (power == null
        || !power.isCallOf("power")
        || power.operands().size() != 2
        || !isNumber(power.operand(0), "2")) {
      return false;
    }
    Expression bits = withoutOne(plain(power.operand(1)));
    return bits != null
        && bits.form() == Form.COLUMN
        && SqlNames.same("sequences", bits.qualifier())
        && SqlNames.same("numeric_precision", bits.name());
  }

  /** Returns the x of {@code x - 1}, or null for any other expression. */
  private static Expression withoutOne(Expression node) {
    return node.form() == Form.ARITHMETIC
            && node.name().equals("-")
            && isNumber(node.operand(1), "1")
        ? plain(node.operand(0))
        : null;
  }

  private static boolean isNumber(Expression node, String number) {
    return plain(node).form() == Form.NUMBER && plain(node).name().equals(number);
  }

  private static Expression plain(Expression node) {
    return node.form() == Form.CAST || node.form() == Form.GROUP ? plain(node.operand(0)) : node;
  }
}
