package dev.lockstep.testkit.matrix;

import dev.lockstep.testkit.matrix.Catalog.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The random parts of statements. */
final class Choices {
  static final List<String> USERS = List.of("ann", "bob", "carol");

  /** Only logs in. So nobody loses the right to log in while connected. */
  static final String GUEST = "guest";

  /** A statement needs an object that does not exist. */
  static final class NoSuchObject extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Random random;
  private int number = 1;
  private Catalog catalog = new Catalog(List.of(), List.of());
  private List<String> path = List.of();
  private final List<Entry> chosen = new ArrayList<>();

  Choices(long seed) {
    random = new Random(new Random(seed).nextLong());
  }

  /** Begins a statement, for a session with a search path. */
  void begin(Catalog catalog, List<String> path) {
    this.catalog = catalog;
    this.path = path;
    chosen.clear();
  }

  /** Returns the objects that the statement names so far. */
  List<Entry> chosen() {
    return chosen;
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  String maybe(int percent, String text) {
    return chance(percent) ? text : "";
  }

  String oneOf(String... texts) {
    return oneOf(List.of(texts));
  }

  <T> T oneOf(List<T> all) {
    if (all.isEmpty()) {
      throw new NoSuchObject();
    }
    return all.get(random.nextInt(all.size()));
  }

  <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }

  /** Returns a number above 1 and above all earlier ones. */
  int number() {
    return ++number;
  }

  Entry any(String sorts) {
    return any(sorts, _ -> true);
  }

  Entry any(String sorts, Predicate<Entry> fits) {
    chosen.add(oneOf(catalog.all(sorts).stream().filter(fits).toList()));
    return chosen.getLast();
  }

  /** After a rename, a view still finds what its function names. In PostgreSQL it fails. */
  Entry anyUnusedByFunctions(String sorts) {
    return any(
        sorts,
        entry ->
            catalog.all(Catalog.FUNCTION).stream()
                .noneMatch(function -> function.detail().contains(entry.name())));
  }

  String name(String sorts) {
    return nameOf(any(sorts));
  }

  /** Often leaves the schema to the search path, which may then find another object. */
  String nameOf(Entry entry) {
    return path.contains(entry.schema()) && chance(70) ? entry.name() : entry.toString();
  }

  /** Returns the name with the parentheses that a routine has in definitions. */
  String signatureOf(Entry entry) {
    return nameOf(entry) + (entry.is(Definitions.ROUTINES) ? "()" : "");
  }

  String schema() {
    return catalog.all(Catalog.SCHEMA).isEmpty() || chance(25) ? "public" : name(Catalog.SCHEMA);
  }

  String newName(String sort) {
    return (chance(20) ? "" : schema() + ".") + sort + number();
  }

  /** Returns a user, or a role without login. */
  String role() {
    Stream<String> groups = catalog.all(Catalog.ROLE).stream().map(Entry::name);
    return oneOf(Stream.concat(USERS.stream(), groups).toList());
  }

  String grantees() {
    return chance(20) ? "PUBLIC" : role() + maybe(20, ", " + role());
  }
}
