package dev.lockstep.sql.type.function;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses among the routines of one name, by the steps of "Type Conversion: Functions" in
 * PostgreSQL's manual. Each step keeps the {@link Signature#best} candidates by another measure.
 */
public final class StoredOverloads {
  /** A routine that takes the arguments' number and names, with the type for each argument. */
  private record Candidate(StoredCall call, List<ArgumentType> types) {
    /** Of equal signatures in several schemas, the first on the path counts. */
    boolean hides(Candidate later) {
      return types.equals(later.types)
          && !SqlNames.same(call.routine().name(), later.call.routine().name());
    }

    boolean isInput(int argument) {
      return call.routine().arguments().get(call.positions().get(argument)).isInput();
    }
  }

  private interface Measure {
    Fit of(Typed argument, ArgumentType wanted);
  }

  private final String name;
  private final List<? extends Typed> arguments;

  private StoredOverloads(String name, List<? extends Typed> arguments) {
    this.name = name;
    this.arguments = arguments;
  }

  /**
   * Returns the routine that a call means. The only routine of a name takes any arguments here.
   *
   * @param names the names of the last arguments
   */
  public static StoredCall resolve(
      String name, List<? extends Typed> arguments, List<String> names, Catalog catalog)
      throws StatementException, SQLException {
    List<Routine> routines = catalog.routines().named(name);
    if (routines.size() == 1) {
      return StoredCall.inOrder(routines.get(0), arguments.size());
    }
    List<Candidate> candidates = new ArrayList<>();
    for (Routine routine : routines) {
      List<Integer> positions = positions(routine.arguments(), arguments.size(), names);
      if (positions != null) {
        List<Routine.Parameter> taken = positions.stream().map(routine.arguments()::get).toList();
        Candidate candidate =
            new Candidate(new StoredCall(routine, positions), ArgumentType.of(taken, catalog));
        if (candidates.stream().noneMatch(earlier -> earlier.hides(candidate))) {
          candidates.add(candidate);
        }
      }
    }
    StoredOverloads choice = new StoredOverloads(name, arguments);
    List<Candidate> best = choice.best(candidates);
    if (best.isEmpty()) {
      throw choice.error(SqlState.UNDEFINED_FUNCTION, "does not exist", routines);
    } else if (best.size() > 1) {
      throw choice.error(
          SqlState.AMBIGUOUS_FUNCTION,
          "is not unique; cast the arguments",
          best.stream().map(each -> each.call().routine()).toList());
    }
    return best.get(0).call();
  }

  /** Returns the parameter of each argument, or null if the arguments do not suit a routine. */
  private static @Nullable List<Integer> positions(
      List<Routine.Parameter> parameters, int count, List<String> names) {
    List<Integer> positions = new ArrayList<>();
    IntStream.range(0, count - names.size()).forEach(positions::add);
    for (String name : names) {
      IntStream.range(0, parameters.size())
          .filter(i -> SqlNames.same(name, parameters.get(i).name()) && !positions.contains(i))
          .findFirst()
          .ifPresent(positions::add);
    }
    boolean isComplete =
        IntStream.range(0, parameters.size())
            .allMatch(i -> positions.contains(i) || parameters.get(i).defaultValue() != null);
    return isComplete && positions.size() == count && count <= parameters.size() ? positions : null;
  }

  private List<Candidate> best(List<Candidate> candidates) {
    List<Candidate> left = keep(candidates, (value, type) -> takenIf(converts(value, type)));
    if (left.isEmpty()) {
      left = keep(candidates, (value, type) -> takenIf(convertsLoosely(value, type)));
    }
    for (int i = 0; i < arguments.size(); i++) {
      if (isDynamic(arguments.get(i)) && typesAt(i, left).size() > 1) {
        // The value's type would decide, and that is known only when the statement runs.
        return left;
      }
    }
    left = keep(left, (value, type) -> bestIf(has(value, type)));
    left =
        keep(
            left,
            (value, type) ->
                bestIf(
                    has(value, type)
                        || (isKnown(value) && typeOf(value).preferred().equals(type))));
    return left.size() > 1 ? likeKnownArguments(byCategoriesOfLiterals(left)) : left;
  }

  /** A literal is a text if it can be, or else the preferred type of the only possible category. */
  private List<Candidate> byCategoriesOfLiterals(List<Candidate> candidates) {
    List<Candidate> left = new ArrayList<>(candidates);
    for (int i = 0; i < arguments.size(); i++) {
      if (!isLiteral(arguments.get(i))) {
        continue;
      }
      Set<ArgumentType> types = typesAt(i, candidates);
      List<ArgumentType> categories =
          types.stream().map(ArgumentType::preferred).distinct().toList();
      boolean isText = categories.contains(ArgumentType.TEXT);
      if (categories.size() > 1 && !isText) {
        return candidates;
      } else if (!categories.isEmpty()) {
        ArgumentType preferred = isText ? ArgumentType.TEXT : categories.get(0);
        int index = i;
        left.removeIf(each -> {
          ArgumentType type = each.types().get(index);
          return !preferred.equals(types.contains(preferred) ? type : type.preferred());
        });
      }
    }
    return left.isEmpty() ? candidates : left;
  }

  /** If all other arguments have one type, the literals are taken to have it too. */
  private List<Candidate> likeKnownArguments(List<Candidate> candidates) {
    List<ArgumentType> known =
        arguments.stream()
            .filter(StoredOverloads::isKnown)
            .map(StoredOverloads::typeOf)
            .distinct()
            .toList();
    List<Candidate> left =
        known.size() == 1
            ? keep(candidates, (value, type) -> takenIf(known.get(0).widensTo(type)))
            : candidates;
    return left.size() == 1 ? left : candidates;
  }

  private List<Candidate> keep(List<Candidate> candidates, Measure measure) {
    return Signature.best(candidates, each -> signature(each, measure), arguments);
  }

  /** The argument for a procedure's output is only a placeholder. */
  private static Signature signature(Candidate candidate, Measure measure) {
    List<ParameterType> parameters = new ArrayList<>();
    for (ArgumentType type : candidate.types()) {
      boolean isInput = candidate.isInput(parameters.size());
      parameters.add(
          new ParameterType(
              type.name(),
              SqlType.DYNAMIC,
              value -> isInput ? measure.of(value, type) : Fit.WIDENED));
    }
    return new Signature(parameters, parameters.size(), false);
  }

  private static Set<ArgumentType> typesAt(int argument, List<Candidate> candidates) {
    return candidates.stream()
        .filter(each -> each.isInput(argument))
        .map(each -> each.types().get(argument))
        .collect(Collectors.toSet());
  }

  private static Fit takenIf(boolean fits) {
    return fits ? Fit.WIDENED : Fit.NONE;
  }

  private static Fit bestIf(boolean fits) {
    return fits ? Fit.EXACT : Fit.WIDENED;
  }

  private static boolean converts(Typed value, ArgumentType type) {
    return !isKnown(value) || typeOf(value).widensTo(type);
  }

  /** Keys and sums are often wider here than in PostgreSQL, and a regclass variable is a text. */
  private static boolean convertsLoosely(Typed value, ArgumentType type) {
    return converts(value, type)
        || (typeOf(value).isInteger() && type.isInteger())
        || (typeOf(value).equals(ArgumentType.TEXT)
            && type.equals(ArgumentType.of(SqlType.DYNAMIC)));
  }

  private static boolean has(Typed value, ArgumentType type) {
    return isKnown(value) && typeOf(value).equals(type);
  }

  private static boolean isKnown(Typed value) {
    return !isLiteral(value) && !isDynamic(value);
  }

  private static boolean isLiteral(Typed value) {
    return value.is(Form.STRING) || value.is(Kind.NULL);
  }

  private static boolean isDynamic(Typed value) {
    return typeOf(value).equals(ArgumentType.of(SqlType.DYNAMIC)) || value.isArrayOfParameters();
  }

  private static ArgumentType typeOf(Typed value) {
    return ArgumentType.of(value.type());
  }

  private StatementException error(SqlState state, String problem, List<Routine> routines) {
    return Refusal.of(
        state,
        "%s %s(%s) %s; there are %s"
            .formatted(
                SqlNames.lower(routines.get(0).kind().name()),
                Routines.isJoint(name) ? QualifiedName.localPart(name) : name,
                arguments.stream()
                    .map(value -> isKnown(value) ? typeOf(value).name() : "unknown")
                    .collect(Collectors.joining(", ")),
                problem,
                routines.stream()
                    .map(each -> each.name() + "(" + new RoutineText(each).parameters() + ")")
                    .collect(Collectors.joining(", "))));
  }
}
