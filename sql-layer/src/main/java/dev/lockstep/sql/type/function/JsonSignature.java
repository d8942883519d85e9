package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The parameters of one of the Java functions on JSON. Each kind of parameter has its conversion.
 *
 * @param function gives the name after {@code lockstep_} for the name of a call. Documents are
 *     JSONB if it says so
 * @param parameters the last one stands for all further ones
 */
record JsonSignature(UnaryOperator<String> function, List<ParameterType> parameters) {
  /** Takes other values too, so that their conversion can word the error. */
  static final ParameterType DOCUMENT =
      new ParameterType("document", JsonTypes.JSONB, JsonSignature::fitAsDocument).unchecked();

  /** Any value or row, which becomes JSON. */
  static final ParameterType VALUE =
      new ParameterType("value", SqlType.DYNAMIC, value -> Fit.DYNAMIC);

  /** A key, an index or an array of them. */
  static final ParameterType PATH =
      new ParameterType("path", SqlType.DYNAMIC, ParameterType.ANY.fit());

  static final ParameterType FLAG = ParameterType.BOOLEAN.unchecked();

  private static Fit fitAsDocument(Typed value) {
    return JsonTypes.isJson(value) ? Fit.EXACT : Casts.fit(value, JsonTypes.JSONB);
  }

  /** Returns the signature of the Java function with the name of the call. */
  static JsonSignature of(ParameterType... parameters) {
    return new JsonSignature(
        name -> name.replaceFirst("^(row|array|lockstep)_", ""), List.of(parameters));
  }

  static JsonSignature of(String function, ParameterType... parameters) {
    return new JsonSignature(name -> function, List.of(parameters));
  }

  Overload givesDocument() {
    return overload().returns(this::check);
  }

  Overload gives(SqlType result) {
    return overload()
        .returns(call -> {
          check(call);
          return result;
        });
  }

  private Overload overload() {
    return Overload.takes(parameters.toArray(ParameterType[]::new)).loweredBy(this::lower);
  }

  /** Checks the arguments, and returns the type of the documents. */
  private SqlType check(Application call) throws StatementException {
    SqlType type = documentType(call.name());
    for (int i = 0; i < call.size(); i++) {
      if (parameter(i).equals(DOCUMENT)) {
        checkDocument(call.argument(i), type);
      } else if (parameter(i).equals(FLAG)) {
        Casts.checkCondition(call.argument(i));
      } else if (parameter(i).equals(VALUE)) {
        TypeErrors.refuseInterval(call.type(i));
      } else if (JsonTypes.isJson(call.argument(i)) || call.type(i).isInterval()) {
        throw TypeErrors.noFunction(function.apply(call.name()), call.argument(i));
      }
    }
    return type;
  }

  static void checkDocument(Typed value, SqlType type) throws StatementException {
    TypeFamily.of(type).checkConversion(value, type.toColumnType(), Use.ASSIGN, null);
  }

  private Operand lower(Call call) throws StatementException {
    return call.node().meaning().isAggregate()
        ? call.marked(SortedDistinct.call(call, javaName(call), arguments(call)))
        : call.callOf(javaName(call), arguments(call));
  }

  String javaName(Call call) {
    return "lockstep_" + function.apply(call.name());
  }

  /** Returns the SQL of the converted arguments, in a list that can be changed. */
  List<String> arguments(Call call) throws StatementException {
    List<String> values = new ArrayList<>();
    for (Operand argument : call.arguments()) {
      ParameterType parameter = parameter(values.size());
      if (parameter.equals(DOCUMENT)) {
        values.add(JsonValues.as(call.context(), documentType(call.name()), argument).sql());
      } else if (parameter.equals(VALUE)) {
        values.add(JsonValues.of(call.context(), asStored(call, argument)));
      } else if (parameter.equals(FLAG)) {
        values.add(call.conversions().toCondition(argument).sql());
      } else {
        values.add(argument.sql());
      }
    }
    return values;
  }

  /** Released indexes have a bare column in quotes here. */
  private static Operand asStored(Call call, Operand argument) {
    return call.site().isTable()
            && argument.is(Form.COLUMN)
            && argument.column() != null
            && argument.sql().equals(argument.bound().name())
        ? argument.at(argument.node(), SqlNames.quoted(argument.sql()))
        : argument;
  }

  private SqlType documentType(String name) {
    return function.apply(name).contains("jsonb") ? JsonTypes.JSONB : JsonTypes.JSON;
  }

  private ParameterType parameter(int index) {
    return parameters.get(Math.min(index, parameters.size() - 1));
  }
}
