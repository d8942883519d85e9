package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * An exclusion constraint, read from the written or stored form of its index. {@code EXCLUDE USING
 * gist (room WITH =, during WITH &&)} is the index {@code (room, lockstep_exclusion('gist = &&',
 * during))}, which sorts the rows of each room by the starts of their ranges. Triggers that search
 * the index enforce the constraint.
 *
 * @param sql the CREATE INDEX, in which the expressions have their spans
 * @param equalKeys the values that conflicting rows have in common
 * @param rangeKey the last key of the index. It is NULL if a range is NULL or empty
 * @param where null if the constraint holds for all rows
 */
public record ExclusionIndex(
    String sql,
    String name,
    String table,
    List<Expression> equalKeys,
    Expression rangeKey,
    Expression where) {
  /** In a written text, gives the key by which a value is tested for equality. */
  public static final String EQUALITY = "lockstep_equality";

  /** The function that gives the {@link #rangeKey}. */
  public static final String RANGE_KEY = "lockstep_exclusion";

  /** The functions that the written text adds to the user's expressions. They take any type. */
  public static final List<String> FUNCTIONS = List.of(EQUALITY, RANGE_KEY);

  /** Returns the CREATE INDEX for a constraint that is written in {@code source}. */
  public static String definition(
      String name, String table, Constraint.Exclusion rule, String source) {
    StringJoiner keys = new StringJoiner(", ", "(", ")");
    StringJoiner ranges = new StringJoiner(", ", RANGE_KEY + "(", ")");
    ranges.add(Words.string(rule.method() + " " + String.join(" ", rule.operators())));
    for (int i = 0; i < rule.values().size(); i++) {
      String value = rule.values().get(i).span().in(source);
      if (rule.operators().get(i).equals("=")) {
        keys.add(EQUALITY + "(" + value + ")");
      } else {
        ranges.add(value);
      }
    }
    return "CREATE INDEX %s ON %s %s%s"
        .formatted(
            Words.name(name),
            Words.name(table),
            keys.add(ranges.toString()),
            rule.where() == null ? "" : " WHERE " + rule.where().span().in(source));
  }

  /** Returns null for any other definition, or for none. */
  public static ExclusionIndex of(ParsedStatement definition) {
    if (definition == null
        || !(definition.tree() instanceof Definition.CreateIndex index)
        || index.head().name() == null) {
      return null;
    }
    List<Expression> keys = index.key().sortKeys().stream().map(key -> key.operand(0)).toList();
    Expression last = keys.get(keys.size() - 1);
    if (!last.isCallOf(RANGE_KEY) || last.operands().isEmpty()) {
      return null;
    }
    return new ExclusionIndex(
        definition.sql(),
        index.head().name().name(),
        index.table().name(),
        keys.subList(0, keys.size() - 1),
        last,
        index.key().where());
  }

  /** Saves parsing a text that cannot define a constraint. */
  public static boolean mayBeIn(String sql) {
    return sql.contains(RANGE_KEY);
  }

  /** Returns the ranges that overlap in conflicting rows. */
  public List<Expression> ranges() {
    return rangeKey.operands().subList(1, rangeKey.operands().size());
  }

  /** Returns all that the constraint computes from a row. */
  public List<Expression> expressions() {
    return Stream.of(equalKeys.stream(), ranges().stream(), Stream.ofNullable(where))
        .flatMap(each -> each)
        .toList();
  }

  public String text(Expression part) {
    return part.span().in(sql);
  }

  /** Returns the method of the index, followed by the operators in their declared order. */
  private List<String> words() {
    return List.of(rangeKey.operand(0).name().split(" "));
  }

  public String method() {
    return words().get(0);
  }

  /** Returns the compared columns and expressions in their declared order. */
  public List<Expression> values() {
    Iterator<Expression> equal = equalKeys.iterator();
    Iterator<Expression> overlapping = ranges().iterator();
    List<Expression> values = new ArrayList<>();
    for (String operator : words().subList(1, words().size())) {
      Iterator<Expression> next = operator.equals("=") ? equal : overlapping;
      if (next.hasNext()) {
        Expression value = next.next();
        values.add(value.isCallOf(EQUALITY) ? value.operand(0) : value);
      }
    }
    return values;
  }

  /** Returns the constraint as CREATE TABLE would declare it, without its name. */
  public String rule() {
    StringJoiner elements = new StringJoiner(", ", "EXCLUDE USING " + method() + " (", ")");
    for (Expression value : values()) {
      elements.add(text(value) + (ranges().contains(value) ? " WITH &&" : " WITH ="));
    }
    return elements + (where == null ? "" : " WHERE (" + text(where) + ")");
  }
}
