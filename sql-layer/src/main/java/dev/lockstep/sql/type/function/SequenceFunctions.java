package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site.Destination;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The expressions that take or read the values of sequences. */
final class SequenceFunctions {
  static final List<SqlFunction> UNLISTED =
      List.of(
          stable("currval(sequence)")
              .with(Overload.takes(ParameterType.ANY).definedBy(SequenceFunctions::currentValue)),
          stable("lastval()").with(Overload.takes().definedBy(SequenceFunctions::currentValue)),
          stable("pg_get_serial_sequence(table, column)")
              .with(
                  Overload.takes(ParameterType.ANY, ParameterType.ANY)
                      .definedBy(SequenceFunctions::serialSequence)));

  static final List<Overload> FORMS =
      List.of(
          Overload.of("NEXT_VALUE").definedBy(call -> nextValue(call.syntax().name())),
          // The functions read the name in 's'::regclass, and leave the cast out.
          Overload.of("CAST", ParameterType.ANY)
              .when(call -> SqlNames.same("regclass", call.syntax().name()))
              .returns(SqlType.TEXT)
              .loweredBy(call -> {
                throw Refusal.unsupported("cannot cast to the type " + call.node().name());
              }));

  private SequenceFunctions() {}

  private static SqlFunction stable(String signature) {
    return SqlFunction.internal(signature).with(SqlFunction.Volatility.STABLE).unreserved();
  }

  /** Returns the overload for {@code nextval('s'::regclass)}, as PostgreSQL writes it. */
  static Overload nextValueOfCast() {
    return Overload.takes(TextParameters.STRING)
        .when(call -> castName(call.operand(0)) != null)
        .returns(SqlType.BIGINT)
        .definedBy(call -> nextValue(Objects.requireNonNull(castName(call.operand(0)))));
  }

  private static @Nullable String castName(Bound argument) {
    boolean isCast =
        argument.form() == Form.CAST
            && (argument.written().form() == Form.POSTFIX_CAST
                || SqlNames.same("regclass", argument.name()));
    return isCast && argument.operand(0).literal() instanceof String name
        ? NextValueFunction.sequence(name)
        : null;
  }

  private static String nextValue(String sequence) {
    return "nextval(" + Words.string(sequence) + ")";
  }

  private static String currentValue(Application call) throws StatementException, SQLException {
    if (call.site().destination() != Destination.STATEMENT) {
      throw Refusal.unsupported(
              call.name() + "() is not supported in a definition; use the numbered column")
          .at(call.syntax().span());
    }
    Catalog catalog = call.site().catalog();
    Stream<Sequence> sequences =
        call.size() == 0
            ? catalog.sequences().all().stream()
            : Stream.ofNullable(SequenceNames.argumentOf(call.syntax(), catalog));
    InvalidValueException unknown =
        new InvalidValueException(
            Refusal.UNSUPPORTED,
            call.name()
                + "() knows only the numbers that its own transaction has taken; turn autocommit"
                + " off, or use RETURNING");
    return "CAST(coalesce(%s(%s, last_insert_rowid()), lockstep_error(%s)) AS BIGINT)"
        .formatted(
            CurrentValueFunctions.GET,
            Words.string(sequences.map(Sequence::key).collect(Collectors.joining("\n"))),
            Words.string(unknown.encoded()));
  }

  private static String serialSequence(Application call) throws StatementException, SQLException {
    String name = SequenceNames.nameIn(call.syntax(), call.site().catalog());
    if (name == null) {
      return "NULL";
    }
    QualifiedName sequence = QualifiedName.ofStored(name);
    return Words.string(
        Sequence.spelled(sequence.schema()) + "." + Sequence.spelled(sequence.name()));
  }
}
