package dev.lockstep.testkit.soak;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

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
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    ClassVisitor planter =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] thrown) {
            MethodVisitor code = super.visitMethod(access, method, descriptor, signature, thrown);
            if (method.equals("saveSnapshot")) {
              returnIfDelayed(code);
            }
            return code;
          }
        };
    new ClassReader(bytes).accept(planter, 0);
    return writer.toByteArray();
  }

  private static void returnIfDelayed(MethodVisitor code) {
    Label undelayed = new Label();
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        Type.getInternalName(SnapshotDelayAgent.class),
        "delays",
        "()Z",
        false);
    code.visitJumpInsn(Opcodes.IFEQ, undelayed);
    code.visitInsn(Opcodes.ICONST_0);
    code.visitInsn(Opcodes.IRETURN);
    code.visitLabel(undelayed);
    code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
  }
}
