package dev.garrison.core.bytecode;

import com.google.common.collect.Maps;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a class file refers to.
 *
 * @param classes the names of classes, with slashes
 * @param strings the string literals
 * @param texts all texts, including the names and descriptors of members
 */
public record ConstantPool(Set<String> classes, Set<String> strings, Set<String> texts) {
  /** Reads the start of a class file, as section 4.4 of the JVM specification defines it. */
  public static ConstantPool read(byte[] classFile) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    in.skipNBytes(8);
    int count = in.readUnsignedShort();
    Map<Integer, String> texts = new HashMap<>();
    Set<Integer> classes = new HashSet<>();
    Set<Integer> strings = new HashSet<>();
    for (int index = 1; index < count; index++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case 1 -> texts.put(index, in.readUTF());
        case 7 -> classes.add(in.readUnsignedShort());
        case 8 -> strings.add(in.readUnsignedShort());
        case 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
        case 5, 6 -> {
          // A long or a double takes two entries.
          in.skipNBytes(8);
          index++;
        }
        default -> throw new IOException("a class file has the unknown constant type " + tag);
      }
    }
    return new ConstantPool(
        Set.copyOf(Maps.filterKeys(texts, classes::contains).values()),
        Set.copyOf(Maps.filterKeys(texts, strings::contains).values()),
        Set.copyOf(texts.values()));
  }
}
