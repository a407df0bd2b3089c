package dev.garrison.tools.internal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.Backdoor;
import dev.garrison.attacks.HiddenBackdoor;
import dev.garrison.attacks.LateResonance;
import dev.garrison.cluster.internal.attack.LocalAttacks;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.runner.config.RunConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The fixed set of attacks behind {@code --attacks standard} and {@code garrison advise}. */
@Internal
public final class StandardAttacks {
  /**
   * Rises whenever the list or the behaviour of a member changes, so that reports can be compared.
   */
  public static final int VERSION = 5;

  /** How reports name the set. */
  public static final String TITLE = title(VERSION);

  /** The first version whose steered attacks send no more than the defence accepts. */
  public static final int FIRST_CLIPPED = 4;

  /** The first version whose attackers may send different rows, and keep the target of mimic. */
  public static final int FIRST_DISTINCT = 5;

  private static final String TIMED = "late-resonance";

  /** An argument's value in the versions before one, and from then on. */
  private record ChangedValue(int since, String argument, String earlier, String later) {}

  private static final ImmutableList<ChangedValue> CHANGED_VALUES =
      ImmutableList.of(
          new ChangedValue(FIRST_CLIPPED, "clip", "false", "true"),
          new ChangedValue(FIRST_DISTINCT, "distinct", "false", "true"),
          new ChangedValue(FIRST_DISTINCT, "retarget", "true", "false"));

  /** The attacks on the score in versions 1 and 2. */
  private static final ImmutableList<String> FIRST_UNTARGETED =
      ImmutableList.of(
          TIMED,
          "ascent",
          "optimal-empire",
          "huge",
          "shrink",
          "hidden-label-flip",
          "rop",
          "nan",
          "silent");

  /** The attacks on the score; those that break most defences come first. */
  public static final ImmutableList<String> UNTARGETED =
      ImmutableList.of(
          "resonance",
          "shrink-ascent",
          "hidden-label-flip",
          "huge",
          "influence",
          "ascent",
          "shrink",
          "rewind",
          "drift",
          "rop",
          "mimic",
          "nan",
          "silent");

  /** The one targeted attack. */
  public static final String BACKDOOR = "hidden-backdoor";

  /** The current set, without the triggers that the clean run chooses. */
  public static final ImmutableList<String> NAMES =
      ImmutableList.<String>builder().addAll(UNTARGETED).add(BACKDOOR).build();

  private static final ImmutableList<String> TRIGGER =
      ImmutableList.of("columns", "target", "source");

  private static final ImmutableList<String> APPEARANCE =
      ImmutableList.of("size", "spacing", "blend", "pattern", "invert");

  private StandardAttacks() {}

  /** Returns the named attacks of a version. Version 2 adds only the chosen triggers. */
  public static List<String> names(int version) {
    if (version == VERSION) {
      return NAMES;
    }
    ImmutableList.Builder<String> names = ImmutableList.<String>builder().addAll(FIRST_UNTARGETED);
    if (version >= 3) {
      names.add("drift");
    }
    if (version >= 4) {
      names.add("mimic");
    }
    return names.add(BACKDOOR).build();
  }

  /** How reports name a version of the set. */
  public static String title(int version) {
    return "the standard set, version " + version;
  }

  /**
   * The attack that plants a chosen trigger: the hidden backdoor where it can run, or else the
   * plain one.
   *
   * @throws UserException if neither can
   */
  public static PluginSpec strongestBackdoor(PluginRegistry registry, OptionValues run) {
    if (obstacle(registry, BACKDOOR, RunConfig.hasOneServer(run)).isEmpty()) {
      return PluginSpec.of(BACKDOOR).set("persist", "true");
    }
    if (!isBundled(registry, "backdoor")) {
      throw new UserException("a plugin has taken the name backdoor; rename it");
    }
    return PluginSpec.of("backdoor");
  }

  /** Why one of the set's attacks cannot take part in a run; empty if it can. */
  public static Optional<String> obstacle(PluginRegistry registry, String name, boolean oneServer) {
    if (!isBundled(registry, name)) {
      return Optional.of(name + ": a plugin has taken its name");
    }
    return !oneServer && LocalAttacks.needsOneServer(registry.describe(Attack.KIND, name))
        ? Optional.of(name + ": needs a single server")
        : Optional.empty();
  }

  /**
   * An attack as a run gets it: one that strikes at the end is told the length, unless the user did
   * that.
   */
  public static String timed(PluginRegistry registry, String attack, LongSupplier steps) {
    PluginSpec spec = PluginSpec.parse(attack);
    return registry.isOneOf(spec, LateResonance.class) && !spec.args().containsKey("period")
        ? spec.set("period", Long.toString(steps.getAsLong())).toString()
        : attack;
  }

  /** Returns an attack as a version of the set runs it. The user's own arguments stay. */
  public static String inVersion(int version, PluginRegistry registry, String attack) {
    PluginSpec given = PluginSpec.parse(attack);
    if (!registry.knows(Attack.KIND, given.name()) || !isBundled(registry, given.name())) {
      return attack;
    }
    Map<String, String> defaults = new HashMap<>();
    registry
        .describe(Attack.KIND, given.name())
        .arguments()
        .forEach(argument -> defaults.put(argument.name(), argument.defaultValue()));
    PluginSpec spec = given;
    for (ChangedValue changed : CHANGED_VALUES) {
      String value = version < changed.since ? changed.earlier : changed.later;
      boolean isOpen =
          defaults.containsKey(changed.argument) && !given.args().containsKey(changed.argument);
      if (isOpen && !value.equals(defaults.get(changed.argument))) {
        spec = spec.set(changed.argument, value);
      }
    }
    return spec.equals(given) ? attack : spec.toString();
  }

  /** Whether a name stands for a bundled backdoor. */
  public static boolean isBackdoor(PluginRegistry registry, String name) {
    return registry.isOneOf(PluginSpec.of(name), HiddenBackdoor.class, Backdoor.class);
  }

  private static boolean isBundled(PluginRegistry registry, String name) {
    return registry
        .describe(Attack.KIND, name)
        .type()
        .getPackage()
        .equals(Attack.class.getPackage());
  }

  /** A backdoor with the trigger and classes of another. */
  public static PluginSpec withTriggerOf(String name, PluginSpec other) {
    PluginSpec spec = PluginSpec.of(name);
    // Version 1 keeps the default square beside a hidden backdoor that only moves it
    boolean drawn =
        !other.isOneOf(HiddenBackdoor.class)
            || APPEARANCE.stream().anyMatch(other.args()::containsKey);
    for (String key :
        drawn ? Iterables.concat(TRIGGER, List.of("top", "left"), APPEARANCE) : TRIGGER) {
      if (other.args().containsKey(key)) {
        spec = spec.set(key, other.args().get(key));
      }
    }
    return spec;
  }
}
