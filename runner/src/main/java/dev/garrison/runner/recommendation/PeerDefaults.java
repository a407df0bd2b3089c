package dev.garrison.runner.recommendation;

import static dev.garrison.runner.options.PeerAlgorithmOption.ALGORITHM;
import static dev.garrison.runner.options.PeerAlgorithmOption.ROBUST;

import dev.garrison.aggregators.gossip.GraphMemory;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PeerAlgorithmOption;
import dev.garrison.runner.stored.SavedRun;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses what a run without a server leaves open: an algorithm that withstands its f, and that a
 * peer trains on all of its own file. The choices are ordinary options, which the run stores.
 */
public final class PeerDefaults {
  private static final String WHOLE_FILE = "all-examples";

  private PeerDefaults() {}

  /**
   * Returns a run's options with the choices.
   *
   * @param saved the run that is resumed, which keeps what it had
   * @throws UserException if the peers do not fit into memory, or the graph of a new run cannot
   *     bear f
   */
  public static OptionValues complete(
      PluginRegistry registry, RunConfig config, Optional<SavedRun> saved) {
    OptionValues options = config.options();
    if (!PeerAlgorithmOption.appliesTo(config.trainer())) {
      return options;
    }
    // Before the trials of learning rates, which would run out of memory first
    GraphMemory.check(config.population().workers(), 0, 0);
    if (saved.isEmpty()) {
      try {
        checkGraph(registry, config);
      } catch (IllegalArgumentException e) {
        throw Flags.TRAINER.refusal(e.getMessage()).because(e);
      }
    }
    Optional<OptionValues> stored = saved.map(run -> run.options(registry));
    if (PeerAlgorithmOption.isLeftOpen(options)
        && stored.map(PeerAlgorithmOption::isRobust).orElse(true)) {
      options = PeerAlgorithmOption.with(options, ROBUST);
    }
    if (hasOwnFile(config)
        && stored.map(run -> run.all(Flags.PARTITION.name()).contains(WHOLE_FILE)).orElse(true)) {
      options = options.with(Flags.PARTITION.name(), WHOLE_FILE);
    }
    return options;
  }

  /** Returns whether the run is that of one peer, whose file the others need not have. */
  static boolean mayHoldOwnData(RunConfig config) {
    Set<String> arguments = config.experiment().args().keySet();
    return config.peers().isPresent() && (arguments.contains("file") || arguments.contains("path"));
  }

  /** Peers may hold copies of one file, and a privacy budget would be spent once for each. */
  private static boolean hasOwnFile(RunConfig config) {
    OptionValues options = config.options();
    return mayHoldOwnData(config)
        && !Flags.EXPERIMENT.get(options).args().containsKey(Flags.PARTITION.name())
        && !Flags.PARTITION.isGiven(options)
        && !config.experiment().args().containsKey(Flags.SOURCE.name())
        && !Flags.PRIVACY.isGiven(options);
  }

  /**
   * The chosen algorithm must withstand f at every node. A named one lowers its b where it has to,
   * as published settings need, but must not be left without any defence.
   */
  private static void checkGraph(PluginRegistry registry, RunConfig config) {
    PluginSpec trainer = config.trainer();
    int f = config.population().declared();
    if (f == 0 || PeerAlgorithmOption.statesLiars(trainer)) {
      return;
    }
    Seed seed = config.numerics().seed();
    PluginSpec algorithm = PluginSpec.parse(trainer.args().getOrDefault(ALGORITHM, ROBUST));
    PluginSpec topology = PluginSpec.parse(trainer.args().getOrDefault("graph", "ring"));
    Bindings bindings = Bindings.none().with(PluginRegistry.class, registry).with(Seed.class, seed);
    PeerGraph graph =
        registry
            .create(Topology.KIND, topology, Bindings.none())
            .connect(config.population().workers(), seed.derive("graph"));
    IntSummaryStatistics degrees =
        IntStream.range(0, graph.nodes()).map(graph::degree).summaryStatistics();
    boolean named = trainer.args().containsKey(ALGORITHM);
    int degree = named ? degrees.getMax() : degrees.getMin();
    if (registry.create(PeerAlgorithm.KIND, algorithm, bindings) instanceof MixingRule rule
        && !rule.isWeightedMean()
        && !rule.stands(degree, named ? 1 : f)) {
      throw Flags.NB_DECL_BYZ_WORKERS.refusal(
          "in the graph %s a peer has %d neighbours, too few for %s to withstand %d; take a graph with more edges, like graph:complete with at least %d workers, or give the trainer b:0 to train without a defence"
              .formatted(topology.name(), degree, algorithm.name(), f, 2L * f + 2));
    }
  }
}
