package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Images in TFRecord files, as examples with the features {@code image/encoded} and {@code
 * image/class/label}. Where records are and their labels are kept. Immutable.
 */
final class RecordImages implements EncodedImages {
  private static final String LABEL = "image/class/label";

  private final ImmutableList<Path> files;
  private final int[] file;
  private final long[] offsets;
  private final int[] labels;
  private final ImmutableList<String> classNames;

  private RecordImages(
      ImmutableList<Path> files,
      int[] file,
      long[] offsets,
      int[] labels,
      ImmutableList<String> classNames) {
    this.files = files;
    this.file = file;
    this.offsets = offsets;
    this.labels = labels;
    this.classNames = classNames;
  }

  /** The records of one file. */
  private record Shard(List<Long> offsets, List<Integer> labels) {}

  /**
   * Goes through all records, several files at a time.
   *
   * @param given files in the order in which their images are numbered; at least one
   * @param firstLabel that the files have for class 0
   * @param classNames by number; empty if they have none
   * @throws UserException if one is not sound, or there is no image
   */
  static RecordImages index(
      ImmutableList<Path> given, int firstLabel, ImmutableList<String> classNames) {
    Path cache = UserFolders.ofThisMachine().cache();
    ImmutableList<Path> files =
        AllFiles.map(given, path -> CompressedRecords.seekable(path, cache));
    List<Shard> shards = AllFiles.map(files, path -> shard(path, firstLabel));
    int size = shards.stream().mapToInt(shard -> shard.labels().size()).reduce(0, Math::addExact);
    if (size == 0) {
      throw new UserException(given.get(0) + ": no images in this file and those like it");
    }
    int[] file = new int[size];
    long[] offsets = new long[size];
    int[] labels = new int[size];
    int at = 0;
    for (int s = 0; s < shards.size(); s++) {
      int[] here = Ints.toArray(shards.get(s).labels());
      System.arraycopy(here, 0, labels, at, here.length);
      System.arraycopy(Longs.toArray(shards.get(s).offsets()), 0, offsets, at, here.length);
      Arrays.fill(file, at, at + here.length, s);
      at += here.length;
    }
    return new RecordImages(files, file, offsets, labels, classNames);
  }

  private static Shard shard(Path file, int firstLabel) {
    Shard shard = new Shard(new ArrayList<>(), new ArrayList<>());
    TfRecords.visit(
        file,
        (offset, length, data) -> {
          shard.offsets().add(offset);
          shard.labels().add(label(file, offset, length, data, firstLabel));
        });
    return shard;
  }

  static int label(Path file, long offset, long length, InputStream data, int firstLabel) {
    OptionalLong label;
    try {
      label = LabelReader.read(data, length, LABEL);
    } catch (IOException e) {
      throw new UserException(
          "%s: the record at byte %d is no tf.train.Example".formatted(file, offset), e);
    }
    if (label.isEmpty() || label.getAsLong() < firstLabel || label.getAsLong() > Short.MAX_VALUE) {
      throw new UserException(
          "%s: the record at byte %d needs the feature %s, an integer from %d on, got %s"
                  .formatted(
                      file,
                      offset,
                      LABEL,
                      firstLabel,
                      label.isEmpty() ? "none" : Long.toString(label.getAsLong()))
              + (label.equals(OptionalLong.of(0))
                  ? "; if the labels start at 0, give imagenet the argument first-label:0"
                  : ""));
    }
    return (int) label.getAsLong() - firstLabel;
  }

  @Override
  public int size() {
    return labels.length;
  }

  @Override
  public String file(int index) {
    return files.get(file[index]).toString();
  }

  @Override
  public long offset(int index) {
    return offsets[index];
  }

  @Override
  public int label(int index) {
    return labels[index];
  }

  /** None: all records were gone through when they were listed. */
  @Override
  public ImmutableList<String> problems() {
    return ImmutableList.of();
  }

  @Override
  public ImmutableList<String> classNames() {
    return classNames;
  }

  /** Of places of records and sizes of files: the same images may lie in files of other names. */
  @Override
  public HashCode contents() {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (long offset : offsets) {
      hasher.putLong(offset);
    }
    for (Path path : files) {
      hasher.putLong(path.toFile().length());
    }
    return hasher.hash();
  }
}
