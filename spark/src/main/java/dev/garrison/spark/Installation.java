package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkFiles;
import org.apache.spark.TaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where Garrison's programs are on the driver and on the executors, and where their lines go.
 *
 * @param own the driver's folder; empty if the driver uses the archive too
 * @param archive under which name Spark unpacks them; empty if all tasks run in the driver
 * @param embedded whether the application is the user's, so that lines go to Spark's log
 */
record Installation(String own, String archive, boolean embedded) implements Serializable {
  private static final String NAME = "garrison";
  private static final Logger LOG = LoggerFactory.getLogger(NAME);

  /** An application gets the archive once, however many models it fits. */
  private static final Map<SparkContext, Installation> SENT = new WeakHashMap<>();

  /** The archive that came with {@code spark-submit}. */
  static final Installation SUBMITTED = new Installation("", NAME, false);

  /** Refuses an application that was submitted without it. */
  static void check(SparkConf conf) {
    if (!isSubmitted(conf)) {
      throw new Refusal(
          "--archives: missing; run bin/deploy --export archive --to garrison.tar.gz, and give"
              + " spark-submit --archives garrison.tar.gz#garrison");
    }
  }

  private static boolean isSubmitted(SparkConf conf) {
    String all =
        conf.get("spark.archives", "") + "," + conf.get("spark.yarn.dist.archives", "") + ",";
    return all.contains("#" + NAME + ",");
  }

  /** For the user's own application, whose executors get the programs that belong to this jar. */
  static synchronized Installation of(SparkContext spark) throws IOException {
    Installation known = SENT.get(spark);
    if (known == null) {
      known = send(spark);
      SENT.put(spark, known);
    }
    return known;
  }

  private static Installation send(SparkContext spark) throws IOException {
    Optional<Path> home = aroundJar();
    if (home.isEmpty()) {
      check(spark.getConf());
      return new Installation("", NAME, true);
    }
    Installation here = new Installation(home.get().toString(), "", true);
    if (spark.isLocal()) {
      return here;
    }
    // Spark serves the file to later executors, and deletes it when it stops
    Path file = Folders.create("archive-").resolve(NAME + "-" + UUID.randomUUID() + ".tar.gz");
    here.library().export(here.home(), LibraryLoader.jars(here), file);
    String name = NAME + "-programs";
    spark.addArchive(file.toUri() + "#" + name);
    return new Installation(here.own, name, true);
  }

  /** The jar is in the folder {@code spark} of an installation, or in a clone's spark/target. */
  private static Optional<Path> aroundJar() throws IOException {
    try {
      Path jar =
          Path.of(Installation.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Stream.of("../..", "../../..")
          .map(up -> jar.resolve(up).normalize())
          .filter(Installation::isOne)
          .findFirst();
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  private static boolean isOne(Path folder) {
    return Files.exists(folder.resolve("bin/launch"));
  }

  /** Where they are on this machine. YARN puts an archive into the working folder. */
  Path home() {
    if (!own.isEmpty() && (archive.isEmpty() || TaskContext.get() == null)) {
      return Path.of(own);
    }
    return Stream.of(SparkFiles.get(archive), archive)
        .map(Path::of)
        .filter(Installation::isOne)
        .findFirst()
        .orElseThrow(() ->
            new Refusal(
                "--archives: Spark has unpacked no Garrison here; on YARN, take --deploy-mode cluster"))
        .toAbsolutePath();
  }

  /** Returns the part of them that runs in this process. */
  Library library() {
    return LibraryLoader.of(this);
  }

  /** The command for a main class of the module deploy. */
  List<String> command(String main, String... words) {
    List<String> command =
        new ArrayList<>(
            List.of("bash", "-p", home().resolve("bin/launch").toString(), "deploy", main));
    command.addAll(List.of(words));
    return command;
  }

  /** Passes on a line of a program's output. */
  void forward(String line) {
    if (!embedded) {
      System.out.println(line);
    } else if (line.startsWith("warn: ") || line.startsWith("error: ")) {
      // The user has given neither a CSV file nor these paths
      LOG.warn(
          line.substring(line.indexOf(' ') + 1)
              .replaceFirst("^csv: .*?/shards-\\d+/(test|validation)\\.rows: ", "the $1 rows: ")
              .replaceFirst("^csv: (?=a partition: )", ""));
    } else {
      LOG.info(line);
    }
  }
}
