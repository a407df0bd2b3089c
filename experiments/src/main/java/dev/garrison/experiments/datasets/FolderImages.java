package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.images.ImageListing;
import dev.garrison.experiments.images.ImageTags;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Images as files, in a folder for each class. Only names and tags are kept. Any thread. */
final class FolderImages implements EncodedImages {
  private static final Logger LOG = LogManager.getLogger();

  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final int ALWAYS_LOOKED_AT = 1000;
  private static final int SAMPLED_FOR_TAGS = 100;

  private record Image(Path folder, String name, int label) {}

  private final ImmutableList<String> classes;
  private final List<Image> images;
  private final boolean displayed;

  /** Each image's group of {@link EqualImages}; empty if none are known to be equal. */
  private final int[] groups;

  /** Filled as images are used. Threads that race store equal immutable values. */
  private final ImageTags[] tags;

  private FolderImages(
      ImmutableList<String> classes, List<Image> images, boolean displayed, int[] groups) {
    this.classes = classes;
    this.images = images;
    this.displayed = displayed;
    this.groups = groups;
    tags = new ImageTags[displayed ? images.size() : 0];
  }

  /**
   * Lists the images of all folders in a folder, by their names.
   *
   * @param root has a folder per class
   * @param classes names of the folders that are classes, by number; more are no harm
   * @throws UserException if a folder is no class, has no image or cannot be read
   */
  static FolderImages list(Path root, ImmutableList<String> classes) {
    return list(root, classes, false);
  }

  /** Lists them as they are stored, or as {@code FolderOptions.displayed} says. */
  static FolderImages list(Path root, ImmutableList<String> classes, boolean displayed) {
    return list(root, classes, displayed, one -> images(one, displayed));
  }

  private static FolderImages list(
      Path root,
      ImmutableList<String> classes,
      boolean displayed,
      Function<Path, ImageListing> listing) {
    ImmutableMap<String, Integer> numbers =
        IntStream.range(0, classes.size())
            .boxed()
            .collect(ImmutableMap.toImmutableMap(classes::get, k -> k));
    ImmutableList<Path> folders =
        folders(root).stream().map(root::resolve).collect(ImmutableList.toImmutableList());
    List<ImageListing> listings = AllFiles.map(folders, listing::apply);
    warnOfSkipped(root, folders, listings, displayed);
    List<Image> all = new ArrayList<>();
    for (int k = 0; k < folders.size(); k++) {
      Integer label = numbers.get(folders.get(k).getFileName().toString());
      if (label == null) {
        throw new UserException(folders.get(k) + ": a class of which there are no training images");
      }
      for (String name : listings.get(k).images()) {
        all.add(new Image(folders.get(k), name, label));
      }
    }
    FolderImages images = new FolderImages(classes, all, displayed, new int[0]);
    if (!displayed) {
      images.warnOfTags();
    }
    DimImages.warning(images.sample().map(Path::of)).ifPresent(LOG::warn);
    return images;
  }

  /** Lists the images of all folders, and marks those of an unknown class, which get class 0. */
  static FolderImages listMarking(
      Path root, ImmutableList<String> classes, boolean displayed, BitSet unknown) {
    FolderImages all =
        list(
            root,
            ImmutableSet.<String>builder().addAll(classes).addAll(folders(root)).build().asList(),
            displayed,
            // Refusing an empty folder would reveal whether a rare class has its one image
            one -> ImageListing.of(one, displayed));
    if (all.size() == 0) {
      throw noImages(root);
    }
    List<Image> images = new ArrayList<>();
    for (Image image : all.images) {
      boolean known = image.label < classes.size();
      if (!known) {
        unknown.set(images.size());
      }
      images.add(known ? image : new Image(image.folder, image.name, 0));
    }
    return new FolderImages(classes, images, displayed, all.groups);
  }

  private Stream<String> sample() {
    return IntStream.iterate(0, i -> i < size(), i -> i + 1 + size() / SAMPLED_FOR_TAGS)
        .mapToObj(this::file);
  }

  private void warnOfTags() {
    sample()
        .filter(file -> !ImageTags.read(Path.of(file)).equals(ImageTags.PLAIN))
        .findFirst()
        .ifPresent(file ->
            LOG.warn(
                "{}: its EXIF rotation or transparency is ignored; a new run or schema of imagenet applies them",
                file));
  }

  /**
   * Some of these images.
   *
   * @param indices of those wanted, in their new order
   */
  FolderImages only(int[] indices) {
    return new FolderImages(
        classes,
        IntStream.of(indices).mapToObj(images::get).toList(),
        displayed,
        groups.length == 0 ? groups : IntStream.of(indices).map(i -> groups[i]).toArray());
  }

  /** Returns these images with a group for each. If no two share one, they are split as before. */
  FolderImages inGroups(int[] found) {
    return IntStream.of(found).distinct().count() == size()
        ? this
        : new FolderImages(classes, images, displayed, found);
  }

  @Override
  public OptionalLong splitKey(int index) {
    return groups.length == 0 ? OptionalLong.empty() : OptionalLong.of(groups[index]);
  }

  /**
   * Names of the folders in a folder, sorted; without hidden ones.
   *
   * @throws UserException if it cannot be read
   */
  static ImmutableList<String> folders(Path root) {
    return UncheckedIo.read(root, () -> MoreFiles.listFiles(root)).stream()
        .filter(file -> !ImageListing.isHidden(file) && Files.isDirectory(file))
        .map(file -> file.getFileName().toString())
        .sorted()
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Chooses test images by the hashes of their names, so that an added one moves few others. Equal
   * images follow the first of them.
   */
  HeldOut holdOut(TestShare share) {
    Seed seed = share.seed();
    int[] first = IntStream.range(0, size()).filter(i -> firstEqual(i) == i).toArray();
    HeldOut distinct =
        HeldOut.perClass(
            IntStream.of(first).map(this::label).toArray(),
            IntStream.of(first).mapToLong(i -> seed.derive(images.get(i).name).value()).toArray(),
            share.value());
    BitSet held = new BitSet();
    IntStream.of(distinct.held()).forEach(k -> held.set(first[k]));
    IntStream.range(0, size()).forEach(i -> held.set(i, held.get(firstEqual(i))));
    return HeldOut.exactly(size(), held);
  }

  /**
   * Returns the index of an image's first copy. Groups are indices only in a whole training folder.
   */
  private int firstEqual(int index) {
    return groups.length == 0 ? index : groups[index];
  }

  private static ImageListing images(Path folder, boolean displayed) {
    ImageListing listing = ImageListing.of(folder, displayed);
    if (listing.images().isEmpty()) {
      throw noImages(folder);
    }
    return listing;
  }

  private static UserException noImages(Path folder) {
    return new UserException(folder + ": no images (files ending in .JPEG, .JPG or .PNG)");
  }

  private static void warnOfSkipped(
      Path root, List<Path> folders, List<ImageListing> listings, boolean displayed) {
    List<String> skipped =
        IntStream.range(0, folders.size())
            .boxed()
            .flatMap(k ->
                listings.get(k).skipped().stream()
                    .map(name -> folders.get(k).getFileName() + "/" + name))
            .toList();
    if (!skipped.isEmpty()) {
      LOG.warn(
          "{}: skipped {} of {} {}, such as {}; convert other images to JPEG or PNG",
          root,
          skipped.size(),
          skipped.size() + listings.stream().mapToInt(listing -> listing.images().size()).sum(),
          displayed ? "files" : "files and subfolders",
          Escape.excerpt(skipped.get(0)));
    }
  }

  @Override
  public int size() {
    return images.size();
  }

  @Override
  public String file(int index) {
    return images.get(index).folder.resolve(images.get(index).name).toString();
  }

  @Override
  public boolean displayed() {
    return displayed;
  }

  @Override
  public ImageTags tags(int index) {
    ImageTags known = displayed ? tags[index] : ImageTags.PLAIN;
    if (known == null) {
      known = ImageTags.read(Path.of(file(index)));
      tags[index] = known;
    }
    return known;
  }

  @Override
  public long offset(int index) {
    return WHOLE_FILE;
  }

  @Override
  public int label(int index) {
    return images.get(index).label;
  }

  /** Looks at the first bytes of files, of as many as there is time for. */
  @Override
  public ImmutableList<String> problems() {
    long begin = System.nanoTime();
    return IntStream.range(0, size())
        .parallel()
        .filter(i -> i < ALWAYS_LOOKED_AT || System.nanoTime() - begin < LOOK.toNanos())
        .mapToObj(i -> ImageProblem.atFirstSight(file(i)))
        .flatMap(Optional::stream)
        .collect(ImmutableList.toImmutableList());
  }

  @Override
  public ImmutableList<String> classNames() {
    return classes;
  }

  /** Of folders, names and sizes: asks the file system about every file, some µs each. */
  @Override
  public HashCode contents() {
    long[] sizes =
        IntStream.range(0, size()).parallel().mapToLong(i -> new File(file(i)).length()).toArray();
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (int i = 0; i < sizes.length; i++) {
      hasher
          .putUnencodedChars(images.get(i).folder.getFileName().toString())
          .putChar('/')
          .putUnencodedChars(images.get(i).name)
          .putChar('/')
          .putLong(sizes[i]);
    }
    return hasher.hash();
  }
}
