package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * House numbers cut into digits (SVHN), from the MATLAB files in which they are published. They are
 * looked for in the folder the user names; else in {@code $GARRISON_DATA_DIR/svhn} and in {@code
 * $GARRISON_DATA_DIR}; else in the user's cache folder, which is filled by download. Any thread.
 */
public final class SvhnFiles {
  /** The folder of the files, as in the source that {@link SvhnPart} names. */
  static final URI PUBLISHER = URI.create("http://ufldl.stanford.edu/housenumbers/");

  private static final int DIGITS = 10;

  /** As published for DETOX. */
  private static final ImagePreparation STANDARD =
      ShiftedImages.normalized(
          Border.BLACK,
          new double[] {0.4914, 0.4822, 0.4465},
          new double[] {0.2023, 0.1994, 0.2010});

  private final ImmutableList<SvhnPart> parts;
  private final DataSearch search;
  private final ImmutableList<URI> publishers;

  /**
   * @param extra whether the 531,131 easier images are for training too; they take 1.6 GB
   */
  public SvhnFiles(boolean extra) {
    this(extra, UserFolders.ofThisMachine(), ImmutableList.of(PUBLISHER));
  }

  @VisibleForTesting
  SvhnFiles(boolean extra, UserFolders user, ImmutableList<URI> publishers) {
    this.parts =
        extra
            ? ImmutableList.of(SvhnPart.TRAIN, SvhnPart.TEST, SvhnPart.EXTRA)
            : ImmutableList.of(SvhnPart.TRAIN, SvhnPart.TEST);
    this.search =
        new DataSearch(
            new WantedFiles(
                "svhn",
                names(parts),
                ImmutableList.of("svhn", ""),
                ImmutableList.of(),
                folder ->
                    Optional.of(folder).filter(place -> missingIn(place).size() < parts.size())),
            user);
    this.publishers = publishers;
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
    List<SvhnPart> missing = missingIn(folder);
    if (search.isCache(folder)) {
      new CacheFiller(search).fill(missing.stream().map(this::published).toList());
    } else if (!missing.isEmpty()) {
      throw search.refusal(dataDir, folder, "has no " + names(missing));
    }
    ImmutableList<ImageBlock> blocks =
        AllFiles.map(parts, part -> SvhnFile.read(folder.resolve(part.fileName())));
    ImageBlock test = blocks.get(parts.indexOf(SvhnPart.TEST));
    ImmutableList<ImageBlock> train =
        blocks.stream()
            .filter(block -> !block.equals(test))
            .collect(ImmutableList.toImmutableList());
    return choices
        .split(DIGITS, new ImageBlocks(train, ImmutableList.of(test)), STANDARD)
        .from(folder);
  }

  private List<SvhnPart> missingIn(Path folder) {
    return parts.stream().filter(part -> !part.isIn(folder)).toList();
  }

  private RemoteFile published(SvhnPart part) {
    return new RemoteFile(part.fileName(), publishers, part.checksum());
  }

  private static String names(List<SvhnPart> parts) {
    return String.join(", ", parts.stream().map(SvhnPart::fileName).toList());
  }

  /** The files of SVHN's 32×32 images. */
  private enum SvhnPart {
    // The hashes agree with tensorflow_datasets/url_checksums/svhn_cropped.txt of
    // github.com/tensorflow/datasets.

    /** 73,257 images. */
    TRAIN("train", "435e94d69a87fde4fd4d7f3dd208dfc32cb6ae8af2240d066de1df7508d083b8"),

    /** 26,032 images. */
    TEST("test", "cdce80dfb2a2c4c6160906d0bd7c68ec5a99d7ca4831afa54f09182025b6a75b"),

    /** 531,131 easier images for training. */
    EXTRA("extra", "a133a4beb38a00fcdda90c9489e0c04f900b660ce8a316a5e854838379a71eb3");

    private final String fileName;
    private final String sha256;

    SvhnPart(String name, String sha256) {
      this.fileName = name + "_32x32.mat";
      this.sha256 = sha256;
    }

    /** Its name, as published. */
    String fileName() {
      return fileName;
    }

    /** Of the published file. */
    Checksum checksum() {
      return Checksum.ofFile(sha256);
    }

    /** Whether a folder has it. */
    boolean isIn(Path folder) {
      return Files.exists(folder.resolve(fileName));
    }
  }
}
