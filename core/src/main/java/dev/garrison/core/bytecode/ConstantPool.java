package dev.garrison.core.bytecode;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.HashSet;
import java.util.Set;

/**
 * What a class file refers to.
 *
 * @param classes the names of classes, with slashes
 * @param strings the string literals
 * @param texts all texts, including the names and descriptors of members
 */
public record ConstantPool(Set<String> classes, Set<String> strings, Set<String> texts) {
  /** Reads a class file. */
  public static ConstantPool read(byte[] classFile) throws IOException {
    ConstantPool pool = new ConstantPool(new HashSet<>(), new HashSet<>(), new HashSet<>());
    try {
      for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
        switch (entry) {
          case ClassEntry type -> pool.classes.add(type.asInternalName());
          case StringEntry literal -> pool.strings.add(literal.stringValue());
          case Utf8Entry text -> pool.texts.add(text.stringValue());
          default -> {}
        }
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    return pool;
  }
}
