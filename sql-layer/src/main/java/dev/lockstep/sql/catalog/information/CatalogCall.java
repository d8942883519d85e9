package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** A call of one of the {@link CatalogFunctions}, whose argument may be either form of an OID. */
record CatalogCall(Expression node, List<Bound> arguments, OidValues oids, DescribedSchema schema) {
  /** Returns the objects that the first argument can identify, or null if that is not known. */
  Collection<Oid> subjects() {
    return subjects(1);
  }

  private Collection<Oid> subjects(int argument) {
    OidValues.Known known = oids.of(arguments.get(argument - 1));
    return known != null && known.isComplete() ? known.oids() : null;
  }

  /** Returns a description that may leave out the tables that the first argument cannot concern. */
  DescribedSchema concerned() throws SQLException {
    return concerned(1);
  }

  /** Like {@link #concerned()}, for any argument. */
  DescribedSchema concerned(int argument) throws SQLException {
    Object literal = arguments.get(argument - 1).literal();
    Stream<Long> numbers;
    if (literal instanceof Long number) {
      numbers = Stream.of(number);
    } else if (literal instanceof String name
        && ObjectLookup.relation(name, schema) instanceof Oid relation) {
      numbers = Stream.of(relation.number());
    } else if (subjects(argument) != null) {
      numbers = subjects(argument).stream().map(Oid::number);
    } else {
      return schema;
    }
    return schema.limitedTo(TableFilter.ofOids(numbers, schema.model()));
  }

  /**
   * Returns the SQL for the number in an argument.
   *
   * @param expected the objects that a name may mean
   */
  String number(int argument, Collection<Oid> expected) throws StatementException, SQLException {
    Bound value = arguments.get(argument - 1);
    // A literal may spell a relation's name in any way, as it may before ::regclass.
    Oid relation =
        value.literal() instanceof String written ? ObjectLookup.relation(written, schema) : null;
    return relation != null && expected.contains(relation)
        ? OidForms.constant(relation.number())
        : oids.numberOf("?" + argument, value, expected);
  }

  /** Returns SQL that makes this call fail when it is evaluated. */
  String failure(SqlState state, String problem) {
    return RaisedError.call(
        Words.string(state.code()), Words.string(node.name() + "(): " + problem));
  }

  /** Returns the SQL for the text of the object that an argument identifies. */
  String text(int argument, Map<Oid, String> texts) throws StatementException, SQLException {
    return Lookup.of(texts.keySet(), Oid::number, texts::get).sql(number(argument, texts.keySet()));
  }

  /** Returns the SQL for the text of the object that the first argument identifies. */
  <T> String text(List<T> objects, Function<T, Oid> oid, Function<T, String> text)
      throws StatementException, SQLException {
    return Lookup.of(objects, oid.andThen(Oid::number), text)
        .sql(number(1, objects.stream().map(oid).toList()));
  }

  /** Like {@link #text(List, Function, Function)}, where the second argument must match too. */
  <T> String text(
      List<T> objects, Function<T, Oid> oid, Function<T, ?> second, Function<T, String> text)
      throws StatementException, SQLException {
    return Lookup.of(objects, each -> oid.apply(each).number() + " " + second.apply(each), text)
        .sql("concat(%s, ' ', ?2)".formatted(number(1, objects.stream().map(oid).toList())));
  }
}
