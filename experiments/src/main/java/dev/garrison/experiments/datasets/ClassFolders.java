package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.experiments.images.FolderOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Finds the training and test parts of a folder of images, and splits one that has no test part.
 */
final class ClassFolders {
  private static final Logger LOG = LogManager.getLogger();
  private static final ImmutableList<String> TRAIN = ImmutableList.of("train", "training");
  private static final ImmutableList<String> TEST =
      ImmutableList.of("val", "valid", "validation", "test", "testing");

  private final Path root;
  private final Path train;
  private final List<Path> tests;

  ClassFolders(Path root) {
    this.root = root;
    train = named(TRAIN).stream().filter(ClassFolders::hasClasses).findFirst().orElse(root);
    tests = named(TEST);
  }

  /** The subfolders with these names, in any letter case; the lower case goes first. */
  private List<Path> named(List<String> wanted) {
    List<String> present = FolderImages.folders(root).reverse();
    return wanted.stream()
        .flatMap(name -> present.stream().filter(name::equalsIgnoreCase))
        .map(root::resolve)
        .toList();
  }

  private static boolean hasClasses(Path part) {
    return !FolderImages.folders(part).isEmpty();
  }

  /** The names of the training classes, sorted. Parts are never taken for classes. */
  ImmutableList<String> classes() {
    // Beside "car" and "bus", "train" is a class
    boolean onlyParts =
        train.equals(root)
            && (tests.stream().anyMatch(ClassFolders::hasClasses)
                || (!named(TRAIN).isEmpty()
                    && (!tests.isEmpty() || FolderImages.folders(root).size() == 1)));
    return onlyParts ? ImmutableList.of() : FolderImages.folders(train);
  }

  Optional<Path> test() {
    return tests.stream().filter(ClassFolders::hasClasses).findFirst();
  }

  /** The class folders of both parts. */
  Stream<Path> all() {
    return Stream.concat(Stream.of(train), test().stream())
        .flatMap(part -> FolderImages.folders(part).stream().map(part::resolve));
  }

  /** Lists the images, whose classes are numbered as given. */
  Split read(ImmutableList<String> classes, int side, FolderOptions options) {
    Function<Path, FolderImages> listing =
        part -> FolderImages.list(part, classes, options.displayed());
    return read(classes, side, options, listing, listing);
  }

  /** The same with a way to list each part. */
  Split read(
      ImmutableList<String> classes,
      int side,
      FolderOptions options,
      Function<Path, FolderImages> ofTraining,
      Function<Path, FolderImages> ofTests) {
    Optional<Path> test = test();
    if (!train.equals(root)) {
      tests.stream()
          .filter(part -> !test.equals(Optional.of(part)))
          .forEach(part ->
              LOG.log(
                  test.isPresent() ? Level.INFO : Level.WARN,
                  "{} is not used, since {}",
                  part,
                  test.map(used -> used + " has the test images")
                      .orElse("it has no class folders")));
    }
    FolderImages listed = ofTraining.apply(train);
    EqualImages equal =
        new EqualImages(
            EncodedImageDataset.shapeOf(side, classes.size()), Framing.of(options.resize(), false));
    FolderImages images = options.groupsCopies() ? groupTraining(listed, equal) : listed;
    if (test.isPresent()) {
      options.share().refuseFor(root);
      FolderImages testImages = ofTests.apply(test.get());
      if (options.groupsCopies()) {
        testImages = groupTests(testImages, images, equal);
      }
      return EncodedImageDataset.split(images, testImages, classes.size(), side, root, options);
    }
    HeldOut division = images.holdOut(options.share());
    if (division.held().length == 0 && images.splitKey(0).isPresent()) {
      LOG.warn(
          "{}: each class has only copies of one image, so split:inputs is ignored, and the scores say nothing about new images; add different ones",
          train);
      images = listed;
      division = listed.holdOut(options.share());
    }
    int[] held = division.held();
    if (held.length == 0) {
      throw new UserException(
          train + ": has only one image of each class, so none is left for tests; add some");
    }
    LOG.info(
        "{} has no test part, so {} of {} images are held out for tests",
        root,
        held.length,
        images.size());
    return EncodedImageDataset.split(
        images.only(division.kept()), images.only(held), classes.size(), side, root, options);
  }

  private static FolderImages groupTraining(FolderImages images, EqualImages equal) {
    int[] groups = equal.groups(images);
    int[] copies = IntStream.range(0, groups.length).filter(i -> groups[i] != i).toArray();
    if (copies.length > 0) {
      LOG.info(
          "{} of {} images are copies, as {} is of {}",
          copies.length,
          groups.length,
          images.file(copies[0]),
          images.file(groups[copies[0]]));
    }
    return images.inGroups(groups);
  }

  /** Warns of training images in the user's own test part, which stays as it is. */
  private static FolderImages groupTests(
      FolderImages images, FolderImages training, EqualImages equal) {
    int[] groups = equal.groups(images);
    int[] leaked =
        IntStream.range(0, groups.length).filter(i -> groups[i] < training.size()).toArray();
    if (leaked.length > 0) {
      LOG.warn(
          "{} of {} test images are copies of training images, as {} is of {}, so the scores may be too good; remove them from one part",
          leaked.length,
          groups.length,
          images.file(leaked[0]),
          training.file(groups[leaked[0]]));
    }
    return images.inGroups(groups);
  }
}
