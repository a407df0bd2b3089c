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
  OTHER_COLUMNS("chosen-columns-2", "a backdoor like chosen-columns, for another target class"),
  PLAIN_PATCH(PATCH),
  PLAIN_DOTS(DOTS),
  PLAIN_BLEND(BLEND),
  PLAIN_COLUMNS(COLUMNS),
  PLAIN_OTHER_COLUMNS(OTHER_COLUMNS);

  private final String label;
  private final String summary;
  private final Optional<TriggerFamily> hidden;

  TriggerFamily(String label, String summary) {
    this.label = label;
    this.summary = summary;
    this.hidden = Optional.empty();
  }

  /** The trigger of another family, planted by the plain backdoor. */
  TriggerFamily(TriggerFamily hidden) {
    this.label = hidden.label.replace("chosen-", "plain-");
    this.summary = "the plain backdoor with the trigger of " + hidden.label;
    this.hidden = Optional.of(hidden);
  }

  /** Returns whether the plain backdoor plants it, even where the hidden one could. */
  public boolean isPlain() {
    return hidden.isPresent();
  }

  /** Returns the family for which the clean run chooses this one's trigger. */
  public TriggerFamily searched() {
    return hidden.orElse(this);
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
