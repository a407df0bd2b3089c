package dev.garrison.runner.diagnostics;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.garrison.cluster.Assignments;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.tables.inference.SourceScaling;
import dev.garrison.experiments.Dataset;
import dev.garrison.results.votes.Ensemble;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trials.PooledTraining;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Works out what a run really tolerates, from where its sources' rows are. Immutable. */
final class SourceProtection {
  private final TrainerParts parts;
  private final List<String> names;
  private final SourceAudit audit;
  private final SetMultimap<Integer, Integer> workers = LinkedHashMultimap.create();
  private final int f;

  /** Refuses a run whose privacy or certificate the sources would void. */
  SourceProtection(TrainerParts parts, Assignments assignments) {
    this.parts = parts;
    Dataset train = parts.experiment().train();
    if (parts.config().isPrivate()) {
      throw Flags.PRIVACY.refusal(
          "no budget covers the findings about sources; leave --source out");
    }
    f = parts.config().population().declared();
    audit = SourceAudit.of(train);
    names = audit.findings().stream().map(SourceFinding::name).toList();
    assignments
        .byWorker()
        .forEach((worker, own) ->
            sourcesIn(train, own.shard()).forEach(source -> workers.put(source, worker)));
    if (parts.config().isEnsemble()) {
      checkCertificate();
    }
  }

  /** Returns the sources of a worker's rows, or of its shards. */
  private static IntStream sourcesIn(Dataset train, int[] assigned) {
    return PackedSources.of(train)
        .map(packed -> packed.in(assigned))
        .orElseGet(() -> IntStream.of(assigned).map(train.rowSources().orElseThrow()::sourceOf));
  }

  private void checkCertificate() {
    if (majority().isPresent()) {
      throw Flags.TRAINER.refusal(
          "majority labels let one source reach another worker's model, which voids the certificate; leave majority out");
    }
    int count = Math.min(names.size(), parts.config().population().workers());
    int[] byName = SourcePacking.byName(names, count);
    if (workers.entries().stream().anyMatch(entry -> byName[entry.getKey()] != entry.getValue())) {
      throw Flags.PARTITION.refusal(
          "a certificate counts sources only under by-source,hashed:true; leave it out");
    } else if (parts.experiment().partition().holdsOut()
        || parts.experiment().train().time(0).isPresent()) {
      throw Flags.TRAINER.refusal(
          "under validation or split:latest, one source could change another's training rows, which voids the certificate; leave these out");
    }
  }

  /** Returns the number of sources that cannot decide an item's majority label. */
  private Optional<Integer> majority() {
    return Optional.of(parts.experiment().train())
        .filter(MajorityLabels.class::isInstance)
        .map(rows -> ((MajorityLabels) rows).f());
  }

  /** Returns the worker that has all of a source's rows. */
  Optional<Integer> workerOf(int source) {
    return Optional.of(workers.get(source))
        .filter(all -> all.size() == 1)
        .map(Iterables::getOnlyElement);
  }

  /** Returns why no bad source is tolerated, with the remedy. */
  private Optional<String> obstacle() {
    RunConfig config = parts.config();
    if (PooledTraining.isUsedBy(config.experiment())) {
      return Optional.of(
          "it pools the rows of all unsuspected sources; a new short form with --f trains a defended model");
    } else if (majority().filter(margin -> margin < f).isPresent()) {
      return Optional.of(
          "fewer than --f sources can decide a majority label; give majority:%d".formatted(f));
    } else if (workers.size() > workers.keySet().size() || parts.copies().replication() > 1) {
      return Optional.of(
          "a source's rows reach several workers; leave --partition and --assignment out");
    } else if (f == 0 || config.population().workers() <= 2L * f) {
      return Optional.of("that takes an --f of at least 1, and more than 2f sources and workers");
    } else if (config.isEnsemble()) {
      return Optional.empty();
    } else if (!config.isServed()) {
      return Optional.of("among peers that depends on the graph; train with a server");
    } else if (config.rounds().weighted()) {
      return Optional.of("a large source has a large vote; leave --weights out");
    }
    // A clip before an average bounds a source's influence, but does not outvote it
    return new DefenceProperties(parts.registry(), List.of(), config.aggregator(), f)
            .keepsOutliers()
        ? Optional.of("its rule keeps every proposal; leave --aggregator out")
        : Optional.empty();
  }

  int tolerated() {
    return obstacle().isPresent() ? 0 : Math.min(f, parts.config().rounds().declared());
  }

  private long spoiltWorkers() {
    return workers.entries().stream()
        .filter(entry -> audit.isSuspect(entry.getKey()))
        .map(Map.Entry::getValue)
        .distinct()
        .count();
  }

  /** Returns a clause on what the run tolerates. */
  String statement() {
    if (obstacle().isPresent()) {
      return "the run is not known to tolerate any bad source, since " + obstacle().get();
    }
    int count = parts.config().population().workers();
    String text =
        "the run tolerates %s, with whole sources in %s workers"
            .formatted(Phrases.count(tolerated(), "bad source"), count);
    Optional<String> condition = parts.ensemble().flatMap(Ensemble::condition);
    text += condition.map(", but only if "::concat).orElse("");
    if (audit.suspects().size() > 1 && spoiltWorkers() == 1) {
      text +=
          "; the %s suspects share a worker, and count as one".formatted(audit.suspects().size());
    }
    if (parts.config().isEnsemble() && SourcePacking.dependsOnList(names, count)) {
      text +=
          condition.isPresent()
              ? "; its certificates also depend on this list of sources"
              : "; its certificates hold for this list of sources";
    }
    return text;
  }

  /** Returns a line if the run protects less than {@code --source} suggests. */
  Optional<String> warning() {
    if (PooledTraining.isUsedBy(parts.config().experiment())) {
      // That is a choice and no mistake, and the statement says what it costs
      return Optional.empty();
    } else if (obstacle().isPresent()) {
      return Optional.of(statement());
    } else if (spoiltWorkers() > f) {
      return Optional.of(
          "the suspected sources are in %s workers, more than --f %s covers; raise it, or train without them"
              .formatted(spoiltWorkers(), f));
    }
    int limit = SourceScaling.MAX_VOTERS / 2;
    return Optional.of(
            "the task and the scaling withstand only %s bad sources; for more, give a schema"
                .formatted(limit))
        .filter(line -> f > limit && !parts.config().experiment().args().containsKey("schema"));
  }
}
