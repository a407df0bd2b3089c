package dev.garrison.data.folders;

import java.util.regex.Pattern;

/** Recognizes images by their file names, which tells a folder of images from one of tables. */
public final class ImageNames {
  /** Finds the ending of a JPEG or PNG file. */
  public static final Pattern ENDING = Pattern.compile("(?i)\\.(jpe?g|jpe|jfif|png)$");

  private ImageNames() {}

  /** Returns whether a file is named like a JPEG or PNG image. */
  public static boolean matches(String name) {
    return ENDING.matcher(name).find();
  }
}
