package dev.garrison.experiments.tensors;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hasher;
import com.google.common.math.LongMath;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.tensors.StoredTensor.Block;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.AccessMode;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32;

/**
 * A safetensors file: 8 bytes with the length of a JSON header, the header, and the tensors' values
 * without gaps, all little-endian. Any thread.
 *
 * <p>Only the header is held in memory. The file stays open until this object is collected, so it
 * may be deleted or replaced meanwhile. A change in place is noticed by each block's checksum.
 */
final class Safetensors {
  static final String METADATA = "__metadata__";

  private static final int LONGEST_HEADER = 100_000_000;

  /** A tensor in bytes [from, to) after the header. */
  private record Entry(
      String name, ElementType type, ImmutableList<Integer> shape, long from, long to) {}

  private final Path path;
  // Unlike a channel, it stays open when a reading thread is interrupted
  private final RandomAccessFile file;
  private final byte[] header;
  private final ImmutableMap<String, UserJson> metadata;
  private final ImmutableList<StoredTensor> tensors;

  /**
   * Reads a file once.
   *
   * @param contents is given all its bytes
   * @throws UserException if it is something else, or damaged
   */
  static Safetensors open(Path path, Hasher contents) throws IOException {
    path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
    RandomAccessFile file = seekable(path);
    try {
      return new Safetensors(path, file, contents);
    } catch (IOException | UserException e) {
      file.close();
      throw e;
    }
  }

  /** A pipe, or a file in an archive, is copied to a temporary file without a name. */
  private static RandomAccessFile seekable(Path path) throws IOException {
    if (Files.isRegularFile(path) && path.getFileSystem().equals(FileSystems.getDefault())) {
      return new RandomAccessFile(path.toFile(), "r");
    }
    Path copy = Files.createTempFile("garrison-", ".safetensors");
    try (OutputStream out = Files.newOutputStream(copy)) {
      ModelFile.HERE.read(path).copyTo(out);
      return new RandomAccessFile(copy.toFile(), "r");
    } finally {
      Files.delete(copy);
    }
  }

  private Safetensors(Path path, RandomAccessFile file, Hasher contents) throws IOException {
    this.path = path;
    this.file = file;
    long rest = file.length() - Long.BYTES;
    long length = rest > 0 ? Long.reverseBytes(file.readLong()) : 0;
    if (length < 1 || length > Math.min(rest, LONGEST_HEADER) || file.read() != '{') {
      throw new UserException("not a whole safetensors file")
          .withRemedy("write one with garrison.torch.save(model, FILE)");
    }
    header = new byte[(int) length];
    read(Long.BYTES, header.length, ByteBuffer.wrap(header));
    contents.putLong(length).putBytes(header);
    UserJson json = UserJson.parse("header", new String(header, UTF_8));
    metadata = json.find(METADATA).map(UserJson::members).orElse(ImmutableMap.of());
    List<Entry> entries =
        json.members().entrySet().stream()
            .filter(member -> !member.getKey().equals(METADATA))
            .map(member -> entry(member.getKey(), member.getValue()))
            .sorted(Comparator.comparingLong(Entry::from).thenComparingLong(Entry::to))
            .toList();
    if (!fill(entries, rest - length)) {
      throw new UserException("its tensors do not fill it exactly")
          .withRemedy("copy or write it again");
    }
    ImmutableList.Builder<StoredTensor> all = ImmutableList.builder();
    ByteBuffer buffer = StoredTensor.buffer(Block.MOST_BYTES);
    for (Entry entry : entries) {
      all.add(scan(entry, buffer, contents));
    }
    tensors = all.build();
  }

  private static Entry entry(String name, UserJson json) {
    UserJson dtype = json.get("dtype");
    ElementType type =
        Enums.getIfPresent(ElementType.class, dtype.text())
            .toJavaUtil()
            .orElseThrow(() ->
                dtype
                    .expected("one of " + List.of(ElementType.values()))
                    .withRemedy("save it as float32"));
    ImmutableList<Integer> shape =
        json.get("shape").items().stream().map(UserJson::integer).collect(toImmutableList());
    if (shape.stream().anyMatch(size -> size < 0)) {
      throw json.get("shape").expected("no negative number");
    }
    List<Long> offsets =
        json.get("data_offsets").items().stream().map(Safetensors::offset).toList();
    long length =
        shape.stream().mapToLong(size -> size).reduce(type.bytes, LongMath::saturatedMultiply);
    if (offsets.size() != 2 || offsets.get(1) - offsets.get(0) != length) {
      throw json.get("data_offsets").expected("two offsets, " + length + " bytes apart");
    }
    return new Entry(name, type, shape, offsets.get(0), offsets.get(1));
  }

  private static long offset(UserJson json) {
    double value = json.real();
    if (value < 0 || value != Math.rint(value)) {
      throw json.expected("an integer, and no negative number");
    }
    return (long) value;
  }

  private static boolean fill(List<Entry> entries, long length) {
    long end = 0;
    for (Entry entry : entries) {
      if (entry.from() != end) {
        return false;
      }
      end = entry.to();
    }
    return end == length;
  }

  private StoredTensor scan(Entry entry, ByteBuffer buffer, Hasher contents) throws IOException {
    ImmutableList.Builder<Block> blocks = ImmutableList.builder();
    for (long from = entry.from(); from < entry.to(); from += Block.MOST_BYTES) {
      long position = from + Long.BYTES + header.length;
      int length = (int) Math.min(Block.MOST_BYTES, entry.to() - from);
      long checksum = checksum(read(position, length, buffer));
      contents.putBytes(buffer);
      blocks.add(into -> readAgain(position, length, checksum, into));
    }
    return new StoredTensor(entry.name(), entry.type(), entry.shape(), blocks.build());
  }

  private ByteBuffer readAgain(long position, int length, long checksum, ByteBuffer into) {
    try {
      if (position + length > file.length() || checksum(read(position, length, into)) != checksum) {
        throw new UserException(path + ": has changed since the run began")
            .withRemedy("restore it, and resume the run");
      }
      return into;
    } catch (IOException e) {
      throw new UserException("%s: cannot be read: %s".formatted(path, Reason.of(e)), e);
    }
  }

  private synchronized ByteBuffer read(long position, int length, ByteBuffer into)
      throws IOException {
    file.seek(position);
    file.readFully(into.array(), into.arrayOffset(), length);
    return into.clear().limit(length);
  }

  private static long checksum(ByteBuffer bytes) {
    CRC32 checksum = new CRC32();
    checksum.update(bytes.duplicate());
    return checksum.getValue();
  }

  /** In the order of their values. */
  ImmutableList<StoredTensor> tensors() {
    return tensors;
  }

  ImmutableMap<String, UserJson> metadata() {
    return metadata;
  }

  /** The JSON as it stands in the file. */
  byte[] header() {
    return header.clone();
  }
}
