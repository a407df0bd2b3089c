package dev.garrison.experiments.datasets;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/**
 * Finds one integer among the features of a {@code tf.train.Example}, and skips the others: most of
 * an example is its image, which is not even read from disk.
 *
 * <p>An example is one field, its features; these are entries, each with a key and a feature; a
 * feature is a list of byte strings, floats or integers.
 */
final class LabelReader {
  private static final int FEATURES = message(1);
  private static final int ENTRY = message(1);
  private static final int KEY = message(1);
  private static final int FEATURE = message(2);
  private static final int INTEGERS = message(3);
  private static final int PACKED_VALUES = message(1);
  private static final int VALUE = 1 << 3 | WireFormat.WIRETYPE_VARINT;

  /** Enough for keys; what is skipped beyond it is not read. */
  private static final int BUFFER = 512;

  private final String key;
  private final CodedInputStream in;
  private boolean atKey;

  private LabelReader(String key, CodedInputStream in) {
    this.key = key;
    this.in = in;
  }

  private static int message(int field) {
    return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /**
   * Reads the first value of a feature.
   *
   * @param data an encoded example; may be read beyond its end
   * @param length of the example
   * @param key name of the feature
   * @return empty if there is no such feature with integers
   * @throws IOException if it is no example, or cannot be read
   */
  static OptionalLong read(InputStream data, long length, String key) throws IOException {
    if (length > Integer.MAX_VALUE) {
      throw new IOException("an example has less than 2 GB, got " + length + " bytes");
    }
    CodedInputStream in = CodedInputStream.newInstance(data, BUFFER);
    in.pushLimit((int) length);
    LabelReader reader = new LabelReader(key, in);
    return reader.fields(example ->
        reader.part(example, FEATURES, features -> reader.part(features, ENTRY, reader::ofEntry)));
  }

  /** Reads a field, or returns empty and leaves the rest to be read. */
  private interface Field {
    OptionalLong read(int tag) throws IOException;
  }

  /** Reads fields up to the end of a message, or until something is found. */
  private OptionalLong fields(Field field) throws IOException {
    OptionalLong found = OptionalLong.empty();
    while (found.isEmpty()) {
      int tag = in.readTag();
      if (tag == 0) {
        break;
      }
      found = field.read(tag);
    }
    return found;
  }

  /** Looks into a field if it is the wanted one, else skips it. */
  private OptionalLong part(int tag, int wanted, Field field) throws IOException {
    if (tag != wanted) {
      return skip(tag);
    }
    int outer = in.pushLimit(in.readRawVarint32());
    OptionalLong found = fields(field);
    in.popLimit(outer);
    return found;
  }

  private OptionalLong skip(int tag) throws IOException {
    if (!in.skipField(tag)) {
      throw new IOException("a group ends that did not begin");
    }
    return OptionalLong.empty();
  }

  private OptionalLong ofEntry(int tag) throws IOException {
    if (tag == KEY) {
      atKey = in.readString().equals(key);
      return OptionalLong.empty();
    }
    return atKey
        ? part(tag, FEATURE, feature -> part(feature, INTEGERS, this::ofIntegers))
        : skip(tag);
  }

  /** The first of a list, which is packed into one field or has a field for each. */
  private OptionalLong ofIntegers(int tag) throws IOException {
    boolean some = tag == VALUE || tag == PACKED_VALUES && in.readRawVarint32() > 0;
    if (some) {
      return OptionalLong.of(in.readInt64());
    }
    return tag == PACKED_VALUES ? OptionalLong.empty() : skip(tag);
  }
}
