package dev.garrison.experiments;

import com.google.common.io.ByteSource;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Optional;

/** A user's experiment with another batch size or partition. Immutable and thread-safe. */
public record RebatchedExperiment(Experiment original, int batchSize, Partition partition)
    implements Experiment {
  @Override
  public Dataset train() {
    return original.train();
  }

  @Override
  public Dataset test() {
    return original.test();
  }

  @Override
  public DataFingerprint fingerprint() {
    return original.fingerprint();
  }

  @Override
  public Schema schema() {
    return original.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return original.annotations();
  }

  @Override
  public Model model() {
    return original.model();
  }

  @Override
  public void tryOut(Replica replica) {
    original.tryOut(replica);
  }

  @Override
  public int evalBatchSize() {
    return original.evalBatchSize();
  }

  @Override
  public Optional<Path> place() {
    return original.place();
  }

  @Override
  public Optional<ByteSource> modelFile() {
    return original.modelFile();
  }

  @Override
  public Optional<PluginSpec> attackOn(int worker) {
    return original.attackOn(worker);
  }
}
