package dev.lockstep.server.transaction.rows;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import dev.lockstep.server.transaction.rows.RowStatements.Transition;
import dev.lockstep.sql.facts.rows.RowLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Orders the rows of a table that refers to itself. A foreign key is checked at the end of a
 * statement, so one statement may insert a child before its parent. Listed rows are stored one by
 * one, and need parents inserted first and deleted last.
 */
final class SelfReferences {
  private SelfReferences() {}

  static List<Transition> inOrder(List<Transition> rows) {
    if (rows.size() < 2 || !rows.getFirst().layout().refersToItself()) {
      return rows;
    }
    Transition first = rows.getFirst();
    RowLayout layout = first.layout();
    boolean inserts = first.before() == null;
    if (!inserts && first.after() != null) {
      return rows;
    }
    List<Integer> concerned =
        IntStream.range(0, rows.size())
            .filter(i -> rows.get(i).layout().equals(layout))
            .filter(i -> (inserts ? rows.get(i).before() : rows.get(i).after()) == null)
            .boxed()
            .toList();
    IntFunction<Object[]> image = i -> inserts ? rows.get(i).after() : rows.get(i).before();
    Map<Object, Integer> byKey = new HashMap<>();
    concerned.forEach(i -> layout.keysOf(image.apply(i)).forEach(key -> byKey.put(key, i)));
    ListMultimap<Integer, Integer> predecessors = ArrayListMultimap.create();
    for (int child : concerned) {
      for (Object key : layout.referencesOf(image.apply(child))) {
        Integer parent = byKey.get(key);
        if (parent != null) {
          predecessors.put(inserts ? child : parent, inserts ? parent : Integer.valueOf(child));
        }
      }
    }
    List<Integer> all = IntStream.range(0, rows.size()).boxed().toList();
    return Streams.stream(Traverser.<Integer>forGraph(predecessors::get).depthFirstPostOrder(all))
        .map(rows::get)
        .toList();
  }
}
