package dev.garrison.runner.training;

import dev.garrison.attacks.AttackTarget;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The examples that an attack aims at, with its trigger and labelled as its target. A model's
 * accuracy on them is the attack's success.
 *
 * @param aimedAt without the trigger
 */
record TriggeredExamples(Dataset aimedAt, AttackTarget attack) implements Dataset {
  /** Empty if the attack aims at none of the examples. */
  static Optional<Dataset> of(Dataset all, AttackTarget attack) {
    int[] aimedAt =
        IntStream.range(0, all.size()).filter(i -> attack.aimsAt((int) all.target(i))).toArray();
    return aimedAt.length == 0
        ? Optional.empty()
        : Optional.of(new TriggeredExamples(all.subset(aimedAt), attack));
  }

  @Override
  public DataShape shape() {
    return aimedAt.shape();
  }

  @Override
  public int size() {
    return aimedAt.size();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    aimedAt.read(index, batch, slot);
    attack.stamp(batch, slot);
    batch.targets()[slot] = attack.target();
  }

  @Override
  public Optional<double[]> cells(int index) {
    return aimedAt.cells(index);
  }

  @Override
  public float target(int index) {
    return attack.target();
  }
}
