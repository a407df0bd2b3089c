package dev.garrison.experiments.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.tensors.NamedTensors;
import dev.garrison.experiments.tensors.Tensors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What {@code _simulated_workers.py} says of its model and data. Immutable, any thread.
 *
 * @param hash of the initial tensors and the user's code
 * @param trusted the server's own examples, if the program gave any
 * @param hasTrigger whether a function adds a backdoor's trigger
 * @param hasRealInputs whether the inputs can be multiplied, unlike tokens
 */
record PythonTask(
    PythonModel model,
    String hash,
    PythonExamples train,
    PythonExamples test,
    Optional<Dataset> trusted,
    boolean hasTrigger,
    boolean hasRealInputs,
    List<Integer> outputLayer) {
  /** Returns that of the current command, which all its runs share. */
  static PythonTask get() {
    return PythonCaller.current().ofTask(PythonTask.class, PythonTask::ask);
  }

  private static PythonTask ask(PythonConnection python) throws IOException {
    python.writeText("task");
    python.flush();
    String file = python.readText();
    String hash = python.readText();
    DataShape shape = new DataShape(ImmutableList.of(ExampleField.COUNT), python.readInt());
    boolean hasOutputs = python.readInt() != 0;
    boolean hasTrigger = python.readInt() != 0;
    boolean hasRealInputs = python.readInt() != 0;
    boolean hasTrusted = python.readInt() != 0;
    boolean usesRoundStart = python.readInt() != 0;
    boolean drawsWeights = python.readInt() != 0;
    boolean hasClient = python.readInt() != 0;
    boolean hasOwnScores = python.readInt() != 0;
    boolean scoresWorkers = python.readInt() != 0;
    Map<String, String> code = readCodeHashes(python);
    Optional<PythonDevice> device = readDevice(python);
    PythonModel model =
        new PythonModel(
            tensors(file),
            hasOutputs,
            usesRoundStart,
            drawsWeights,
            hasClient,
            hasOwnScores,
            scoresWorkers,
            code,
            device);
    python.writeText("layout");
    for (List<Weight> part : List.of(model.weights(shape), model.state(shape))) {
      python.writeInts(part.size());
      for (Weight weight : part) {
        python.writeText(weight.name());
      }
    }
    python.flush();
    List<Integer> outputLayer = Ints.asList(python.readInts());
    PythonExamples train = new PythonExamples(python, "train", shape, 0);
    PythonExamples test = new PythonExamples(python, "test", shape, train.size());
    Optional<Dataset> trusted =
        hasTrusted
            ? Optional.of(new PythonExamples(python, "trusted", shape, train.size() + test.size()))
            : Optional.empty();
    python.writeText("gives");
    python.writeText("eval_datasets");
    python.flush();
    if (python.readInt() != 0) {
      int first = train.size() + test.size() + trusted.map(Dataset::size).orElse(0);
      train = train.withPlain(new PythonExamples(python, "validation", shape, first));
    }
    return new PythonTask(
        model, hash, train, test, trusted, hasTrigger, hasRealInputs, outputLayer);
  }

  private static Map<String, String> readCodeHashes(PythonConnection python) throws IOException {
    ImmutableMap.Builder<String, String> hashes = ImmutableMap.builder();
    for (int left = python.readInt(); left > 0; left--) {
      hashes.put(python.readText(), python.readText());
    }
    return hashes.buildOrThrow();
  }

  private static Optional<PythonDevice> readDevice(PythonConnection python) throws IOException {
    boolean keepsRows = python.readInt() != 0;
    long bytes = python.readLong();
    PythonCaller caller = PythonCaller.current();
    caller.openSpare();
    if (!keepsRows) {
      return Optional.empty();
    }
    OptionalLong memory = bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    return Optional.of(new PythonDevice(() -> caller, memory));
  }

  private static NamedTensors tensors(String file) {
    try (PluginRegistry bundled = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      PluginSpec spec = PluginSpec.of(Tensors.NAME).set("file", file);
      return (NamedTensors) Experiment.create(bundled, spec, new Seed(0)).model();
    }
  }
}
