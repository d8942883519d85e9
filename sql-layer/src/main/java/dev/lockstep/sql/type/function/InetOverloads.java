package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.BIGINT;
import static dev.lockstep.sql.type.function.ParameterType.INTEGER;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Representation;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.InetType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The functions and operators of INET and CIDR. */
final class InetOverloads {
  private static final SqlType INET = SqlType.of(InetType.INET);
  private static final SqlType CIDR = SqlType.of(InetType.CIDR);

  /** Also takes a text, because an import by an older version has made addresses texts. */
  private static final ParameterType ADDRESS =
      ParameterType.of(INET).or(value -> value.is(Kind.TEXT));

  private static final ParameterType NETWORK = TextParameters.only(CIDR, CIDR::matches);
  private static final Set<String> TESTS = Set.of("<<", "<<=", ">>", ">>=", "&&");
  private static final String HOST = "'192.0.2.7/24'::inet";

  static final List<SqlFunction> FUNCTIONS =
      List.of(
          entry(
                  "abbrev(address)",
                  "The short text; not for an IPv6 `CIDR`",
                  "abbrev('10.1.0.0/16'::cidr)")
              .with(
                  takes(ADDRESS).returns(SqlType.TEXT).loweredBy(InetOverloads::shown),
                  inJava("abbrev", SqlType.TEXT, NETWORK)),
          unary("broadcast", "The last address of the network", INET),
          unary("family", "4 or 6", SqlType.INTEGER),
          unary("host", "The address as a text, without the prefix", SqlType.TEXT),
          unary("hostmask", "The mask of the bits beyond the prefix", INET),
          entry(
                  "inet_merge(a, b)",
                  "The smallest network that contains both",
                  "inet_merge('10.1.0.0/16', '10.2.0.0/16')")
              .with(inJava("merge", CIDR, ADDRESS, ADDRESS)),
          entry(
                  "inet_same_family(a, b)",
                  "Whether both are IPv4, or both IPv6",
                  "inet_same_family('10.0.0.1', '::1')")
              .with(
                  takes(ADDRESS, ADDRESS)
                      .definedAs("(lockstep_inet_family(?1) = lockstep_inet_family(?2))")),
          unary("masklen", "The length of the prefix", SqlType.INTEGER),
          unary("netmask", "The mask of the prefix", INET),
          unary("network", "The network of an address", CIDR),
          entry(
                  "set_masklen(address, length)",
                  "The address with another prefix",
                  "set_masklen(" + HOST + ", 16)")
              .with(
                  inJava("set_masklen", INET, ADDRESS, INTEGER),
                  takes(NETWORK, INTEGER).returns(CIDR).loweredBy(InetOverloads::resizedNetwork)),
          entry(
                  "text(address)",
                  "The text with the prefix, as a cast gives it",
                  "text(" + HOST + ")")
              .with(
                  inJava(
                      "text", SqlType.TEXT, TextParameters.only(INET, InetOverloads::isAddress))));

  static final List<Overload> OPERATORS =
      Stream.concat(
              Stream.of(
                  takes(ADDRESS, ADDRESS).named("<<=", ">>=").definedBy(InetOverloads::containment),
                  takes(ADDRESS, ADDRESS)
                      .named("<<", ">>")
                      .when(InetOverloads::hasAddress)
                      .definedBy(InetOverloads::containment),
                  operator("&&", "overlap", SqlType.BOOLEAN, ADDRESS, ADDRESS),
                  operator("~", "not", INET, ADDRESS),
                  operator("&", "and", INET, ADDRESS, ADDRESS),
                  operator("|", "or", INET, ADDRESS, ADDRESS),
                  operator("+", "plus", INET, ADDRESS, BIGINT),
                  Overload.of("+", BIGINT, ADDRESS)
                      .when(InetOverloads::hasAddress)
                      .definedAs("((?2) + (?1))"),
                  operator("-", "distance", SqlType.BIGINT, ADDRESS, ADDRESS),
                  operator("-", "minus", INET, ADDRESS, BIGINT),
                  takes(
                          ADDRESS,
                          ParameterType.EVERYTHING.describedAs(
                              SqlType.of(new ArrayType(INET.toColumnType()))))
                      .named("ANY", "ALL")
                      .when(InetOverloads::testsArray)
                      .returns(SqlType.BOOLEAN)
                      .loweredBy(InetOverloads::quantified)),
              Extremes.of(
                  ADDRESS,
                  InetOverloads::hasAddress,
                  InetOverloads::typeOfExtreme,
                  InetOverloads::extreme)
                  .stream())
          .toList();

  private InetOverloads() {}

  private static SqlFunction entry(String signature, String description, String example) {
    return SqlFunction.scalar(signature, description, example).unreserved().nodesOnly();
  }

  private static SqlFunction unary(String name, String description, SqlType result) {
    return entry(name + "(address)", description, name + "(" + HOST + ")")
        .with(inJava(name, result, ADDRESS));
  }

  private static Overload inJava(String name, SqlType result, ParameterType... parameters) {
    return takes(parameters)
        .returns(result)
        .loweredBy(call -> call.callOf("lockstep_inet_" + name, call.converted()));
  }

  private static Overload operator(
      String symbol, String name, SqlType result, ParameterType... parameters) {
    return inJava(name, result, parameters).named(symbol).when(InetOverloads::hasAddress);
  }

  private static boolean isAddress(SqlType type) {
    return type.custom() instanceof InetType;
  }

  private static boolean hasAddress(Application call) {
    return call.has(value -> isAddress(value.type()));
  }

  /** Tests a range of keys, which the companion index of the contained side can search. */
  private static String containment(Application call) {
    int part = call.name().startsWith("<") ? 0 : 1;
    return "(lockstep_inet_key(%s) BETWEEN lockstep_inet_first_key(%s, %s) AND lockstep_inet_last_key(%2$s))"
        .formatted(operand(call, part), operand(call, 1 - part), call.name().endsWith("=") ? 0 : 1);
  }

  /** Returns a template's operand. The cast has a literal or a parameter checked in advance. */
  private static String operand(Application call, int index) {
    String place = "?" + (index + 1);
    return isAddress(call.type(index))
        ? place
        : "CAST(" + place + " AS " + InetType.INET.storedName() + ")";
  }

  private static Operand shown(Call call) throws StatementException {
    Representation values = call.context().representation(INET);
    return call.marked(values.convert(call.argument(0), INET.toColumnType(), Use.CAST, null).sql());
  }

  private static Operand resizedNetwork(Call call) throws StatementException {
    String resized = "lockstep_inet_set_masklen(" + String.join(", ", call.converted()) + ")";
    return call.callOf("lockstep_inet_network", resized);
  }

  private static boolean testsArray(Application call) {
    Typed set = call.argument(1);
    boolean holdsAddresses =
        set.type().custom() instanceof ArrayType array
            && array.element().custom() instanceof InetType;
    return TESTS.contains(Operators.symbolOf(call.syntax()))
        && (holdsAddresses
            || (hasAddress(call)
                && (CommonTypes.isOpen(set) || ArrayType.TEXT.equals(set.type().custom()))));
  }

  private static Operand quantified(Call call) throws StatementException {
    return call.callOf(
        call.name().equals("ALL") ? "lockstep_inet_all" : "lockstep_inet_any",
        call.sql(0),
        Words.string(Operators.symbolOf(call.node().syntax())),
        call.sql(1));
  }

  /** PostgreSQL has the aggregates only for INET. Older columns are ordered as addresses too. */
  private static SqlType typeOfExtreme(Application call) throws StatementException {
    return call.name().matches("min|max") || CommonTypes.stayTexts(call.arguments())
        ? INET
        : CommonTypes.of(call.arguments());
  }

  private static Operand extreme(Call call) throws StatementException {
    Representation values = call.context().representation(INET);
    List<Operand> keys = values.compare("<", call.arguments(), INET);
    Operand chosen = Operand.of("lockstep_inet_of_key(" + Extremes.among(call, keys) + ")", INET);
    return call.marked(values.convert(chosen, call.type().toColumnType(), Use.CAST, null).sql());
  }
}
