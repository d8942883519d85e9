package dev.lockstep.hibernate;

import static org.hibernate.query.sqm.produce.function.FunctionParameterType.INTEGER;
import static org.hibernate.query.sqm.produce.function.FunctionParameterType.STRING;

import java.util.Map;
import org.hibernate.Version;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.sql.ast.SqlAstNodeRenderingMode;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Registers the HQL functions that Hibernate leaves to the dialect. The SQL uses SQLite's functions
 * where they give the right result, and otherwise standard SQL, which the nodes translate.
 */
final class HqlFunctions {
  private final SqmFunctionRegistry functions;
  private final CommonFunctionFactory common;
  private final TypeConfiguration types;

  private HqlFunctions(FunctionContributions contributions) {
    functions = contributions.getFunctionRegistry();
    common = new CommonFunctionFactory(contributions);
    types = contributions.getTypeConfiguration();
  }

  static void register(FunctionContributions contributions) {
    HqlFunctions all = new HqlFunctions(contributions);
    all.texts();
    all.numbers();
    all.dates();
    all.aggregates();
  }

  static void registerArrays(FunctionContributions contributions) {
    CommonFunctionFactory common = new CommonFunctionFactory(contributions);
    common.array_postgresql();
    common.arrayAggregate();
    common.arrayPosition_postgresql();
    common.arrayPositions_postgresql();
    common.arrayLength_cardinality();
    common.arrayConcat_postgresql();
    common.arrayPrepend_postgresql();
    common.arrayAppend_postgresql();
    common.arrayContains_postgresql();
    common.arrayIntersects_postgresql();
    common.arrayGet_bracket();
    common.arrayRemove();
    common.arraySlice_operator();
    common.arrayReplace();
    common.arrayToString_postgresql();
  }

  private void texts() {
    common.concat_pipeOperator();
    common.characterLength_length(SqlAstNodeRenderingMode.DEFAULT);
    common.octetLength();
    common.bitLength_pattern("(octet_length(?1)*8)");
    common.trim2();
    common.substr();
    common.substring_substr();
    // SQLite's char() and hex() do not pass NULL on.
    define("chr", Character.class, "case when ?1 is not null then char(?1) end", INTEGER);
    functions.registerAlternateKey("char", "chr");
    define(
        "hex",
        String.class,
        "case when ?1 is not null then hex(?1) end",
        FunctionParameterType.ANY);
    // From Hibernate 7 on, md5() is a function of HQL, and gives bytes.
    if (!Version.getVersionString().startsWith("6.")) {
      define("md5", byte[].class, "unhex(md5(?1))", FunctionParameterType.STRING);
    }
    common.ascii();
    common.repeat();
    common.reverse();
    // A negative count leaves out so many characters at the other end.
    define(
        "left",
        String.class,
        "substr(?1,1,case when ?2<0 then max(length(?1)+(?2),0) else ?2 end)",
        STRING,
        INTEGER);
    define(
        "right",
        String.class,
        "substr(?1,max(case when ?2<0 then 0 else length(?1) end-(?2),0)+1)",
        STRING,
        INTEGER);
    functions.registerBinaryTernaryPattern(
        "locate",
        types.getBasicTypeForJavaType(Integer.class),
        "instr(?2,?1)",
        "case instr(substr(?2,?3),?1) when 0 then 0 else instr(substr(?2,?3),?1)+(?3)-1 end",
        STRING,
        STRING,
        INTEGER,
        types);
    // The flags go to the start of the pattern, as in (?i). char(63) is the question mark.
    functions.registerBinaryTernaryPattern(
        "regexp_like",
        types.getBasicTypeForJavaType(Boolean.class),
        "regexp(?2,?1)",
        "regexp('('||char(63)||?3||')'||?2,?1)",
        STRING,
        STRING,
        STRING,
        types);
  }

  private void numbers() {
    common.mod_operator();
    common.radians();
    common.degrees();
    common.log();
    common.log10();
    common.sinh();
    common.cosh();
    common.tanh();
    common.bitandorxornot_operator();
    // SQLite has no operator for exclusive or.
    functions
        .patternDescriptorBuilder("bitxor", "((?1|?2)-(?1&?2))")
        .setExactArgumentCount(2)
        .register();
  }

  /** {@link DateFunctions} writes the SQL of these functions. */
  private void dates() {
    ExtractedTime.register(functions);
    define("format", String.class, "strftime(?2,?1)", FunctionParameterType.TEMPORAL, STRING);
    common.trunc_dateTrunc();
    functions
        .patternDescriptorBuilder("date_trunc", "date_trunc(?1,?2)")
        .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.useArgType(2))
        .setExactArgumentCount(2)
        .setArgumentListSignature("(STRING field, TEMPORAL datetime)")
        .register();
  }

  private void aggregates() {
    // Hibernate's emulation of every() and any() would count NULL as false.
    Map.of("every", "min", "any", "max")
        .forEach((name, sql) ->
            functions
                .namedAggregateDescriptorBuilder(name, sql)
                .setInvariantType(types.getBasicTypeForJavaType(Boolean.class))
                .setExactArgumentCount(1)
                .setParameterTypes(FunctionParameterType.BOOLEAN)
                .register());
    common.windowFunctions();
    common.listagg_stringAgg("text");
    common.inverseDistributionOrderedSetAggregates();
    common.hypotheticalOrderedSetAggregates();
    common.stddev();
    common.variance();
    common.stddevPopSamp();
    common.varPopSamp();
    common.covarPopSamp();
    common.corr();
    common.regrLinearRegressionAggregates();
  }

  private void define(
      String name, Class<?> result, String sql, FunctionParameterType... parameters) {
    functions
        .patternDescriptorBuilder(name, sql)
        .setInvariantType(types.getBasicTypeForJavaType(result))
        .setExactArgumentCount(parameters.length)
        .setParameterTypes(parameters)
        .register();
  }
}
