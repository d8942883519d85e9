package dev.lockstep.testkit;

import java.io.IOException;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that plants two faults which no guard knows. A node's process ends when SQLite calls
 * {@code lockstep_error} with a message that contains {@code fatal_to_run}, or compiles a text that
 * contains {@code fatal_to_compile}. Lockstep's own calls of that function stay harmless.
 */
public final class FatalSqlAgent implements ClassFileTransformer {
  private static final ClassDesc SELF = ClassDesc.of(FatalSqlAgent.class.getName());
  private static final String TEXT = "Ljava/lang/String;";

  private FatalSqlAgent() {}

  /** Returns the environment that gives a node this agent. */
  public static Map<String, String> environment(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", FatalSqlAgent.class.getName());
    Path jar = directory.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return Map.of("JAVA_TOOL_OPTIONS", "-javaagent:" + jar);
  }

  public static void premain(String arguments, Instrumentation instrumentation) {
    instrumentation.addTransformer(new FatalSqlAgent());
  }

  /** Runs at the start of {@code ErrorFunction.call}. */
  public static void call(String message) {
    haltIf(String.valueOf(message).contains("fatal_to_run"));
  }

  /** Runs at the start of {@code NativeDB.prepare}. */
  public static void prepare(String sql) {
    haltIf(sql.contains("fatal_to_compile"));
  }

  private static void haltIf(boolean fatal) {
    if (fatal) {
      Runtime.getRuntime().halt(1);
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    if ("dev/lockstep/sql/runtime/function/ErrorFunction".equals(name)) {
      return plant(
          bytes,
          "call",
          "()",
          code ->
              code.aload(0)
                  .iconst_0()
                  .invokevirtual(
                      ClassDesc.ofInternalName(name),
                      "value_text",
                      MethodTypeDesc.ofDescriptor("(I)" + TEXT)));
    }
    return "org/sqlite/core/NativeDB".equals(name)
        ? plant(bytes, "prepare", "(" + TEXT + ")", code -> code.aload(1))
        : null;
  }

  /**
   * Makes a method begin with a call of this class's method of the same name.
   *
   * @param argument writes the code that loads the text for that call
   */
  private static byte[] plant(
      byte[] bytes, String method, String parameters, Consumer<CodeBuilder> argument) {
    MethodTypeDesc takesText = MethodTypeDesc.ofDescriptor("(" + TEXT + ")V");
    return new Prologue(argument.andThen(code -> code.invokestatic(SELF, method, takesText)))
        .plant(bytes, method, parameters);
  }
}
