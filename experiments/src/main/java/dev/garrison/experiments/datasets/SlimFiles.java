package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.images.FolderOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A data set as the scripts of TF-Slim write it: TFRecord files {@code NAME_train*} and {@code
 * NAME_test*} or {@code NAME_validation*}, also without {@code NAME_}, with labels from 0 on, and
 * the names of the classes in {@code labels.txt}. Images are read when they are wanted. Any thread.
 */
public final class SlimFiles {
  private static final String TRAIN = "train";
  private static final ImmutableList<String> TESTS = ImmutableList.of("test", "validation");
  private static final String NEEDS =
      "needs TFRecord files NAME_train*.tfrecord, and NAME_test*.tfrecord or"
          + " NAME_validation*.tfrecord";

  private SlimFiles() {}

  /** Whether a folder has training images in such files. */
  static boolean areIn(Path folder) {
    return Files.isDirectory(folder) && !RecordFiles.in(folder, named(TRAIN)).isEmpty();
  }

  /**
   * Finds the images and reads their labels.
   *
   * @param experiment its name, for messages
   * @param side height and width of examples
   * @param testSplit the part that is for tests; empty for {@code test}, or else {@code validation}
   * @param augmented whether training images are cropped and mirrored at random
   * @throws UserException if there are none, or a file is not sound; the message names it
   */
  public static Split load(
      String experiment, Path folder, int side, Optional<String> testSplit, boolean augmented) {
    String subject = experiment + ": data-dir " + folder;
    if (!areIn(folder)) {
      throw new UserException("%s: %s; %s".formatted(subject, NEEDS, FolderListing.of(folder)));
    }
    List<String> tests = testSplit.map(List::of).orElse(TESTS);
    String test =
        tests.stream()
            .filter(split -> !RecordFiles.in(folder, named(split)).isEmpty())
            .findFirst()
            .orElseThrow(() ->
                new UserException(
                    "%s: %s; has none of %s"
                        .formatted(subject, NEEDS, String.join(" or ", tests))));
    ImmutableList<Path> trainFiles = RecordFiles.in(folder, named(TRAIN));
    ImmutableList<Path> testFiles = RecordFiles.in(folder, named(test));
    checkOneSet(
        subject,
        Stream.concat(sets(trainFiles, named(TRAIN)), sets(testFiles, named(test))).distinct());
    ImmutableList<String> names = ClassNames.in(folder);
    RecordImages trainImages = RecordImages.index(trainFiles, 0, names);
    RecordImages testImages = RecordImages.index(testFiles, 0, names);
    int classes = 1 + Math.max(trainImages.largestLabel(), testImages.largestLabel());
    if (!names.isEmpty() && classes > names.size()) {
      throw new UserException(
          "%s: labels.txt names %d classes, but there are images of class %d; correct it, or remove it"
              .formatted(subject, names.size(), classes - 1));
    }
    if (Math.max(classes, names.size()) < 2) {
      throw new UserException(subject + ": all images are of class 0, at least 2 are needed");
    }
    return EncodedImageDataset.split(
        trainImages,
        testImages,
        Math.max(classes, names.size()),
        side,
        folder,
        new FolderOptions(TestShare.DEFAULTS, augmented, true));
  }

  /** The name of the set is the first group; it may be missing. */
  private static Pattern named(String split) {
    return RecordFiles.named("(?:(.+)_)?" + Pattern.quote(split));
  }

  private static Stream<String> sets(List<Path> files, Pattern name) {
    return files.stream()
        .map(file -> name.matcher(file.getFileName().toString()))
        .filter(Matcher::matches)
        .map(match -> Optional.ofNullable(match.group(1)).orElse("one without a name"));
  }

  private static void checkOneSet(String subject, Stream<String> sets) {
    List<String> names = sets.toList();
    if (names.size() > 1) {
      throw new UserException(
          "%s: has files of several data sets, %s; give each a folder of its own"
              .formatted(subject, String.join(" and ", names)));
    }
  }
}
