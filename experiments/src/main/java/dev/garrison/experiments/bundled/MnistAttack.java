package dev.garrison.experiments.bundled;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.datasets.MnistFiles;
import java.nio.file.Path;
import java.util.Optional;

/**
 * AggregaThor's variant of {@code mnist}: the inputs of worker 0 are corrupted, whatever attack the
 * run has besides. Immutable, any thread.
 */
@Plugin(
    name = "mnistAttack",
    aliases = "mnist-attack",
    summary = "mnist with the inputs of worker 0 corrupted",
    paper =
        "Damaskinos et al. 2019, AGGREGATHOR: Byzantine Machine Learning via Robust Gradient"
            + " Aggregation")
public final class MnistAttack extends DatasetExperiment {
  private static final int CORRUPTED_WORKER = 0;

  private final int severity;

  /**
   * @param options the user's choices
   * @param dataDir folder of the four files
   * @param severity of the corruption
   * @param registry finds model and partition
   */
  public MnistAttack(
      @ArgGroup Options options,
      @Arg(name = "data-dir", help = Mnist.DATA_DIR) Optional<Path> dataDir,
      @Arg(
              name = "severity",
              value = "1",
              min = 1,
              max = 2,
              help = "1: inputs times -100; 2: inputs times -1e12 and labels permuted")
          int severity,
      PluginRegistry registry) {
    super("mnistAttack", "mlp", options, registry, () -> new MnistFiles().load(dataDir));
    this.severity = severity;
  }

  @Override
  public Optional<PluginSpec> attackOn(int worker) {
    return worker == CORRUPTED_WORKER
        ? Optional.of(
            new PluginSpec(
                "input-corruption", ImmutableMap.of("severity", Integer.toString(severity))))
        : Optional.empty();
  }
}
