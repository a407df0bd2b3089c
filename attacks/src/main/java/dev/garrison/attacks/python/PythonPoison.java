package dev.garrison.attacks.python;

import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.Arg;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Unlisted;

/** Has a Python function change each of an attacker's batches. Any thread. */
@Plugin(
    name = "python",
    summary = "a function on batches, of the Python program that started this run")
@Unlisted
public final class PythonPoison implements LocalAttack {
  private final int number;

  /** Refuses to be built without a Python program. */
  public PythonPoison(@Arg(name = "function", help = "the function's name") String function) {
    number = PythonCaller.current().ask("number", function);
  }

  @Override
  public void poison(long step, Batch batch) {
    for (int slot = 0; slot < batch.size(); slot++) {
      batch.inputs()[ExampleField.POISON.at(slot)] = number;
    }
  }
}
