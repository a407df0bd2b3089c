package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.figures.GraphFigure;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.PeerModels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** How good each node's own model is at the end of a run without a server. */
final class NodeResults {

  private static final String FILE = "nodes.csv";
  private static final String DRAWING = "graph";

  private NodeResults() {}

  /**
   * Evaluates the nodes' models, writes {@code nodes.csv} and draws the graph.
   *
   * @return a line for people; empty unless all nodes are in this process
   */
  static String of(RunConfig config, PreparedRun run) throws IOException {
    PeerModels peers = config.peers().isPresent() ? null : run.trainer.peers().orElse(null);
    if (peers == null) {
      return "";
    }
    Replica replica = run.parts.replica();
    Experiment experiment = run.parts.experiment();
    TreeMap<Integer, Evaluation> all = new TreeMap<>();
    for (Map.Entry<Integer, Parameters> node : peers.models().entrySet()) {
      try (Parameters trained = node.getValue();
          Parameters model = run.correction.shift().applyTo(trained)) {
        all.put(
            node.getKey(), replica.evaluate(model, experiment.test(), experiment.evalBatchSize()));
      }
    }
    boolean classes = all.firstEntry().getValue().accuracy().isPresent();
    if (config.outputs().runDir().isPresent()) {
      Path dir = config.outputs().runDir().get();
      write(dir.resolve(FILE), all);
      if (classes) {
        draw(RunPlots.folder(dir).resolve(DRAWING), RunPlots.title(config), peers.graph(), all);
      }
    }
    DoubleSummaryStatistics values =
        all.values().stream()
            .mapToDouble(one -> classes ? one.accuracy().getAsDouble() : one.loss())
            .summaryStatistics();
    return String.format(
        Locale.ROOT,
        "nodes: %s %.4f on average, from %.4f to %.4f%n",
        classes ? "accuracy" : "loss",
        values.getAverage(),
        values.getMin(),
        values.getMax());
  }

  private static void write(Path file, Map<Integer, Evaluation> all) throws IOException {
    StringBuilder text = new StringBuilder("node,loss,accuracy\n");
    all.forEach((node, one) -> {
      text.append(node).append(',').append(one.loss()).append(',');
      one.accuracy().ifPresent(text::append);
      text.append('\n');
    });
    Durable.write(file, text.toString());
  }

  private static void draw(Path name, String title, PeerGraph graph, Map<Integer, Evaluation> all)
      throws IOException {
    ImmutableList<Double> percents =
        IntStream.range(0, graph.nodes())
            .mapToObj(node ->
                all.containsKey(node) ? 100 * all.get(node).accuracy().orElseThrow() : Double.NaN)
            .collect(ImmutableList.toImmutableList());
    String note =
        "Test accuracy (%) of each node's own model"
            + (all.size() < graph.nodes() ? "; squares: Byzantine nodes" : "");
    try {
      FigureFile.write(
          name, () -> new GraphFigure(graph.neighbours(), percents).figure(title, note));
    } catch (UserException e) {
      // This Java cannot draw, of which the run's curves warn
    }
  }
}
