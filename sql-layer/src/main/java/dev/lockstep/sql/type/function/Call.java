package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Conversions;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.lower.value.Splice;
import dev.lockstep.sql.lower.value.Zones;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A bound call of an {@link Overload} that is being lowered. */
public final class Call {
  /** Lowers the call's children. */
  public interface Children {
    Operand lower(Bound child) throws StatementException;
  }

  /** Bounds the memory of nested calls, each of which may multiply the length of its operands. */
  private static final int CHARACTERS_MAX = 16 << 20;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\?(\\d+)");

  private final Bound node;
  private final Overload overload;
  private final Context context;
  private final Children children;
  private @Nullable List<Operand> arguments;
  private @Nullable List<Operand> clauses;
  private @Nullable SqlType type;

  public Call(Bound node, Overload overload, Context context, Children children) {
    this.node = node;
    this.overload = overload;
    this.context = context;
    this.children = children;
  }

  /** Returns the lowered call. */
  public Operand lower() throws StatementException {
    Operand result = overload.lower(this);

    return result.at(node, result.sql()).withType(node.type().narrowedTo(result.type()));
  }

  Bound node() {
    return node;
  }

  String name() {
    return Operators.nameOf(node.syntax());
  }

  Context context() {
    return context;
  }

  Site site() {
    return context.site();
  }

  Conversions conversions() {
    return context.conversions();
  }

  Zones zones() {
    return context.zones();
  }

  int size() {
    return node.operands().size();
  }

  /** Returns the operands, which are lowered at the first use. */
  List<Operand> arguments() throws StatementException {
    if (arguments == null) {
      List<Operand> values = new ArrayList<>(size());
      boolean checks = !Operators.passesOverflowOn(node.syntax());
      for (Bound operand : node.operands()) {
        Operand value =
            overload.takesLocalTimes() ? zones().toLocal(lower(operand)) : lower(operand);
        values.add(checks ? conversions().withoutOverflow(value) : value);
      }
      if (size() == 1 && node.detail() instanceof Detail.Call options && options.distinct()) {
        values.set(0, distinct(values.get(0)));
      }
      arguments = Collections.unmodifiableList(values);
    }
    return arguments;
  }

  /** Returns an aggregate's argument such that DISTINCT finds equal values in other spellings. */
  private Operand distinct(Operand value) {
    return node.isCallOf("count") ? EqualityKeys.orValue(value) : EqualityKeys.guarded(value);
  }

  Operand argument(int index) throws StatementException {
    return arguments().get(index);
  }

  String sql(int index) throws StatementException {
    return argument(index).sql();
  }

  /** Returns the ORDER BY, FILTER and OVER of the call, which are lowered at the first use. */
  List<Operand> clauses() throws StatementException {
    if (clauses == null) {
      List<Operand> values = new ArrayList<>();
      for (Bound clause : node.clauses()) {
        values.add(lower(clause));
      }
      clauses = values;
    }
    return clauses;
  }

  /**
   * Lowers a part of the call that is neither taken from {@link #arguments} nor from {@link
   * #clauses}.
   */
  Operand lower(Bound part) throws StatementException {
    return children.lower(part);
  }

  /** Returns the call as the binder saw it, but with the lowered arguments. */
  Application application() throws StatementException {
    return new Application(
        name(), node.syntax(), node.operands(), node.clauses(), arguments(), site());
  }

  /**
   * Returns the binder's type. Where run-time checks bound the operands, it is narrowed to match.
   */
  SqlType type() throws StatementException {
    if (type == null) {
      boolean isNarrowed = false;
      for (int i = 0; arguments != null && i < size(); i++) {
        isNarrowed |=
            !arguments.get(i).type().magnitude().equals(node.operand(i).type().magnitude());
      }
      type = isNarrowed ? node.type().narrowedTo(overload.type(application())) : node.type();
    }
    return type;
  }

  /** Returns SQL as the call's result. */
  Operand result(String sql) throws StatementException {
    return new Operand(node, sql, type());
  }

  /** Like {@link #result}, inside a {@code TypeMarker}. */
  Operand marked(String sql) throws StatementException {
    return result(sql).marked();
  }

  /** Returns a {@link #marked} call of another function. */
  Operand callOf(String function, List<String> values) throws StatementException {
    return marked(function + "(" + String.join(", ", values) + ")");
  }

  Operand callOf(String function, String... values) throws StatementException {
    return callOf(function, List.of(values));
  }

  /** Returns the call as it was written, with its lowered operands. */
  Operand keep() throws StatementException {
    return keep(arguments());
  }

  /** Like {@link #keep()}, for a call that takes a long decimal as it is. */
  Operand keepExact() throws StatementException {
    return keep(arguments().stream().map(Operand::exact).toList());
  }

  /** Returns the call as it was written, with other values in the places of its operands. */
  Operand keep(List<Operand> values) throws StatementException {
    String sql = Splice.of(node, values, clauses());
    // The call may be that of a synonym.
    return result(node.form() == Form.CALL && !spellsItsName() ? rename(sql, node.name()) : sql);
  }

  /** Like {@link #keep(List)}, as a call of another function. */
  Operand renamed(String function, List<Operand> values) throws StatementException {
    return result(rename(Splice.of(node, values, clauses()), function));
  }

  private boolean spellsItsName() {
    int start = node.syntax().span().start();
    int quote = Character.isLetter(node.source().charAt(start)) ? 0 : 1;
    return node.source().regionMatches(true, start + quote, node.name(), 0, node.name().length());
  }

  private static String rename(String call, String function) {
    return function + call.substring(call.substring(0, call.indexOf('(')).stripTrailing().length());
  }

  /**
   * Returns a call of another aggregate with this call's DISTINCT, FILTER and OVER.
   *
   * @param condition a further filter, or null
   */
  String aggregate(String function, String arguments, @Nullable String condition)
      throws StatementException {
    String filter = condition;
    String window = "";
    for (int i = 0; i < clauses().size(); i++) {
      Form form = node.clauses().get(i).form();
      String sql = clauses().get(i).sql();
      if (form == Form.WINDOW) {
        window = " OVER " + sql;
      } else if (form != Form.SORT_KEY) {
        filter = filter == null ? sql : "(" + sql + ") AND " + filter;
      }
    }
    return function
        + (application().options().distinct() ? "(DISTINCT " : "(")
        + arguments
        + (filter == null ? ")" : ") FILTER (WHERE " + filter + ")")
        + window;
  }

  /** Returns the name of the Java function that computes this one. */
  String javaName() {
    SqlFunction function = Objects.requireNonNull(overload.function());
    return Objects.requireNonNullElse(function.javaName(), node.name());
  }

  /** Returns the SQL of all arguments, each as a value of its parameter's type. */
  List<String> converted() throws StatementException {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < size(); i++) {
      values.add(converted(argument(i), overload.signature().parameter(i).type()));
    }
    return values;
  }

  /** Returns the SQL of a value that fits a parameter of a Java function. */
  String converted(Operand value, SqlType wanted) throws StatementException {
    if (wanted.is(Kind.TEXT)) {
      return conversions().toText(Padding.withoutPadding(value)).sql();
    } else if (value.isLong() && wanted.is(Kind.REAL)) {
      return context.longDecimals().nearestReal(value).sql();
    } else if (!value.adapts() || wanted.is(Kind.DYNAMIC) || wanted.is(Kind.CUSTOM)) {
      return Padding.withoutPadding(value).sql();
    }
    SqlType target = wanted.is(Kind.TIMESTAMP) ? SqlType.TIMESTAMPTZ : wanted;
    return conversions().convert(value, target.toColumnType(), Use.CAST, null);
  }

  /** Fills a template that has SQLite's meaning. It evaluates each volatile operand once. */
  String fill(String written, IntFunction<String> operand) throws StatementException {
    boolean isScalar = !overload.isAggregate() && node.clauses().isEmpty();
    String template = isScalar ? HeldOperands.inLowered(written, application()) : written;
    int[] uses = new int[size()];
    PLACEHOLDER.matcher(template).results().forEach(place -> uses[index(place)]++);
    for (int i = 0; i < uses.length; i++) {
      if (uses[i] > 1) {
        application().requireRepeatable(i);
      }
    }
    return fillUnchecked(template, operand);
  }

  /** Like {@link #fill}, for a template that may draw a volatile operand again. */
  String fillUnchecked(String template, IntFunction<String> operand) throws StatementException {
    StringBuilder sql = new StringBuilder();
    Matcher place = PLACEHOLDER.matcher(template);
    while (place.find()) {
      place.appendReplacement(sql, "");
      if (sql.append(operand.apply(index(place))).length() > CHARACTERS_MAX) {
        throw Refusal.tooDeep();
      }
    }
    return place.appendTail(sql).toString();
  }

  private static int index(MatchResult place) {
    return Integer.parseInt(place.group(1)) - 1;
  }

  /** Returns an operand for {@link #fill}, in parentheses. */
  String enclosed(Operand value) {
    // In a definition, the rule against 'now' in indexes and constraints must see a bare string.
    return site().isPortable() && value.bound().form() == Form.STRING
        ? value.sql()
        : "(" + Padding.withoutPadding(value).sql() + ")";
  }

  /** Returns a template that has SQLite's meaning as the call's result. */
  Operand verbatim(String template) throws StatementException {
    List<Operand> values = arguments();
    return markedBriefly(fill(template, index -> enclosed(values.get(index))));
  }

  /**
   * Like {@link #marked}. Stored definitions have the markers of templates without {@code (32)}.
   */
  Operand markedBriefly(String sql) throws StatementException {
    return type().equals(SqlType.INTEGER)
        ? result("CAST(" + sql + " AS LOCKSTEP_INTEGER)")
        : marked(sql);
  }
}
