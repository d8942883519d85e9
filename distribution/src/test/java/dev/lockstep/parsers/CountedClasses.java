package dev.lockstep.parsers;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Loads the project's classes once more, so that they tell {@link Steps} what they do. */
final class CountedClasses extends ClassLoader {
  private static final String OURS = "dev.lockstep.";
  private static final String STEPS = Type.getInternalName(Steps.class);

  /** Name and descriptor of the methods that are called instead of the JDK's. */
  private static final Set<String> REPLACED = new HashSet<>();

  static {
    for (Method method : Steps.class.getMethods()) {
      REPLACED.add(method.getName() + Type.getMethodDescriptor(method));
    }
  }

  CountedClasses() {
    super(CountedClasses.class.getClassLoader());
  }

  /**
   * Calls a static method, whatever its visibility.
   *
   * @param name of a class, below {@code dev.lockstep}
   * @return null if the arguments were refused
   */
  Object call(String name, String method, Object... arguments) throws ReflectiveOperationException {
    return callOn(null, loadClass(OURS + name), method, arguments);
  }

  /** Calls a method of an object that {@link #make} has made. */
  Object callOn(Object target, String method, Object... arguments)
      throws ReflectiveOperationException {
    return callOn(target, target.getClass(), method, arguments);
  }

  private static Object callOn(Object target, Class<?> type, String method, Object... arguments)
      throws ReflectiveOperationException {
    Method found =
        Arrays.stream(type.getDeclaredMethods())
            .filter(each -> each.getName().equals(method) && fits(each, arguments))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(type + "." + method));
    found.setAccessible(true);
    try {
      return found.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      return null;
    }
  }

  /** Makes a record, whatever its visibility. */
  Object make(String name, Object... values) throws ReflectiveOperationException {
    Constructor<?> constructor = loadClass(OURS + name).getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }

  private static boolean fits(Method method, Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    boolean fits = types.length == arguments.length;
    for (int i = 0; fits && i < types.length; i++) {
      fits = MethodType.methodType(types[i]).wrap().returnType().isInstance(arguments[i]);
    }
    return fits;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      if (known != null) {
        return known;
      }
      return name.startsWith(OURS) && !name.startsWith(Steps.class.getName())
          ? findClass(name)
          : super.loadClass(name, resolve);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      ClassReader reader = new ClassReader(in);
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      reader.accept(new Counting(writer), 0);
      byte[] bytes = writer.toByteArray();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static final class Counting extends ClassVisitor {
    Counting(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      return new CountingMethod(super.visitMethod(access, name, descriptor, signature, exceptions));
    }
  }

  private static final class CountingMethod extends MethodVisitor {
    CountingMethod(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    private void tell(String method, String descriptor) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, STEPS, method, descriptor, false);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      tell("one", "()V");
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      tell("one", "()V");
      super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (!owner.startsWith("java/")) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        return;
      }
      String called =
          opcode == Opcodes.INVOKESTATIC
              ? descriptor
              : "(" + Type.getObjectType(owner).getDescriptor() + descriptor.substring(1);
      if (opcode != Opcodes.INVOKESPECIAL && REPLACED.contains(name + called)) {
        tell(name, called);
      } else {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        tellOfText(descriptor);
      }
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
      tellOfText(descriptor);
    }

    private void tellOfText(String descriptor) {
      if (descriptor.endsWith(")Ljava/lang/String;")) {
        super.visitInsn(Opcodes.DUP);
        tell("made", "(Ljava/lang/String;)V");
      }
    }
  }
}
