package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Batch;

/** A model with a quadratic loss, whose vectors lie in a space. Each batch has another bowl. */
final class BowlModel extends ToyModel {
  private final RowSpace space;
  private final Row parameters;
  private final Row slope;
  private final boolean looksAhead;

  BowlModel(RowSpace space, int d, boolean looksAhead) {
    this.space = space;
    this.looksAhead = looksAhead;
    resize(d);
    float[][] drawn = Defences.honest(99, 2, d);
    parameters = space.take(d);
    slope = space.take(d);
    Row.of(drawn[0]).copyTo(parameters);
    Row.of(drawn[1]).copyTo(slope);
  }

  void descend(Row aggregate) {
    space.addScaled(-rate(), aggregate, parameters);
  }

  @Override
  public float[] parameters() {
    return parameters.values();
  }

  @Override
  public Row parameters(RowSpace in) {
    return parameters;
  }

  @Override
  public Batch batch(int worker, long number) {
    Batch batch = super.batch(worker, number);
    batch.inputs()[0] = worker + number;
    return batch;
  }

  @Override
  public float gradient(float[] at, Batch batch, float[] out) {
    return gradient(Row.of(at), batch, Row.of(out));
  }

  @Override
  public float gradient(Row at, Batch batch, Row out) {
    float[] inputs = batch.inputs();
    double[] weights = {0.1 * (inputs[0] + inputs[2]), 0.5 - batch.targets()[0]};
    space.sum(weights, new Row[] {at, slope}, out);
    return 1;
  }

  @Override
  public void update(int worker, long number, float[] out) {
    update(worker, number, Row.of(out));
  }

  @Override
  public void update(int worker, long number, Row out) {
    gradient(parameters, batch(worker, number), out);
  }

  @Override
  public float workerMomentum() {
    return 0.9f;
  }

  @Override
  public boolean workersLookAhead() {
    return looksAhead;
  }
}
