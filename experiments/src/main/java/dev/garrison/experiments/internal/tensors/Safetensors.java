package dev.garrison.experiments.internal.tensors;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.math.LongMath;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.UserJson;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A safetensors file: 8 bytes with the length of a JSON header, the header, and the tensors' values
 * without gaps, all little-endian. Immutable.
 */
final class Safetensors {
  private static final String METADATA = "__metadata__";

  /** A tensor in bytes [from, to) after the header. */
  record Tensor(String name, ElementType type, ImmutableList<Integer> shape, int from, int to) {
    int size() {
      return (to - from) / type.bytes;
    }
  }

  private final byte[] bytes;
  private final int start;
  private final UserJson header;
  private final ImmutableList<Tensor> tensors;

  /**
   * Takes over the array.
   *
   * @throws UserException if it is something else, or damaged
   */
  Safetensors(byte[] bytes) {
    this.bytes = bytes;
    long length =
        bytes.length > Long.BYTES && bytes[Long.BYTES] == '{' ? at(bytes, 0).getLong() : 0;
    if (length < 1 || length > bytes.length - Long.BYTES) {
      throw new UserException("not a whole safetensors file")
          .withRemedy("write one with garrison.torch.save(model, FILE)");
    }
    start = Long.BYTES + (int) length;
    header = UserJson.parse("header", new String(bytes, Long.BYTES, (int) length, UTF_8));
    tensors =
        header.members().entrySet().stream()
            .filter(member -> !member.getKey().equals(METADATA))
            .sorted(Map.Entry.comparingByKey())
            .map(member -> tensor(member.getKey(), member.getValue()))
            .collect(toImmutableList());
    if (!isFilled()) {
      throw new UserException("its tensors do not fill it exactly")
          .withRemedy("copy or write it again");
    }
  }

  private static Tensor tensor(String name, UserJson json) {
    UserJson dtype = json.get("dtype");
    ElementType type =
        Enums.getIfPresent(ElementType.class, dtype.text())
            .toJavaUtil()
            .orElseThrow(
                () ->
                    dtype
                        .expected("one of " + List.of(ElementType.values()))
                        .withRemedy("save it as float32"));
    ImmutableList<Integer> shape = sizes(json.get("shape"));
    ImmutableList<Integer> offsets = sizes(json.get("data_offsets"));
    long length =
        shape.stream().mapToLong(size -> size).reduce(type.bytes, LongMath::saturatedMultiply);
    if (offsets.size() != 2 || offsets.get(1) - offsets.get(0) != length) {
      throw json.get("data_offsets").expected("two offsets, " + length + " bytes apart");
    }
    return new Tensor(name, type, shape, offsets.get(0), offsets.get(1));
  }

  private static ImmutableList<Integer> sizes(UserJson list) {
    ImmutableList<Integer> sizes =
        list.items().stream().map(UserJson::integer).collect(toImmutableList());
    if (sizes.stream().anyMatch(size -> size < 0)) {
      throw list.expected("no negative number");
    }
    return sizes;
  }

  private boolean isFilled() {
    int end = 0;
    for (Tensor tensor :
        ImmutableList.sortedCopyOf(
            Comparator.comparingInt(Tensor::from).thenComparingInt(Tensor::to), tensors)) {
      if (tensor.from() != end) {
        return false;
      }
      end = tensor.to();
    }
    return end == bytes.length - start;
  }

  private static ByteBuffer at(byte[] bytes, int position) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(position);
  }

  /** Sorted by name. */
  ImmutableList<Tensor> tensors() {
    return tensors;
  }

  Optional<String> metadata(String key) {
    return header.find(METADATA).flatMap(all -> all.find(key)).map(UserJson::text);
  }

  /** A buffer at a tensor's first value. */
  ByteBuffer values(Tensor tensor) {
    return at(bytes, start + tensor.from());
  }

  /** The same file with other values, which are in the order of these tensors. */
  byte[] with(Iterable<Tensor> order, float[] values) {
    byte[] copy = bytes.clone();
    int next = 0;
    for (Tensor tensor : order) {
      ByteBuffer to = at(copy, start + tensor.from());
      for (int i = 0; i < tensor.size(); i++) {
        tensor.type().put(to, values[next++]);
      }
    }
    return copy;
  }
}
