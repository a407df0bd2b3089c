package dev.garrison.experiments.bundled;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Bindings;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.OffsetLabels;
import dev.garrison.experiments.objectives.CrossEntropy;
import dev.garrison.experiments.schema.Schema;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * AggregaThor's names for one of TF-Slim's nets on a dataset: {@code slim-vgg_16-imagenet} is
 * {@code imagenet,model:vgg_16}. Immutable, any thread.
 */
@Plugin(
    name = "slim",
    aliases = "slim-{model}-{dataset}",
    summary = "a net of TF-Slim's on a dataset, by AggregaThor's names: slim-cifarnet-mnist",
    paper = "Damaskinos et al., SysML 2019, AggregaThor")
public final class Slim implements Experiment {
  private static final Logger LOG = LogManager.getLogger();

  private final Experiment experiment;
  private final SlimOptions options;
  private final Dataset train;
  private final Dataset test;

  /**
   * @param model TF-Slim's name of the net
   * @param dataset the experiment whose data it is
   * @param options the user's choices
   * @param registry finds both
   * @param seed of the experiment
   * @throws dev.garrison.core.UserException for an unknown model or dataset, or a model that does
   *     not fit
   */
  public Slim(
      @Arg(name = "model", help = "the net, as TF-Slim calls it") String model,
      @Arg(name = "dataset", help = "the experiment whose data is taken") String dataset,
      @ArgGroup SlimOptions options,
      PluginRegistry registry,
      Seed seed) {
    this.options = options;
    sayIgnored("slim: nb-fetcher-threads", options.fetcherThreads());
    sayIgnored("slim: nb-batcher-threads", options.batcherThreads());
    ImmutableMap.Builder<String, String> ofModel = ImmutableMap.builder();
    options.weightDecay().ifPresent(value -> ofModel.put("weight-decay", "" + value));
    // The bare name is that of DETOX's net.
    String name = model.equals("lenet") ? "slim-lenet" : model;
    ImmutableMap.Builder<String, String> args = ImmutableMap.builder();
    args.put("model", new PluginSpec(name, ofModel.buildOrThrow()).toString());
    options.batchSize().ifPresent(value -> args.put("batch-size", "" + value));
    options.preprocessing().ifPresent(value -> args.put("preprocessing", value));
    options.evalBatchSize().ifPresent(value -> args.put("eval-batch-size", "" + value));
    if (dataset.equals("imagenet")) {
      // TF-Slim takes the pixels as they are stored
      args.put("revision", "1");
    }
    experiment =
        registry.create(
            KIND,
            new PluginSpec(dataset, args.buildOrThrow()),
            Bindings.none().with(PluginRegistry.class, registry).with(Seed.class, seed));
    train = relabelled(experiment.train());
    test = relabelled(experiment.test());
  }

  static void sayIgnored(String argument, OptionalInt threads) {
    if (threads.isPresent()) {
      LOG.info("{} is ignored: workers read their examples themselves", argument);
    }
  }

  private Dataset relabelled(Dataset data) {
    return options.labelsOffset() == 0 ? data : new OffsetLabels(data, options.labelsOffset());
  }

  @Override
  public Dataset train() {
    return train;
  }

  @Override
  public Dataset test() {
    return test;
  }

  @Override
  public DataFingerprint fingerprint() {
    return experiment.fingerprint();
  }

  @Override
  public Schema schema() {
    return options.labelsOffset() == 0 ? experiment.schema() : test.schema();
  }

  @Override
  public Model model() {
    Model model = experiment.model();
    return options.labelSmoothing() == 0
        ? model
        : new TrainedFor(model, new CrossEntropy(options.labelSmoothing()));
  }

  @Override
  public int batchSize() {
    return experiment.batchSize();
  }

  @Override
  public int evalBatchSize() {
    return experiment.evalBatchSize();
  }

  @Override
  public Partition partition() {
    return experiment.partition();
  }

  @Override
  public Optional<PluginSpec> attackOn(int worker) {
    return experiment.attackOn(worker);
  }
}
