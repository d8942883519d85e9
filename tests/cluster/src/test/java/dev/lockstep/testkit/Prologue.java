package dev.lockstep.testkit;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.util.function.Consumer;

/** Code that a Java agent puts at the start of a method. */
public record Prologue(Consumer<CodeBuilder> code) implements CodeTransform {
  /**
   * Returns a class file in which the methods of this name begin with the prologue.
   *
   * @param parameters how the descriptors of those methods begin
   */
  public byte[] plant(byte[] classFile, String method, String parameters) {
    // Reads superclasses without loading them, since one may be the class that is being loaded.
    ClassHierarchyResolver classes =
        ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader());
    ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(classes));
    return files.transformClass(
        files.parse(classFile),
        ClassTransform.transformingMethodBodies(
            each ->
                each.methodName().equalsString(method)
                    && each.methodType().stringValue().startsWith(parameters),
            this));
  }

  @Override
  public void atStart(CodeBuilder builder) {
    code.accept(builder);
  }

  @Override
  public void accept(CodeBuilder builder, CodeElement element) {
    builder.with(element);
  }
}
