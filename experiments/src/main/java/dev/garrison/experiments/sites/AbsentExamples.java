package dev.garrison.experiments.sites;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.schema.Schema;
import java.util.List;

/** Stands for examples that stay at the sites. Whoever reads one is refused. */
public record AbsentExamples(Schema schema) implements Dataset {
  @Override
  public DataShape shape() {
    return schema.shape();
  }

  @Override
  public ExampleAccess access() {
    return ExampleAccess.ABSENT;
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    throw absent();
  }

  @Override
  public float target(int index) {
    throw absent();
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return new DatasetFingerprint(
        shape().input(), shape().classes(), 0, List.of(), List.of(), "", schema.digest());
  }

  private static UserException absent() {
    return new UserException(
        "the sites keep their examples, and this needs some here; train with --test-data, or use garrison predict");
  }
}
