package dev.garrison.experiments.images;

import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.schema.ImageInputs;

/**
 * How a folder of images is read.
 *
 * @param share what is held out if the folder has no test part
 * @param augmented whether training images are cropped and mirrored at random
 * @param displayed whether the folder is read as a viewer displays it: with subfolders and all
 *     endings of JPEG files, turned by their EXIF tags, and with white behind transparent pixels
 * @param resize how images get their size without augmentation
 * @param groupsCopies whether equal images stay on one side of every split
 */
public record FolderOptions(
    TestShare share,
    boolean augmented,
    boolean displayed,
    ImageInputs.Resize resize,
    boolean groupsCopies) {
  /** Every argument's default. */
  public static final FolderOptions DEFAULTS = new FolderOptions(TestShare.DEFAULTS, true, true);

  /** Takes the middle of images, and splits them by their names. */
  public FolderOptions(TestShare share, boolean augmented, boolean displayed) {
    this(share, augmented, displayed, ImageInputs.Resize.CENTER_CROP, false);
  }
}
