package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Finds the TFRecord files of a part of a data set by their names. */
final class RecordFiles {
  /**
   * What stands behind the name of the part: lists and archives may lie beside the images under
   * names that begin alike.
   */
  private static final String ENDINGS =
      "([-_]\\d+-of-\\d+(\\.tfrecords?)?|([-_.].*)?\\.tfrecords?)";

  private RecordFiles() {}

  /**
   * Names like {@code train-00000-of-01024} and {@code train.tfrecord}.
   *
   * @param begin a regular expression for what they begin with
   */
  static Pattern named(String begin) {
    return Pattern.compile(begin + ENDINGS + CompressedRecords.SUFFIX);
  }

  /**
   * The files of a folder, by name.
   *
   * @throws UserException if the folder cannot be read
   */
  static ImmutableList<Path> in(Path folder, Pattern name) {
    return UncheckedIo.read(folder, () -> MoreFiles.listFiles(folder)).stream()
        .filter(file -> name.matcher(file.getFileName().toString()).matches())
        .filter(Files::isRegularFile)
        .filter(file -> !CompressedRecords.hasPlainTwin(file))
        .sorted()
        .collect(ImmutableList.toImmutableList());
  }
}
