package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.Assignments;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.NodeLogFile;
import dev.garrison.results.records.Plots;
import dev.garrison.results.records.Point;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.trainers.PeerModels;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Evaluates every node's own model in the background, whenever the run's evaluations are due. If
 * that cannot keep up, the next time is postponed. Called by the training loop.
 */
final class NodeLog implements AutoCloseable {

  private final RunConfig config;
  private final TrainerParts parts;
  private final Trainer trainer;
  private final PeerGraph graph;
  private final ProgressView progress;
  private final BiasShift shift;
  private final Path dir;
  private final NodeLogFile file;
  private final Trigger trigger;
  private final StepsPerEpoch epoch;
  private final Map<Integer, Dataset> own = new HashMap<>();
  private final Optional<Dataset> validation;
  private final Background background = new Background("node log");
  private long[] skipped;

  /** Empty unless the run has nodes, a folder and evaluations. */
  static Optional<NodeLog> of(RunConfig config, PreparedRun run, ProgressView progress) {
    if (config.outputs().runDir().isEmpty() || !config.evaluation().isEnabled()) {
      return Optional.empty();
    }
    try (PeerModels peers = run.trainer.peers().orElse(null)) {
      return Optional.ofNullable(peers)
          .map(nodes -> UncheckedIo.get(() -> new NodeLog(config, run, nodes.graph(), progress)));
    }
  }

  private NodeLog(RunConfig config, PreparedRun run, PeerGraph graph, ProgressView progress)
      throws IOException {
    this.config = config;
    this.parts = run.parts;
    this.trainer = run.trainer;
    this.graph = graph;
    this.progress = progress;
    this.shift = run.correction.shift();
    this.dir = config.outputs().runDir().orElseThrow();
    this.file = new NodeLogFile(dir, trainer.step());
    this.trigger = new Trigger(config.evaluation(), trainer.step());
    this.epoch = trainer.epoch();
    this.skipped = new long[graph.nodes()];
    Dataset train = parts.experiment().train();
    Assignments assignments = trainer.assignments();
    assignments
        .byWorker()
        .forEach((node, assignment) -> own.put(node, train.subset(assignment.shard())));
    this.validation = assignments.unused(train);
  }

  /**
   * Notes a round.
   *
   * @param last whether the run ends with it
   */
  void round(StepReport report, boolean last) {
    background.check();
    report
        .attendance()
        .missing()
        .forEach(silent -> graph.neighbours().get(silent).forEach(node -> skipped[node]++));
    if (!last && !trigger.isDue(report.step())) {
      return;
    }
    if (config.behaviour().evaluationWait()) {
      background.awaitFewer(1);
    }
    if (last || background.pending() == 0) {
      long[] counted = skipped;
      skipped = new long[counted.length];
      PeerModels peers = trainer.peers().orElseThrow();
      float[] mean = trainer.parameters().toArray();
      background.submit(() -> evaluate(report.step(), peers, mean, counted));
      trigger.done(report.step());
    }
  }

  private void evaluate(long step, PeerModels peers, float[] mean, long[] counted)
      throws IOException {
    List<NodeLogFile.Row> rows = new ArrayList<>();
    float[] zero = new float[mean.length];
    try (peers) {
      for (int node : peers.models().keySet()) {
        Parameters model = peers.models().get(node);
        float[] values = model.toArray();
        OptionalDouble distance =
            config.peers().isPresent()
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.sqrt(Vectors.squaredDistance(values, mean)));
        try (Parameters shifted = shift.applyTo(model)) {
          Function<Dataset, Evaluation> on =
              data -> parts.replica().evaluate(shifted, data, parts.experiment().evalBatchSize());
          rows.add(
              new NodeLogFile.Row(
                  step,
                  epoch.epochsAt(step),
                  node,
                  on.apply(own.get(node)),
                  validation.map(on),
                  on.apply(parts.experiment().test()),
                  Vectors.squaredDistance(values, zero) / 2,
                  distance,
                  counted[node]));
        }
      }
      file.append(rows);
    }
    if (showsProgress()) {
      DoubleSummaryStatistics all =
          rows.stream().flatMapToDouble(row -> row.test().accuracy().stream()).summaryStatistics();
      String slowest =
          peers.slowest().isPresent() ? ", slowest node " + peers.slowest().getAsInt() : "";
      progress.evaluation(
          step,
          String.format(
              Locale.ROOT,
              "accuracy mean %.4f, min %.4f%s",
              all.getAverage(),
              all.getMin(),
              slowest));
    }
  }

  /** Whether the progress line shows the nodes, in place of the run's model. */
  boolean showsProgress() {
    return config.peers().isEmpty() && parts.experiment().test().shape().isClassification();
  }

  /** Waits for the last rows. */
  @Override
  public void close() {
    background.close();
  }

  /** Draws the log, once this and the run's records are closed. */
  void draw() throws IOException {
    ImmutableList<Point> accuracies = file.accuracies();
    if (accuracies.isEmpty()) {
      return;
    }
    TreeMap<Long, Long> sent = new TreeMap<>(Map.of(0L, 0L));
    MetricsFile.read(
        dir.resolve(RunRecorder.METRICS),
        row -> sent.put(row.step(), sent.lastEntry().getValue() + row.bytesOut()));
    new Plots(RunPlots.folder(dir), RunPlots.title(config), List.of())
        .drawNodes(
            accuracies,
            config.rounds().batches(),
            round -> sent.floorEntry(round).getValue().doubleValue());
  }
}
