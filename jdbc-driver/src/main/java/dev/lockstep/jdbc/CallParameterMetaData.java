package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.RoutineCatalog;
import dev.lockstep.jdbc.metadata.RoutineCatalog.Parameter;
import dev.lockstep.jdbc.text.CallText;
import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The types and modes of a call's markers, as the routine declares them. */
final class CallParameterMetaData extends LockstepParameterMetaData {
  /** The routine's parameter for each marker; null if the marker is only part of an argument. */
  private final Parameter[] declared;

  private CallParameterMetaData(Parameter[] declared) {
    super(declared.length, true, List::of);
    this.declared = declared;
  }

  /**
   * Looks the routine up.
   *
   * @param names the parameter names by marker index, as far as they are given
   */
  static ParameterMetaData of(
      LockstepConnection connection, CallText call, Map<Integer, String> names, int markers)
      throws SQLException {
    List<Parameter> parameters =
        new RoutineCatalog(new ConnectionMetaDataSource(connection))
            .parametersOf(call.simpleName());
    Parameter[] declared = new Parameter[markers];
    for (int i = 0; i < call.arguments().size(); i++) {
      CallText.Argument argument = call.arguments().get(i);
      String name = names.get(argument.firstMarker());
      int position = i + 1;
      if (argument.isMarker()) {
        declared[argument.firstMarker() - 1] =
            agreed(
                parameters,
                each ->
                    name == null
                        ? each.position() == position
                        : name.equalsIgnoreCase(each.name()));
      }
    }
    if (call.form() == CallText.Form.ESCAPE_WITH_RESULT) {
      declared[0] = agreed(parameters, each -> each.position() == 0);
    }
    return new CallParameterMetaData(declared);
  }

  /** Returns the parameter that passes a test, or null if overloaded routines differ in it. */
  private static Parameter agreed(List<Parameter> all, Predicate<Parameter> test) {
    List<Parameter> found = all.stream().filter(test).toList();
    long kinds = found.stream().map(each -> List.of(each.type(), each.mode())).distinct().count();
    return kinds == 1 ? found.get(0) : null;
  }

  @Override
  DeclaredType type(int index) throws SQLException {
    DeclaredType unknown = super.type(index);
    return declared[index - 1] == null ? unknown : declared[index - 1].type();
  }

  @Override
  public int getParameterMode(int index) throws SQLException {
    int plain = super.getParameterMode(index);
    Parameter parameter = declared[index - 1];
    if (parameter == null) {
      return plain;
    }
    return switch (parameter.mode()) {
      case IN -> parameterModeIn;
      case INOUT -> parameterModeInOut;
      case OUT, RESULT, COLUMN -> parameterModeOut;
    };
  }
}
