package dev.lockstep.hibernate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.hibernate.query.sqm.function.SqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.query.sqm.tree.expression.SqmExtractUnit;

/**
 * Preserves fractional seconds in {@code extract(time from value)}, which Hibernate would turn into
 * a cast to whole seconds. Implemented as a proxy because the function interface differs between
 * Hibernate 6 and 7.
 */
final class ExtractedTime implements InvocationHandler {
  private static final String EXTRACT = "extract";

  private final SqmFunctionDescriptor ofTime;
  private final SqmFunctionDescriptor ofOtherUnits;

  private ExtractedTime(SqmFunctionDescriptor ofTime, SqmFunctionDescriptor ofOtherUnits) {
    this.ofTime = ofTime;
    this.ofOtherUnits = ofOtherUnits;
  }

  /** Wraps the registered {@code extract} function. */
  static void register(SqmFunctionRegistry functions) {
    SqmFunctionDescriptor ofTime =
        functions
            .patternDescriptorBuilder(EXTRACT, DateSql.timeOfDay("?2"))
            .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.useArgType(1))
            .setExactArgumentCount(2)
            .setParameterTypes(FunctionParameterType.TEMPORAL_UNIT, FunctionParameterType.TEMPORAL)
            .descriptor();
    functions.register(
        EXTRACT,
        (SqmFunctionDescriptor)
            Proxy.newProxyInstance(
                SqmFunctionDescriptor.class.getClassLoader(),
                new Class<?>[] {SqmFunctionDescriptor.class},
                new ExtractedTime(ofTime, functions.findFunctionDescriptor(EXTRACT))));
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(asksForTime(arguments) ? ofTime : ofOtherUnits, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static boolean asksForTime(Object[] arguments) throws ReflectiveOperationException {
    return arguments != null
        && arguments[0] instanceof List<?> nodes
        && !nodes.isEmpty()
        && nodes.get(0) instanceof SqmExtractUnit<?> unit
        && ((Enum<?>) SqmExtractUnit.class.getMethod("getUnit").invoke(unit)).name().equals("TIME");
  }
}
