package dev.garrison.attacks.python;

import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.InputEncoding;
import dev.garrison.attacks.KnownModel;
import dev.garrison.core.Arg;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Unlisted;
import java.util.Map;
import java.util.Optional;

/** A colluding attack in Python whose success with the trigger is measured. One call at a time. */
@Plugin(
    name = "python-backdoor",
    summary = "a backdoor of the Python program that started this run")
@Unlisted
public final class PythonBackdoor extends PythonForger implements AttackTarget {
  private final int target;
  private final Map<Integer, Float> trigger;

  /** Needs a Python program, with classes and a trigger. */
  public PythonBackdoor(
      @Arg(name = "name", help = "the attack's name") String name,
      @Arg(name = "target", help = "class that the trigger leads to") String target,
      Seed seed,
      KnownModel model,
      InputEncoding data) {
    super(name, seed, Optional.of(model));
    if (!data.shape().isClassification()) {
      throw new IllegalArgumentException("the model has no classes; remove target_class");
    }
    this.target = data.classNumber(target);
    trigger = data.trigger().orElseThrow();
  }

  @Override
  public int target() {
    return target;
  }

  @Override
  public boolean aimsAt(int label) {
    return label != target;
  }

  @Override
  public void stamp(Batch batch, int slot) {
    trigger.forEach((at, value) -> batch.inputs()[slot * batch.shape().features() + at] = value);
  }
}
