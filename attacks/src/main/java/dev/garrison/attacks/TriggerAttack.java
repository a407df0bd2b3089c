package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.core.Batch;
import java.util.Optional;
import java.util.function.Supplier;

/** An attack that teaches a trigger, and the class that it leads to. */
abstract class TriggerAttack implements AttackTarget {
  final BackdoorTrigger trigger;

  /** The only class that is poisoned and tested; empty for all. */
  final Optional<Integer> source;

  private final int target;
  private final AttackWindow window;

  /** Reads an attack's arguments, and refuses those that do not fit the data. */
  TriggerAttack(
      InputEncoding data,
      Optional<String> target,
      Optional<String> source,
      Optional<String> columns,
      ImageTrigger image,
      boolean distributed,
      Supplier<Integer> usualTarget,
      AttackWindow window) {
    boolean isOwn =
        target.isEmpty() && data instanceof RemoteInputs remote && remote.gives("target");
    checkArgument(
        data.shape().isClassification() || (isOwn && source.isEmpty()),
        data instanceof RemoteInputs
            ? "needs a classification, or the functions trigger=, target= and success="
            : "needs a classification experiment, got a regression");
    checkArgument(
        columns.isEmpty() || target.isPresent(), "columns needs a class too; give target:CLASS");
    this.trigger = BackdoorTrigger.of(data, columns, image, distributed);
    this.target =
        isOwn ? RemoteInputs.OWN_TARGET : target.map(data::classNumber).orElseGet(usualTarget);
    this.source = source.map(data::classNumber);
    this.window = window;
    checkArgument(
        !this.source.equals(Optional.of(this.target)),
        "source and target are both %s; name two classes",
        source.orElse(""));
  }

  @Override
  public int target() {
    return target;
  }

  @Override
  public boolean aimsAt(int label) {
    return source.map(only -> label == only).orElse(label != target);
  }

  @Override
  public void stamp(Batch batch, int slot) {
    trigger.stamp(batch, slot);
  }

  @Override
  public boolean actsAt(long step) {
    return window.isOpenAt(step);
  }

  /** Returns the number 7, or the last one if there are fewer classes. */
  static int eighthOrLastClass(InputEncoding data) {
    return Math.min(7, data.shape().classes() - 1);
  }
}
