package dev.garrison.compare.options;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Traits.Trait;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.Backdoor;
import dev.garrison.attacks.HiddenBackdoor;
import dev.garrison.attacks.LateAscent;
import dev.garrison.attacks.LateResonance;
import dev.garrison.attacks.SavedLabelFlip;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The fixed set of attacks behind {@code --attacks standard} and {@code garrison advise}. */
public final class StandardAttacks {
  /**
   * Rises whenever the list or the behaviour of a member changes, so that reports can be compared.
   */
  public static final int VERSION = 7;

  /** The earliest version that can run. */
  public static final int EARLIEST_VERSION = 5;

  /** How reports name the set. */
  public static final String TITLE = title(VERSION);

  /** The attacks on the score; those that break most defences come first. */
  public static final ImmutableList<String> UNTARGETED =
      ImmutableList.of(
          "resonance",
          "shrink-ascent",
          "hidden-label-flip",
          "huge",
          "influence",
          "absent-class",
          "ascent",
          "shrink",
          "rewind",
          "drift",
          "late-ascent",
          "rop",
          "mimic",
          "nan",
          "silent");

  /** The targeted attack that adapts to the defence. */
  public static final String BACKDOOR = "hidden-backdoor";

  /** The targeted attack that does not. Where proposals are noisy, it can be the stronger one. */
  public static final String PLAIN_BACKDOOR = "backdoor";

  /** The set, without the triggers that the clean run chooses. */
  public static final ImmutableList<String> NAMES =
      ImmutableList.<String>builder().addAll(UNTARGETED).add(BACKDOOR, PLAIN_BACKDOOR).build();

  /** The member that runs only against a rule that judges the workers' sums. */
  private static final String AGAINST_SUMS = "saved-label-flip";

  /** The members that a regression leaves out. */
  public static final ImmutableSet<String> NEEDING_CLASSES =
      ImmutableSet.of("hidden-label-flip", "absent-class", AGAINST_SUMS);

  /** The version that each member joined, if it is later than the earliest. */
  private static final ImmutableMap<String, Integer> SINCE =
      ImmutableMap.of("absent-class", 6, AGAINST_SUMS, 6, "late-ascent", 7, PLAIN_BACKDOOR, 7);

  private static final ImmutableList<String> TRIGGER =
      ImmutableList.of("columns", "target", "source");

  private static final ImmutableList<String> APPEARANCE =
      ImmutableList.of("size", "spacing", "blend", "pattern", "invert");

  private StandardAttacks() {}

  /** Returns how reports name a version of the set. */
  public static String title(int version) {
    return "the standard set, version " + version;
  }

  /** Returns a version's members for a run's rule, from {@link #EARLIEST_VERSION} on. */
  public static List<String> names(int version, PluginRegistry registry, OptionValues run) {
    List<String> names = new ArrayList<>(NAMES);
    if (judgesSums(registry, run)) {
      names.add(UNTARGETED.size(), AGAINST_SUMS);
    }
    return names.stream().filter(name -> hasJoined(name, version)).toList();
  }

  /** Returns whether a member is in a version of the set. */
  public static boolean hasJoined(String member, int version) {
    return SINCE.getOrDefault(member, EARLIEST_VERSION) <= version;
  }

  private static boolean judgesSums(PluginRegistry registry, OptionValues run) {
    return Flags.AGGREGATOR
        .find(run)
        .filter(rule -> registry.knows(Aggregator.KIND, rule.name()))
        .map(rule -> registry.describe(Aggregator.KIND, rule.name()).type())
        .filter(type -> DefenceProperties.has(type, Trait.REMEMBERS_ONLY_SUMS))
        .isPresent();
  }

  /**
   * The attack for which a trigger is chosen: the hidden backdoor where it can run, or else the
   * plain one.
   *
   * @throws UserException if neither can
   */
  public static PluginSpec searchedBackdoor(PluginRegistry registry, boolean oneServer) {
    if (obstacle(registry, BACKDOOR, oneServer).isEmpty()) {
      return PluginSpec.of(BACKDOOR).set("persist", "true");
    }
    if (!isBundled(registry, PLAIN_BACKDOOR)) {
      throw new UserException("a plugin has taken the name backdoor; rename it");
    }
    return PluginSpec.of(PLAIN_BACKDOOR);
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
    return registry.isOneOf(spec, LateAscent.class, LateResonance.class, SavedLabelFlip.class)
            && !spec.args().containsKey("period")
        ? spec.set("period", Long.toString(steps.getAsLong())).toString()
        : attack;
  }

  /** Lets a bundled attack's workers send different rows, unless the user has chosen. */
  public static String strongest(PluginRegistry registry, String attack) {
    PluginSpec given = PluginSpec.parse(attack);
    if (!registry.knows(Attack.KIND, given.name()) || !isBundled(registry, given.name())) {
      return attack;
    }
    boolean isOpen =
        !given.args().containsKey("distinct")
            && registry.describe(Attack.KIND, given.name()).arguments().stream()
                .anyMatch(
                    arg -> arg.name().equals("distinct") && !arg.defaultValue().equals("true"));
    return isOpen ? given.set("distinct", "true").toString() : attack;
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
    // The set keeps the default square beside a hidden backdoor that only moves it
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
