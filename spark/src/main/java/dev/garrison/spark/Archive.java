package dev.garrison.spark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkFiles;

/** Garrison's distribution, which Spark unpacks on the driver and on every executor. */
final class Archive {
  private static final String NAME = "garrison";

  private Archive() {}

  /** Refuses an application that was submitted without it. */
  static void check(SparkConf conf) {
    String all =
        conf.get("spark.archives", "") + "," + conf.get("spark.yarn.dist.archives", "") + ",";
    if (!all.contains("#" + NAME + ",")) {
      throw new Refusal(
          "--archives: missing; run bin/deploy --export archive --to garrison.tar.gz, and give"
              + " spark-submit --archives garrison.tar.gz#garrison");
    }
  }

  /** Where it is on this machine. YARN puts it into the working folder. */
  static Path home() {
    return Stream.of(SparkFiles.get(NAME), NAME)
        .map(Path::of)
        .filter(place -> Files.exists(place.resolve("bin/launch")))
        .findFirst()
        .orElseThrow(
            () ->
                new Refusal(
                    "--archives: Spark has unpacked no Garrison here; on YARN, take --deploy-mode cluster"))
        .toAbsolutePath();
  }
}
