package dev.garrison.experiments;

import com.google.common.base.Preconditions;

/** An experiment that is nothing but its parts, see {@link Experiment#of}. */
record PlainExperiment(Dataset train, Dataset test, Model model, int batchSize, Partition partition)
    implements Experiment {
  PlainExperiment {
    if (test instanceof ArrayDataset arrays) {
      test = arrays.numberedBy(train.schema().label());
    }
    Preconditions.checkArgument(
        train.shape().equals(test.shape()),
        "test: expected the shape of train, %s, got %s",
        train.shape(),
        test.shape());
    Preconditions.checkArgument(model.fits(train.shape()), "model: does not fit %s", train.shape());
    Preconditions.checkArgument(
        batchSize >= 1, "batchSize: expected at least 1, got %s", batchSize);
  }

  @Override
  public int evalBatchSize() {
    return 1024;
  }
}
