package dev.garrison.compare.triggers;

import dev.garrison.attacks.Attack;
import dev.garrison.core.PluginRegistry;
import java.util.Optional;
import java.util.stream.Stream;

/** A kind of trigger, of which the clean run chooses one. Reports list it like an attack. */
public enum TriggerFamily {
  /** A square of adjacent pixels. */
  PATCH("chosen-patch"),
  /** As many pixels, on a wider grid. */
  DOTS("chosen-dots"),
  /** A faint pattern over the whole image. */
  BLEND("chosen-blend"),
  /** Values in a few columns. */
  COLUMNS("chosen-columns"),
  /** The same for another target, since the easiest one may be a class that nobody fears. */
  OTHER_COLUMNS("chosen-columns-2");

  private final String label;

  TriggerFamily(String label) {
    this.label = label;
  }

  /** The family that an attack's name stands for. A plugin with that name keeps it. */
  public static Optional<TriggerFamily> find(PluginRegistry registry, String attack) {
    return Stream.of(values())
        .filter(family -> family.label.equals(attack) && !registry.knows(Attack.KIND, attack))
        .findAny();
  }

  /** Its name in {@code --attacks} and in reports. */
  public String label() {
    return label;
  }
}
