package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * ImageNet's images, or any others that lie as they do, in the folder the user names or in {@code
 * $GARRISON_DATA_DIR/imagenet}. Either as files, {@code train/CLASS/NAME.JPEG} and {@code
 * val/CLASS/NAME.JPEG}, classes numbered in the order of their names; or as TFRecord files {@code
 * train-00000-of-01024} or {@code train….tfrecord} and {@code validation…}, in the folder or in its
 * folders {@code train} and {@code validation}, labels from 1 on. Class folders go first. Files are
 * looked for here and their images counted; images are read when they are wanted. Any thread.
 */
public final class ImagenetFiles {
  private static final String DATA_DIR_VARIABLE = "GARRISON_DATA_DIR";

  private static final Pattern TRAIN = RecordFiles.named("train");
  private static final Pattern TEST = RecordFiles.named("val(idation)?");
  private static final String LAYOUTS =
      "needs train/CLASS/*.JPEG and val/CLASS/*.JPEG, or TFRecord files train-00000-of-01024 or"
          + " train*.tfrecord and validation likewise";
  private static final int LEAST_CLASSES = 2;

  /** In records 0 is the background, of which there are no images. */
  private static final int FIRST_LABEL = 1;

  private final Optional<Path> common;

  /** Places of this machine's user. */
  public ImagenetFiles() {
    this(System.getenv());
  }

  @VisibleForTesting
  ImagenetFiles(Map<String, String> environment) {
    String variable = environment.getOrDefault(DATA_DIR_VARIABLE, "");
    common =
        variable.isEmpty()
            ? Optional.empty()
            : Optional.of(UserPath.parse(variable).resolve("imagenet"));
  }

  /**
   * Where the images are looked for.
   *
   * @param dataDir the folder the user named
   * @return empty if there is no such place
   */
  public Optional<Path> place(Optional<Path> dataDir) {
    return dataDir.or(() -> common);
  }

  /** Images of both kinds, and how many classes they are of. */
  private record Found(EncodedImages train, EncodedImages test, int classes) {}

  /**
   * Finds the images.
   *
   * @param dataDir the folder the user named
   * @param side height and width of examples
   * @throws UserException if there are none, or a file is not sound; the message names it
   */
  public Split load(Optional<Path> dataDir, int side) {
    Path folder =
        place(dataDir)
            .orElseThrow(
                () ->
                    new UserException("imagenet: no folder of images")
                        .withRemedy(
                            "name it with data-dir:PATH, or set $"
                                + DATA_DIR_VARIABLE
                                + " to the folder that has it as imagenet"));
    String subject =
        (dataDir.isPresent() ? "data-dir " : "$" + DATA_DIR_VARIABLE + "/imagenet ") + folder;
    if (!Files.isDirectory(folder)) {
      throw new UserException(
          "imagenet: %s: %s; %s".formatted(subject, LAYOUTS, FolderListing.of(folder)));
    }
    Found found = find(subject, folder);
    return EncodedImageDataset.split(found.train(), found.test(), found.classes(), side, folder);
  }

  /**
   * Finds images in class folders, which may be only some of the classes.
   *
   * @param classes names by number
   * @throws UserException if a folder is none of them
   */
  public static Split ofClasses(Path folder, ImmutableList<String> classes, int side) {
    return EncodedImageDataset.split(
        among(folder.resolve("train"), classes),
        among(folder.resolve("val"), classes),
        classes.size(),
        side,
        folder);
  }

  private static FolderImages among(Path root, ImmutableList<String> classes) {
    if (!Files.isDirectory(root) || FolderImages.folders(root).isEmpty()) {
      throw new UserException(
          root + ": has no class folders; put the images in train/CLASS and val/CLASS");
    }
    for (String name : FolderImages.folders(root)) {
      if (!classes.contains(name)) {
        throw new UserException(
            root.resolve(name) + ": is not a class of the schema; rename or remove the folder");
      }
    }
    return FolderImages.list(root, classes);
  }

  private static Found find(String subject, Path folder) {
    Path inner = folder.resolve("train");
    ImmutableList<String> names =
        Files.isDirectory(inner) ? FolderImages.folders(inner) : ImmutableList.of();
    if (names.size() < LEAST_CLASSES) {
      ImmutableList<Path> train = records(folder, "train", TRAIN);
      if (!train.isEmpty()) {
        return inRecords(subject, folder, train);
      }
    }
    if (!Files.isDirectory(inner)) {
      throw new UserException(
          "imagenet: %s: %s; %s".formatted(subject, LAYOUTS, FolderListing.of(folder)));
    }
    return inFolders(subject, folder, names);
  }

  private static Found inFolders(String subject, Path folder, ImmutableList<String> names) {
    if (names.size() < LEAST_CLASSES) {
      throw new UserException(
          "imagenet: %s: %s; in train are %d class folders, at least %d are needed"
              .formatted(subject, LAYOUTS, names.size(), LEAST_CLASSES));
    }
    Path test = folder.resolve("val");
    if (!Files.isDirectory(test) || FolderImages.folders(test).isEmpty()) {
      throw new UserException(
          "imagenet: %s: %s; has no class folders in val".formatted(subject, LAYOUTS));
    }
    return new Found(
        FolderImages.list(folder.resolve("train"), names),
        FolderImages.list(test, names),
        names.size());
  }

  private static Found inRecords(String subject, Path folder, ImmutableList<Path> trainFiles) {
    ImmutableList<Path> testFiles =
        Stream.of("validation", "val")
            .map(name -> records(folder, name, TEST))
            .filter(files -> !files.isEmpty())
            .findFirst()
            .orElseThrow(
                () ->
                    new UserException(
                        "imagenet: %s: %s; has no validation-*".formatted(subject, LAYOUTS)));
    RecordImages train = RecordImages.index(trainFiles, FIRST_LABEL, ImmutableList.of());
    RecordImages test = RecordImages.index(testFiles, FIRST_LABEL, ImmutableList.of());
    int classes = 1 + Math.max(train.largestLabel(), test.largestLabel());
    if (classes < LEAST_CLASSES) {
      throw new UserException("imagenet: " + subject + ": all images are of class 1");
    }
    return new Found(train, test, classes);
  }

  /** TFRecord files by name, in the folder or else in one within it. */
  private static ImmutableList<Path> records(Path folder, String within, Pattern name) {
    ImmutableList<Path> here = RecordFiles.in(folder, name);
    Path inner = folder.resolve(within);
    return here.isEmpty() && Files.isDirectory(inner) ? RecordFiles.in(inner, name) : here;
  }
}
