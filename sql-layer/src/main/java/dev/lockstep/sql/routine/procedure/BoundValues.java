package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.bind.describe.Descriptions;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.inference.StatementTypes.Parameter;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.FloatForms;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The client's bind parameters, which fill the first registers and are converted beforehand. */
final class BoundValues {

  private static final Pattern PARAMETER = Pattern.compile("\\?(\\d++)");

  final int count;
  private final Map<Integer, ParameterCoercion> coercions = new TreeMap<>();
  private final List<ParameterCheck> checks = new ArrayList<>();

  BoundValues(int count) {
    this.count = count;
  }

  /** Takes over what a statement asks of the bound values among its arguments. */
  void adopt(ModeEffects effects, List<Integer> arguments) throws StatementException {
    Map<Integer, ParameterCoercion> wanted = new HashMap<>();
    for (ParameterCoercion each : effects.parameters()) {
      int number = arguments.get(each.number() - 1) + 1;
      // Other pieces may have the same cast, and must agree on its type.
      boolean isCastFloat =
          each.use() == ParameterCoercion.Use.CAST && each.type().equals(FloatForms.AS_LITERAL);
      ColumnType type = isCastFloat ? ColumnType.REAL : each.type();
      wanted.put(number, new ParameterCoercion(number, type, each.use(), each.column()));
    }
    for (int register : arguments) {
      if (register < count) {
        convert(register + 1, wanted.get(register + 1));
      }
    }
    for (ParameterCheck check : effects.checks()) {
      List<Integer> numbers =
          check.numbers().stream()
              .map(n -> arguments.get(n - 1) + 1)
              .filter(n -> n <= count)
              .toList();
      if (!numbers.isEmpty()) {
        checks.add(new ParameterCheck(check.rule(), numbers));
      }
    }
  }

  /** Notes the conversion for one use of a parameter; null if it needs the value as it is. */
  void convert(int number, ParameterCoercion coercion) throws StatementException {
    if (coercions.containsKey(number) && !Objects.equals(coercions.get(number), coercion)) {
      throw Refusal.unsupported(
          "parameter " + number + " has two types in this call; bind the value twice");
    }
    coercions.put(number, coercion);
  }

  private List<ParameterCoercion> conversions() {
    return coercions.values().stream().filter(Objects::nonNull).toList();
  }

  /** Returns the effects of a statement that runs in pieces, of which the last gives the result. */
  ModeEffects effectsOfPieces(String sql, List<Unit.Translated> pieces) {
    List<Parameter> parameters = new ArrayList<>(StatementTypes.NONE.padded(0, count).parameters());
    Set<String> warnings = new LinkedHashSet<>();
    for (Unit.Translated piece : pieces) {
      ModeEffects effects = piece.statement().mode();
      List<Integer> registers = piece.arguments();
      List<Parameter> described = effects.description().padded(0, registers.size()).parameters();
      for (int i = 0; i < registers.size(); i++) {
        if (registers.get(i) < count && described.get(i).type().isKnown()) {
          parameters.set(registers.get(i), described.get(i));
        }
      }
      warnings.addAll(effects.warnings());
    }
    Unit.Translated main = pieces.get(pieces.size() - 1);
    ModeEffects last = main.statement().mode();
    List<ResultColumn> columns =
        last.description().columns().stream().map(each -> renumbered(each, main)).toList();
    return new ModeEffects(
        sql,
        conversions(),
        checks,
        List.copyOf(warnings),
        List.of(),
        last.resultTypes(),
        new StatementTypes(columns, parameters),
        pieces.stream()
            .flatMap(piece -> piece.statement().mode().rules().stream())
            .collect(Collectors.toSet()));
  }

  /** A type that depends on bound values names their parameters, as in {@code INTEGER?2}. */
  private static ResultColumn renumbered(ResultColumn column, Unit.Translated piece) {
    String declaration =
        PARAMETER
            .matcher(column.type().declaration())
            .replaceAll(
                found -> "?" + (piece.arguments().get(Integer.parseInt(found.group(1)) - 1) + 1));
    return new ResultColumn(
        new ValueType(declaration, column.type().family()),
        column.nullability(),
        column.rowid(),
        column.label());
  }

  ModeEffects effects(String sql, List<Field> columns) {
    List<ParameterCoercion> all = conversions();
    List<ColumnType> types = columns.stream().map(column -> column.type().column()).toList();
    return new ModeEffects(
        sql, all, checks, List.of(), List.of(), types, Descriptions.ofCall(types, all), Set.of());
  }
}
