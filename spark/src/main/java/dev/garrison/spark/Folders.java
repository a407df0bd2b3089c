package dev.garrison.spark;

import java.util.regex.Pattern;

/** Keeps runs out of the working folders of Spark's processes, which Spark deletes. */
final class Folders {
  private static final Pattern LASTING = Pattern.compile("--checkpoint-dir(=|\\s+)[/-]");

  private Folders() {}

  /** Refuses the options of a run unless they name an absolute folder, or none. */
  static void checkLasting(String options) {
    if (!LASTING.matcher(options).find()) {
      throw new Refusal(
          "--checkpoint-dir: Spark would delete this run's files; name an absolute folder that the machines share, or - for none: "
              + options);
    }
  }
}
