package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.FloatForms;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what must happen to a statement's parameters when values are bound to them.
 *
 * <p>In PostgreSQL, {@code price * ?} is a decimal or a floating-point number, depending on the
 * value. A parameter without a cast is lowered once for all values. So a type records the
 * parameters that it depends on, and a place where the SQL would be wrong for some values has them
 * refused.
 */
public final class Parameters {
  /** One place of a parameter in the lowered SQL. */
  private static final class Occurrence {
    final int number;
    @Nullable ParameterCoercion coercion;
    boolean hasType;

    Occurrence(int number) {
      this.number = number;
    }

    List<Object> effect() {
      return coercion == null ? List.of() : List.of(coercion.use(), coercion.type());
    }
  }

  private final Set<Integer> unconverted;
  private final Map<Integer, List<Occurrence>> byNumber = new TreeMap<>();

  /** An inlined argument is lowered once for each use, so its node maps to the latest. */
  private final Map<Bound, Occurrence> latest = new IdentityHashMap<>();

  /** The parameters that may be returned instead of an integer, as in {@code coalesce(qty, ?)}. */
  private final Set<Integer> integerAlternatives = new TreeSet<>();

  private final Set<ParameterCheck> checks = new LinkedHashSet<>();

  /**
   * Takes the parameters that the SQL must convert: the {@link #conflicting} ones of an attempt.
   */
  public Parameters(Set<Integer> unconverted) {
    this.unconverted = unconverted;
  }

  /** Returns the SQL of a parameter. It has its number, so that it can be moved and repeated. */
  public String add(Bound parameter) {
    Occurrence occurrence = new Occurrence(Integer.parseInt(parameter.name()));
    byNumber.computeIfAbsent(occurrence.number, number -> new ArrayList<>()).add(occurrence);
    latest.put(parameter, occurrence);
    return "?" + parameter.name();
  }

  /** Returns the number of the parameter if the SQL is one from {@link #add}, or else 0. */
  public static int numberOf(String sql) {
    return sql.matches("\\?\\d+") ? Integer.parseInt(sql.substring(1)) : 0;
  }

  /** Has a parameter converted when it is bound. Returns false if the SQL must do that instead. */
  public boolean convert(Operand parameter, ColumnType type, Use use, @Nullable String column) {
    return convert(parameter.bound(), type, use, column);
  }

  public boolean convert(Bound parameter, ColumnType type, Use use, @Nullable String column) {
    Occurrence occurrence = occurrenceOf(parameter);
    occurrence.hasType |= use != Use.COMPUTE;
    if (unconverted.contains(occurrence.number) || occurrence.coercion != null) {
      return false;
    }
    occurrence.coercion = new ParameterCoercion(occurrence.number, type, use, column);
    return true;
  }

  /** Converts the parameters of an expression to narrow decimals, in place of wide ones. */
  void narrow(Bound expression) {
    for (Occurrence each : occurrencesIn(expression)) {
      ParameterCoercion old = each.coercion;
      if (old != null) {
        each.coercion =
            new ParameterCoercion(old.number(), old.type().narrowed(), old.use(), old.column());
      }
    }
  }

  /** Converts the Floats that are bound for an expression to the values of their literals. */
  void storeFloatsAsLiterals(Bound expression) {
    for (Occurrence each : occurrencesIn(expression)) {
      ParameterCoercion old = each.coercion;
      if (old != null && old.type().equals(ColumnType.REAL)) {
        each.coercion =
            new ParameterCoercion(old.number(), FloatForms.AS_LITERAL, old.use(), old.column());
      }
    }
  }

  /** Takes back the conversion of a parameter. */
  void dropConversion(Bound parameter) {
    occurrenceOf(parameter).coercion = null;
  }

  /** Changes the use of a parameter, if it is converted when it is bound. */
  public void changeUse(Bound parameter, Use use) {
    Occurrence occurrence = occurrenceOf(parameter);
    ParameterCoercion old = occurrence.coercion;
    if (old != null) {
      occurrence.coercion = new ParameterCoercion(old.number(), old.type(), use, old.column());
    }
  }

  /**
   * Notes that a timestamp becomes a date or is compared with one. If the timestamp is the cast of
   * a parameter, as jOOQ writes it, a bound instant then keeps its local day.
   */
  public void useAsDate(@Nullable Bound timestamp) {
    if (timestamp == null) {
      return;
    }
    Bound node = timestamp.ungrouped();
    if (node.form() == Form.PARAMETER) {
      ParameterCoercion coercion = occurrenceOf(node).coercion;
      if (coercion != null
          && coercion.use() == Use.CAST
          && coercion.type().kind() == ColumnType.Kind.TIMESTAMP) {
        changeUse(node, Use.CAST_FOR_DATE);
      }
    } else if (node.form() == Form.CAST
        || Stream.of("coalesce", "ifnull", "date_trunc").anyMatch(node::isCallOf)) {
      node.operands().forEach(this::useAsDate);
    }
  }

  /** Applies a rule to the parameters on which the operand's type depends. */
  public void restrict(Typed operand, Rule rule) {
    if (!operand.type().parameters().isEmpty()) {
      checks.add(new ParameterCheck(rule, List.copyOf(operand.type().parameters())));
    }
  }

  /** Applies a rule to all parameters without a type that occur in the operand. */
  public void check(Operand operand, Rule rule) {
    checks.add(new ParameterCheck(rule, untypedIn(operand)));
  }

  /** Refuses to compare a bound date with a bound timestamp, as in {@code ? = ?}. */
  public void requireOneDateType(List<Operand> compared) {
    if (compared.stream().allMatch(each -> each.is(Kind.DYNAMIC) && each.column() == null)) {
      List<Integer> numbers = compared.stream().flatMap(each -> untypedIn(each).stream()).toList();
      if (numbers.size() > 1) {
        checks.add(new ParameterCheck(Rule.ONE_DATE_TYPE, numbers));
      }
    }
  }

  /** Notes the cast parameters that would force their type on a text among the operands. */
  void noteCastsBesideText(List<Operand> operands) {
    if (operands.stream().noneMatch(each -> each.is(Kind.TEXT) && !each.adapts())) {
      return;
    }
    List<Integer> numbers = new ArrayList<>();
    for (Operand operand : operands) {
      if (operand.node() != null && !operand.type().isUntyped()) {
        addCastParameters(operand.bound(), numbers);
      }
    }
    if (!numbers.isEmpty()) {
      checks.add(new ParameterCheck(Rule.CAST_CONVERTS_TEXT, numbers));
    }
  }

  /** Follows the columns of subqueries, as in {@code WITH given AS (SELECT CAST(? AS DATE) d)}. */
  private static void addCastParameters(Bound value, List<Integer> numbers) {
    Deque<Bound> pending = new ArrayDeque<>(List.of(value));
    Set<Bound> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    while (!pending.isEmpty()) {
      Bound node = pending.pop().ungrouped();
      if (node.is(Form.CAST) && node.operand(0).is(Form.PARAMETER)) {
        numbers.add(Integer.valueOf(node.operand(0).ungrouped().name()));
      } else if (node.meaning() instanceof Reference name && seen.add(node)) {
        pending.addAll(name.column().lineage().values());
      }
    }
  }

  void noteAlternativeToInteger(Operand alternative) {
    integerAlternatives.addAll(untypedIn(alternative));
  }

  /**
   * Keeps bound decimals from an integer division, as in {@code coalesce(qty, ?) / 2}. Through a
   * dynamic column or a subquery, parameters from elsewhere in the statement could reach it too.
   */
  public void requireIntegerAlternatives(Bound division) {
    List<Integer> numbers = new ArrayList<>(integerAlternatives);
    if (!division.contains(
        part -> part.isSubquery() || (part.form() == Form.COLUMN && part.is(Kind.DYNAMIC)))) {
      numbers.retainAll(occurrencesIn(division).stream().map(each -> each.number).toList());
    }
    if (!numbers.isEmpty()) {
      checks.add(new ParameterCheck(Rule.NO_DECIMAL, List.copyOf(numbers)));
    }
  }

  /**
   * Returns the parameters that need different conversions, as in {@code due = ?1 OR name = ?1}.
   */
  public Set<Integer> conflicting() {
    Set<Integer> conflicting = new HashSet<>();
    byNumber.forEach((number, uses) -> {
      if (uses.size() > 1 && uses.stream().map(Occurrence::effect).distinct().count() > 1) {
        conflicting.add(number);
      }
    });
    return conflicting;
  }

  public List<ParameterCoercion> coercions() {
    return byNumber.values().stream()
        .flatMap(uses -> Stream.ofNullable(uses.get(0).coercion))
        .toList();
  }

  public List<ParameterCheck> checks() {
    return List.copyOf(checks);
  }

  /** A column of a subquery has no node, so it may depend on any parameter. */
  private List<Integer> untypedIn(Operand operand) {
    if (operand.is(Form.PARAMETER)) {
      return List.of(occurrenceOf(operand.bound()).number);
    }
    Stream<Occurrence> candidates =
        operand.node() == null
            ? byNumber.values().stream().flatMap(List::stream)
            : occurrencesIn(operand.bound()).stream();
    return candidates.filter(each -> !each.hasType).map(each -> each.number).toList();
  }

  private List<Occurrence> occurrencesIn(Bound expression) {
    List<Occurrence> found = new ArrayList<>();
    expression.forEach(part -> Optional.ofNullable(latest.get(part)).ifPresent(found::add));
    return found;
  }

  private Occurrence occurrenceOf(Bound parameter) {
    return Objects.requireNonNull(latest.get(parameter.ungrouped()));
  }
}
