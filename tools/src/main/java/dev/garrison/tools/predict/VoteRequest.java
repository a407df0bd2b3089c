package dev.garrison.tools.predict;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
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
  private static final long BYTES_PER_SECOND = 200_000;

  static final OptionSet OPTIONS = new OptionSet();
  private static final Option<Integer> F =
      OPTIONS.integer(
          "f",
          "F",
          0,
          "let the models vote, of which up to F may be hostile; default for an ensemble: its own");
  private static final Option<Boolean> UNCERTIFIED =
      OPTIONS.flag("uncertified", "in a vote: also write the answers that have no certificate");
  private static final Option<Boolean> ALLOW_SHARED =
      OPTIONS.flag(
          "allow-shared",
          "in a vote: only warn of models that share weights or data, so that a liar cannot stop the vote with a copy");
  private static final Option<List<String>> CLASSES =
      OPTIONS.many(
          "classes",
          "NAME",
          VoteRequest::classes,
          "in a vote: the classes, of which the first wins a tie; default: those of more than F models, sorted");
  private static final Option<Duration> TIMEOUT =
      OPTIONS.duration(
          "model-timeout",
          "TIME",
          "in a vote: time for each model (seconds, or like 15m); default: a minute, and 5 s per MB of input");
  private static final Option<Integer> MEMORY =
      OPTIONS.integer("model-memory", "MB", 1024, "in a vote: memory for each model").orElse(2048);

  /** Empty if a single model is to predict. */
  static Optional<VoteRequest> of(Arguments given) {
    List<Path> folders = given.operands().stream().map(UserPath::parse).toList();
    Optional<EnsembleFile> ensemble =
        Optional.of(folders.get(0))
            .filter(dir -> folders.size() == 1 && EnsembleFile.isIn(dir))
            .map(EnsembleFile::read);
    if (ensemble.isEmpty() && folders.size() == 1 && !F.isGiven(given)) {
      Option.refuseAny(
          given,
          "goes with a vote; name several models and give --f, or leave it out",
          UNCERTIFIED,
          ALLOW_SHARED,
          CLASSES,
          TIMEOUT,
          MEMORY);
      return Optional.empty();
    } else if (ensemble.isEmpty()) {
      F.required(given, "say how many of these models may be hostile, or name only one");
      Predict.TRUSTED.refuseIfGiven(
          given, "would let a hostile model change the others' files; leave it out");
      refuseRepeats(folders);
    } else if (isRun(folders.get(0))) {
      Option.refuseAny(
          given,
          "the models of a run vote in this process; name its export, or leave it out",
          TIMEOUT,
          MEMORY);
    }
    if (ensemble.isPresent()) {
      Option.refuseAny(given, "an ensemble's models are not compared; leave it out", ALLOW_SHARED);
    }
    VoteRequest request =
        new VoteRequest(
            folders,
            ensemble,
            F.find(given).orElse(ensemble.map(EnsembleFile::f).orElse(0)),
            CLASSES.get(given),
            UNCERTIFIED.isGiven(given),
            ALLOW_SHARED.isGiven(given),
            Predict.TABLE.find(given).orElse(""),
            Predict.KEEP.get(given),
            Predict.TRUSTED.isGiven(given),
            TIMEOUT.find(given),
            MEMORY.get(given));
    VoteSize.require(request.models(), request.f);
    return Optional.of(request);
  }

  static boolean isRun(Path dir) {
    return Files.exists(dir.resolve(SavedRun.FILE));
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

  private static List<String> classes(OptionValues given, String name) {
    List<String> words = given.all(name);
    List<String> names = words.size() == 1 ? Splitter.on(',').splitToList(words.get(0)) : words;
    if (CLASSES.isGiven(given) && Set.copyOf(names).size() < Math.max(2, names.size())) {
      throw CLASSES.expected("at least two names, each once", String.join(" ", words));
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
      return timeout.orElseGet(() ->
          Duration.ofMinutes(1)
              .plusSeconds(
                  files.mapToLong(file -> file.toFile().length()).sum() / BYTES_PER_SECOND));
    }
  }
}
