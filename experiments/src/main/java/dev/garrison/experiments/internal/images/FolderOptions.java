package dev.garrison.experiments.internal.images;

import dev.garrison.experiments.internal.TestShare;

/**
 * How a folder of images is read.
 *
 * @param share what is held out if the folder has no test part
 * @param augmented whether training images are cropped and mirrored at random
 * @param displayed whether the folder is read as a viewer displays it: with subfolders and all
 *     endings of JPEG files, turned by their EXIF tags, and with white behind transparent pixels
 */
public record FolderOptions(TestShare share, boolean augmented, boolean displayed) {
  /** Every argument's default. */
  public static final FolderOptions DEFAULTS = new FolderOptions(TestShare.DEFAULTS, true, true);
}
