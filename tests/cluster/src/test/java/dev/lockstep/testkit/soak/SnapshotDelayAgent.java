package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.Prologue;
import java.io.IOException;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that keeps a node from replacing a damaged snapshot while a file exists. Otherwise
 * the problem is gone sooner than a test can see it.
 */
public final class SnapshotDelayAgent implements ClassFileTransformer {
  private static volatile Path signal;

  private SnapshotDelayAgent() {}

  /** Returns the option of Java that gives a node this agent. */
  static String option(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", SnapshotDelayAgent.class.getName());
    Path jar = directory.resolve("snapshot-agent.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return "-javaagent:" + jar + "=" + signalOf(directory, "{node}");
  }

  /** Returns the file that delays a node's snapshots. */
  static Path signalOf(Path directory, String node) {
    return directory.resolve(node + ".delay-snapshots");
  }

  public static void premain(String arguments, Instrumentation instrumentation) {
    signal = Path.of(arguments);
    instrumentation.addTransformer(new SnapshotDelayAgent());
  }

  /** Runs at the start of {@code ApplyThread.saveSnapshot}, which declines if this is true. */
  public static boolean delays() {
    return Files.exists(signal);
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    if (!"dev/lockstep/server/log/jraft/internals/ApplyThread".equals(name)) {
      return null;
    }
    return new Prologue(SnapshotDelayAgent::returnIfDelayed).plant(bytes, "saveSnapshot", "(");
  }

  private static void returnIfDelayed(CodeBuilder code) {
    ClassDesc self = ClassDesc.of(SnapshotDelayAgent.class.getName());
    code.invokestatic(self, "delays", MethodTypeDesc.ofDescriptor("()Z"))
        .ifThen(delayed -> delayed.iconst_0().ireturn());
  }
}
