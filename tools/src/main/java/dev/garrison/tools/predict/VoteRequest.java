package dev.garrison.tools.predict;

import com.google.common.base.Splitter;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.results.votes.VoteSize;
import dev.garrison.runner.stored.CertificateCondition;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@code garrison predict} is asked for when models vote.
 *
 * @param folders the models, or one ensemble
 * @param classes in the order that decides ties; empty to take them from the models
 * @param uncertified whether answers without a certificate are written too
 * @param allowShared whether models vote although their files show shared training
 * @param megabytes of memory for each model
 */
record VoteRequest(
    List<Path> folders,
    Optional<EnsembleFile> ensemble,
    int f,
    List<String> classes,
    boolean uncertified,
    boolean allowShared,
    String tableFormat,
    List<String> keep,
    boolean trusted,
    Optional<Duration> timeout,
    int megabytes) {
  private static final String F = "f";
  private static final String CLASSES = "classes";
  private static final String UNCERTIFIED = "uncertified";
  private static final String ALLOW_SHARED = "allow-shared";
  private static final String TIMEOUT = "model-timeout";
  private static final String MEMORY = "model-memory";
  private static final int USUAL_MEGABYTES = 2048;
  private static final int LEAST_MEGABYTES = 1024;
  private static final long BYTES_PER_SECOND = 200_000;

  static void declare(OptionSet all) {
    all.one(
        F,
        "F",
        "let the models vote, of which up to F may be hostile; default for an ensemble: its own");
    all.flag(UNCERTIFIED, "in a vote: also write the answers that have no certificate");
    all.flag(
        ALLOW_SHARED,
        "in a vote: only warn of models that share weights or data, so that a liar cannot stop the vote with a copy");
    all.many(
        CLASSES,
        "NAME",
        "in a vote: the classes, of which the first wins a tie; default: those of more than F models, sorted");
    all.one(
        TIMEOUT,
        "TIME",
        "in a vote: time for each model (seconds, or like 15m); default: a minute, and 5 s per MB of input");
    all.one(MEMORY, "MB", "in a vote: memory for each model; default " + USUAL_MEGABYTES);
  }

  /** Empty if a single model is to predict. */
  static Optional<VoteRequest> of(Arguments given) {
    List<Path> folders = given.operands().stream().map(UserPath::parse).toList();
    Optional<EnsembleFile> ensemble =
        Optional.of(folders.get(0))
            .filter(dir -> folders.size() == 1 && EnsembleFile.isIn(dir))
            .map(EnsembleFile::read);
    if (ensemble.isEmpty() && folders.size() == 1 && !given.has(F)) {
      refuse(
          given,
          "goes with a vote; name several models and give --f, or leave it out",
          UNCERTIFIED,
          ALLOW_SHARED,
          CLASSES,
          TIMEOUT,
          MEMORY);
      return Optional.empty();
    } else if (ensemble.isEmpty()) {
      given.required(F, "say how many of these models may be hostile, or name only one");
      refuse(given, "would let a hostile model change the others' files; leave it out", "trusted");
      refuseRepeats(folders);
    } else if (isRun(folders.get(0))) {
      refuse(
          given,
          "the models of a run vote in this process; name its export, or leave it out",
          TIMEOUT,
          MEMORY);
    }
    if (ensemble.isPresent()) {
      refuse(given, "an ensemble's models are not compared; leave it out", ALLOW_SHARED);
    }
    VoteRequest request =
        new VoteRequest(
            folders,
            ensemble,
            given.integer(F, ensemble.map(EnsembleFile::f).orElse(0), 0),
            classes(given),
            given.has(UNCERTIFIED),
            given.has(ALLOW_SHARED),
            given.text("table").orElse(""),
            given.all("keep"),
            given.has("trusted"),
            given.text(TIMEOUT).map(text -> Parsers.duration(given, TIMEOUT)),
            given.integer(MEMORY, USUAL_MEGABYTES, LEAST_MEGABYTES));
    VoteSize.require(request.models(), request.f);
    return Optional.of(request);
  }

  static boolean isRun(Path dir) {
    return Files.exists(dir.resolve(SavedRun.FILE));
  }

  private static void refuse(Arguments given, String why, String... options) {
    for (String option : options) {
      if (given.has(option)) {
        throw UserException.option(option, why);
      }
    }
  }

  /** Compares only the names that the user typed. A link may be a liar's, and counts as a copy. */
  private static void refuseRepeats(List<Path> folders) {
    Set<Path> seen = new HashSet<>();
    for (Path folder : folders) {
      if (!seen.add(folder.toAbsolutePath().normalize())) {
        throw new UserException(folder + ": this model is given twice; give each owner one vote");
      }
    }
  }

  private static List<String> classes(Arguments given) {
    List<String> words = given.all(CLASSES);
    List<String> names = words.size() == 1 ? Splitter.on(',').splitToList(words.get(0)) : words;
    if (given.has(CLASSES) && Set.copyOf(names).size() < Math.max(2, names.size())) {
      throw UserException.expected(
          CLASSES, "at least two names, each once", String.join(" ", words));
    }
    return names;
  }

  /**
   * Returns what the certificates rest on, if the models are an ensemble or its workers' exports.
   */
  Optional<String> condition() {
    if (ensemble.isPresent()) {
      return CertificateCondition.storedIn(folders.get(0));
    }
    List<Path> parents =
        folders.stream().map(dir -> dir.toAbsolutePath().resolve("..").normalize()).toList();
    // A folder with at most f of the models may be a liar's, whose files must not stop the vote
    return parents.stream()
        .distinct()
        .filter(parent -> Collections.frequency(parents, parent) > f)
        .map(CertificateCondition::storedIn)
        .flatMap(Optional::stream)
        .distinct()
        .reduce((first, next) -> first + ", and " + next);
  }

  /** Returns how the input's labels are read. No handed-over model has a say in that. */
  SchemaAnnotations annotations() {
    return SchemaAnnotations.NONE.withSourceColumn(ensemble.flatMap(EnsembleFile::sourceColumn));
  }

  /** The number of models, including those that will be missing. */
  int models() {
    return ensemble.map(file -> file.schemas().size()).orElse(folders.size());
  }

  /** It depends on the input alone, so that no model can shorten another's time. */
  Duration timeoutFor(Path input) throws IOException {
    try (Stream<Path> files = Files.walk(input, FileVisitOption.FOLLOW_LINKS)) {
      return timeout.orElseGet(
          () ->
              Duration.ofMinutes(1)
                  .plusSeconds(
                      files.mapToLong(file -> file.toFile().length()).sum() / BYTES_PER_SECOND));
    }
  }
}
