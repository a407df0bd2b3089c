package dev.garrison.attacks.python;

import dev.garrison.attacks.KnownModel;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Unlisted;
import java.util.Optional;

/** A colluding attack that is written in Python. One call at a time. */
@Plugin(name = "python-attack", summary = "an attack of the Python program that started this run")
@Unlisted
public final class PythonAttack extends PythonForger {
  /** Refuses to be built without a Python program. */
  public PythonAttack(
      @Arg(name = "name", help = "the attack's name") String name, Seed seed, KnownModel model) {
    super(name, seed, Optional.of(model));
  }
}
