package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.UserException;
import dev.garrison.experiments.datasets.StreamedRecords.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Images in TFRecord files, as examples with the features {@code image/encoded} and {@code
 * image/class/label}. Where records are and their labels are kept. Immutable.
 */
record RecordImages(ImmutableList<Path> files, List<Place> places, ImmutableList<String> classNames)
    implements EncodedImages {
  private static final String LABEL = "image/class/label";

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
    List<Place> places =
        AllFiles.map(files, path -> places(path, firstLabel)).stream()
            .flatMap(List::stream)
            .toList();
    if (places.isEmpty()) {
      throw new UserException(given.get(0) + ": no images in this file and those like it");
    }
    return new RecordImages(files, places, classNames);
  }

  private static List<Place> places(Path file, int firstLabel) {
    List<Place> places = new ArrayList<>();
    StreamedRecords.scan(
        file, firstLabel, (offset, label) -> places.add(new Place(file, offset, label)));
    return places;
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
    return places.size();
  }

  @Override
  public String file(int index) {
    return places.get(index).file().toString();
  }

  @Override
  public long offset(int index) {
    return places.get(index).offset();
  }

  @Override
  public int label(int index) {
    return places.get(index).label();
  }

  /** None: all records were gone through when they were listed. */
  @Override
  public ImmutableList<String> problems() {
    return ImmutableList.of();
  }

  /** Of places of records and sizes of files: the same images may lie in files of other names. */
  @Override
  public HashCode contents() {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    places.forEach(place -> hasher.putLong(place.offset()));
    files.forEach(file -> hasher.putLong(file.toFile().length()));
    return hasher.hash();
  }
}
