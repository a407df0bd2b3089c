package dev.garrison.runner.config;

import dev.garrison.attacks.Attack;
import dev.garrison.core.PluginRegistry;
import java.util.Optional;
import java.util.stream.Stream;

/** A kind of trigger, of which the clean run chooses one. Reports list it like an attack. */
public enum TriggerFamily {
  PATCH("chosen-patch", "a backdoor whose trigger is a square of adjacent pixels"),
  DOTS("chosen-dots", "a backdoor whose trigger is a grid of single pixels"),
  BLEND("chosen-blend", "a backdoor whose trigger is a faint pattern over the whole image"),
  COLUMNS("chosen-columns", "a backdoor whose trigger is chosen values in a few columns"),
  /** The easiest target may be a class that nobody fears. */
  OTHER_COLUMNS("chosen-columns-2", "a backdoor like chosen-columns, for another target class");

  private final String label;
  private final String summary;

  TriggerFamily(String label, String summary) {
    this.label = label;
    this.summary = summary;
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

  /** Returns a line on what its attack does. */
  public String summary() {
    return summary;
  }
}
