package dev.garrison.experiments.python;

import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Unlisted;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The model and data of {@code garrison.simulate}. Immutable, any thread. */
@Plugin(
    name = PythonExperiment.NAME,
    summary = "the model and data of the Python program that started this run")
@Unlisted
public final class PythonExperiment implements Experiment {
  /** The experiment's name. */
  public static final String NAME = "torch-module";

  private final PythonTask task = PythonTask.get();
  private final int batchSize;
  private final int evalBatchSize;
  private final Partition partition;
  private final boolean perWorker;

  /** The name of the function that divides the examples, if one does. */
  private final Optional<String> function;

  /** Refuses to be built without a Python program. */
  public PythonExperiment(
      @Arg(name = "batch-size", value = "32", min = 1, help = "examples per worker and step")
          int batchSize,
      @Arg(name = "eval-batch-size", value = "128", min = 1, help = "examples per evaluation batch")
          int evalBatchSize,
      @Arg(name = "partition", value = "iid", help = "how workers share the examples")
          PluginSpec partition,
      PluginRegistry registry) {
    this.batchSize = batchSize;
    this.evalBatchSize = evalBatchSize;
    this.partition = Partition.create(registry, partition);
    perWorker = partition.toString().contains(PerWorker.NAME);
    function = PythonPartition.functionIn(partition);
  }

  /** Returns the server's own examples, if a model is Python's and its program gave some. */
  public static Optional<Dataset> trustedExamples(Model model) {
    return model instanceof PythonModel ? PythonTask.get().trusted() : Optional.empty();
  }

  /** Returns the version of some training examples from which validation examples are read. */
  public static Dataset forValidation(Dataset train) {
    if (train instanceof PythonExamples examples && examples.plain().isPresent()) {
      return examples.plain().get();
    }
    return train;
  }

  /** Returns a warning for each kind of held-out example that has differed between two readings. */
  public List<String> augmentationWarnings() {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("augmented");
          python.writeInts(partition.holdsOut() ? 1 : 0);
          python.flush();
          List<String> warnings = new ArrayList<>();
          for (int left = python.readInt(); left > 0; left--) {
            warnings.add(python.readText());
          }
          return warnings;
        });
  }

  /** Whether each of so many workers has its own data set, which no other one may take over. */
  public boolean hasDataSetForEach(int workers) {
    return function.isPresent() || (perWorker && task.train().owners() == workers);
  }

  /** Returns false if a Python function divides the examples, and fails for so many workers. */
  public boolean functionDivides(int workers, Seed seed) {
    return function.map(name -> PythonPartition.divides(name, workers, seed)).orElse(true);
  }

  /** The numbers of the weights of the layer that computes last. */
  public List<Integer> outputLayer() {
    return task.outputLayer();
  }

  /** Whether a Python function adds a backdoor's trigger. */
  public boolean hasTrigger() {
    return task.hasTrigger();
  }

  /** Whether the inputs can be multiplied, unlike tokens. */
  public boolean hasRealInputs() {
    return task.hasRealInputs();
  }

  @Override
  public Dataset train() {
    return task.train();
  }

  @Override
  public Dataset test() {
    return task.test();
  }

  @Override
  public DataFingerprint fingerprint() {
    return new DataFingerprint(train().fingerprint(), test().fingerprint(), task.hash());
  }

  @Override
  public Model model() {
    return task.model();
  }

  @Override
  public int batchSize() {
    return batchSize;
  }

  @Override
  public int evalBatchSize() {
    return evalBatchSize;
  }

  @Override
  public Partition partition() {
    return partition;
  }
}
