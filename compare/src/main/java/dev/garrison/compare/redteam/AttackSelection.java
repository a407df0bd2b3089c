package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The attacks that {@code --attacks} stands for, with {@code all} and {@code standard} spelt out.
 *
 * @param attacks those of the sets first, beginning with the clean run
 * @param sets the names of the sets that were asked for
 * @param version that of the standard set
 * @param obstacles why a standard attack is not among them, by its name
 */
record AttackSelection(
    List<String> attacks, Set<String> sets, int version, Map<String, String> obstacles) {
  /** The clean run, and every attack that the list does not name. */
  static final String ALL = "all";

  /** The clean run and the {@link StandardAttacks}. */
  static final String STANDARD = "standard";

  /** If every step waits for all workers, this attack only costs time. */
  static final String SLOW = "slow";

  /**
   * Spells out a request's list. A plugin that has the name of a set keeps it.
   *
   * @param endless whether steps wait for all workers without a time limit
   */
  static AttackSelection of(
      RedTeamRequest request, PluginRegistry registry, BooleanSupplier endless) {
    List<String> named = new ArrayList<>(request.attacks().orElse(ImmutableList.of()));
    Set<String> sets = new HashSet<>(request.attacks().isEmpty() ? Set.of(ALL) : Set.of());
    Map<String, Integer> versions = versions();
    int version = StandardAttacks.VERSION;
    for (String set : Iterables.concat(List.of(ALL), versions.keySet())) {
      if (registry.knows(Attack.KIND, set)) {
        continue;
      }
      if (named.stream().anyMatch(attack -> attack.startsWith(set + ","))) {
        throw UserException.option(
            "attacks",
            "the set \"%s\" takes no arguments; put them after an attack, like '%s,hidden-backdoor,columns:(age=99),target:yes'"
                .formatted(set, set));
      }
      if (named.remove(set)) {
        sets.add(set.equals(ALL) ? ALL : STANDARD);
        version = versions.getOrDefault(set, version);
      }
    }
    for (String attack : named) {
      String name = PluginSpec.parse(attack).name();
      if (name.matches(STANDARD + "-\\d+") && !registry.knows(Attack.KIND, name)) {
        throw UserException.option(
            "attacks",
            name,
            "only versions %d to %d of the standard set can run; give %s"
                .formatted(StandardAttacks.EARLIEST_VERSION, StandardAttacks.VERSION, STANDARD));
      }
    }
    if (sets.isEmpty()) {
      return new AttackSelection(named, sets, version, Map.of());
    }
    // In an ensemble, an attack follows its own model
    boolean oneServer =
        RunConfig.hasOneServer(request.shared()) || RunConfig.isEnsemble(request.shared());
    List<PluginSpec> specs = named.stream().map(PluginSpec::parse).toList();
    Set<String> members = new LinkedHashSet<>();
    if (sets.contains(ALL)) {
      members.addAll(all(registry, endless.getAsBoolean(), oneServer));
      specs.forEach(spec -> members.remove(spec.name()));
    }
    members.add(RedTeamRequest.NONE);
    Map<String, String> obstacles = new LinkedHashMap<>();
    for (String name : StandardAttacks.names(version, registry, request.shared())) {
      StandardAttacks.obstacle(registry, name, oneServer)
          .ifPresent(why -> obstacles.put(name, why));
      if (sets.contains(STANDARD) && !obstacles.containsKey(name)) {
        members.add(name);
      }
    }
    Stream<String> added =
        members.stream()
            .flatMap(name -> withTriggers(registry, name, specs))
            .filter(spec -> !specs.contains(spec))
            .distinct()
            .map(PluginSpec::toString);
    return new AttackSelection(
        Stream.concat(added, named.stream()).toList(), sets, version, obstacles);
  }

  /** Returns the versions by their names, the latest last, since it contains the others. */
  private static Map<String, Integer> versions() {
    Map<String, Integer> versions = new LinkedHashMap<>();
    for (int k = StandardAttacks.EARLIEST_VERSION; k <= StandardAttacks.VERSION; k++) {
      versions.put(STANDARD + "-" + k, k);
    }
    versions.put(STANDARD, StandardAttacks.VERSION);
    return versions;
  }

  /** Whether a set asks for every family of chosen triggers that fits the data. */
  boolean choosesTriggers() {
    return !sets.isEmpty();
  }

  /** A set's backdoor tries each trigger that the list names, since a table has no default one. */
  private static Stream<PluginSpec> withTriggers(
      PluginRegistry registry, String name, List<PluginSpec> named) {
    List<PluginSpec> triggers =
        named.stream().filter(spec -> StandardAttacks.isBackdoor(registry, spec.name())).toList();
    return triggers.isEmpty() || !StandardAttacks.isBackdoor(registry, name)
        ? Stream.of(PluginSpec.of(name))
        : triggers.stream().map(other -> StandardAttacks.withTriggerOf(name, other));
  }

  /**
   * The clean run and every attack that may change a result.
   *
   * @param oneServer whether there is one model that an attack can follow
   */
  static ImmutableList<String> all(PluginRegistry registry, boolean endless, boolean oneServer) {
    ImmutableList.Builder<String> names = ImmutableList.builder();
    names.add(RedTeamRequest.NONE);
    registry.list(Attack.KIND).stream()
        // These need nodes that talk to each other
        .filter(attack -> !NeighbourhoodAttack.class.isAssignableFrom(attack.type()))
        .filter(attack -> oneServer || !LocalAttacks.needsOneServer(attack))
        .map(PluginDescription::name)
        .filter(name -> !(endless && name.equals(SLOW)))
        .forEach(names::add);
    return names.build();
  }
}
