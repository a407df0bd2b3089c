package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * House numbers cut into digits (SVHN), from the MATLAB files in which they are published. They are
 * looked for in the folder the user names; else in {@code $GARRISON_DATA_DIR/svhn} and in {@code
 * $GARRISON_DATA_DIR}; else in the user's cache folder, which is filled by download. Any thread.
 */
public final class SvhnFiles {
  /** The folder of the files, as in the source of their hashes. */
  static final URI PUBLISHER = URI.create("http://ufldl.stanford.edu/housenumbers/");

  // The hashes agree with tensorflow_datasets/url_checksums/svhn_cropped.txt of
  // github.com/tensorflow/datasets.
  private static final ImmutableMap<String, String> SHA256 =
      ImmutableMap.of(
          "train", "435e94d69a87fde4fd4d7f3dd208dfc32cb6ae8af2240d066de1df7508d083b8",
          "test", "cdce80dfb2a2c4c6160906d0bd7c68ec5a99d7ca4831afa54f09182025b6a75b",
          "extra", "a133a4beb38a00fcdda90c9489e0c04f900b660ce8a316a5e854838379a71eb3");

  private static final int DIGITS = 10;

  /** As published for DETOX. */
  private static final ImagePreparation STANDARD =
      ShiftedImages.normalized(
          Border.BLACK,
          new double[] {0.4914, 0.4822, 0.4465},
          new double[] {0.2023, 0.1994, 0.2010});

  private final ImmutableList<RemoteFile> parts;
  private final DataSearch search;

  /**
   * @param extra whether the 531,131 easier images are for training too; they take 1.6 GB
   */
  public SvhnFiles(boolean extra) {
    this(extra, UserFolders.ofThisMachine(), ImmutableList.of(PUBLISHER));
  }

  @VisibleForTesting
  SvhnFiles(boolean extra, UserFolders user, ImmutableList<URI> publishers) {
    this.parts =
        Stream.of("train", "test", "extra")
            .limit(extra ? 3 : 2)
            .map(part ->
                new RemoteFile(part + "_32x32.mat", publishers, Checksum.ofFile(SHA256.get(part))))
            .collect(ImmutableList.toImmutableList());
    this.search =
        new DataSearch(
            new WantedFiles(
                "svhn",
                names(parts),
                folder ->
                    Optional.of(folder).filter(place -> missingIn(place).size() < parts.size())),
            user);
  }

  /**
   * Finds, if need be downloads, and reads the files.
   *
   * @param dataDir the folder the user named
   * @throws dev.garrison.core.UserException if files are missing, cannot be had, or are not sound;
   *     the message names them
   */
  public Split load(Optional<Path> dataDir, ImageChoices choices) {
    Path folder = search.folder(dataDir);
    List<RemoteFile> missing = missingIn(folder);
    if (search.isCache(folder)) {
      search.download(missing);
    } else if (!missing.isEmpty()) {
      throw search.refusal(dataDir, folder, "has no " + names(missing));
    }
    ImmutableList<ImageBlock> blocks =
        AllFiles.map(parts, part -> SvhnFile.read(folder.resolve(part.name())));
    ImageBlock test = blocks.get(1);
    ImmutableList<ImageBlock> train =
        blocks.stream()
            .filter(block -> !block.equals(test))
            .collect(ImmutableList.toImmutableList());
    return choices
        .split(DIGITS, new ImageBlocks(train, ImmutableList.of(test)), STANDARD)
        .from(folder);
  }

  private List<RemoteFile> missingIn(Path folder) {
    return parts.stream().filter(part -> !Files.exists(folder.resolve(part.name()))).toList();
  }

  private static String names(List<RemoteFile> parts) {
    return String.join(", ", parts.stream().map(RemoteFile::name).toList());
  }
}
