package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.RandomIds;
import java.util.Set;

/**
 * The workers and the faulty ones among them.
 *
 * @param workers total number n
 * @param declared number f of Byzantine workers that the rule is told
 * @param byzantine ids of the b real Byzantine workers, which run {@code --attack}
 * @param local ids of the workers that run a local attack, none of them in {@code byzantine}
 * @param trusted ids of workers known to be honest, in neither of the other sets
 */
public record WorkerRoles(
    int workers,
    int declared,
    ImmutableSortedSet<Integer> byzantine,
    ImmutableSortedSet<Integer> local,
    ImmutableSortedSet<Integer> trusted) {
  private static final String REAL = Flags.NB_REAL_BYZ_WORKERS.name();
  private static final String LOCAL = Flags.NB_LOCAL_BYZ_WORKERS.name();
  private static final String BYZANTINE_IDS = Flags.BYZANTINE_IDS.name();
  private static final String LOCAL_IDS = Flags.LOCAL_ATTACK_IDS.name();
  private static final String TRUSTED_IDS = Flags.TRUSTED_WORKERS.name();

  /** The same workers, as senders of all their rows. */
  WorkerRoles sending(Copies copies) {
    return new WorkerRoles(
        copies.senders(),
        declared * copies.rowsPerWorker(),
        ImmutableSortedSet.copyOf(copies.senders(byzantine)),
        ImmutableSortedSet.copyOf(copies.senders(local)),
        ImmutableSortedSet.copyOf(copies.senders(trusted)));
  }

  /** With the Byzantine workers where they own the most batches. */
  WorkerRoles atWorst(Copies copies) {
    ImmutableSortedSet<Integer> colluding =
        ImmutableSortedSet.copyOf(copies.worst().placement(byzantine.size()).asList());
    if (!Sets.intersection(colluding, union(local, trusted)).isEmpty()) {
      throw Flags.BYZANTINE_PLACEMENT.refusal(
          "worst: the worst place of %d Byzantine workers is %s, and some of these are trusted or have"
                  .formatted(colluding.size(), colluding)
              + " a local attack; name the workers with --byzantine-ids");
    }
    return new WorkerRoles(workers, declared, colluding, local, trusted);
  }

  /** All workers that are not honest. */
  public ImmutableSortedSet<Integer> faulty() {
    return union(byzantine, local);
  }

  /**
   * Draws some of the workers at random. Many rules break ties in favour of the lowest id, so fixed
   * ids would bias results.
   *
   * @param real number to draw, at most the number of workers that are not in {@code others}
   * @param others ids that must not be drawn
   */
  public static ImmutableSortedSet<Integer> draw(
      int workers, int real, Set<Integer> others, Seed seed) {
    return RandomIds.draw(workers, real, others, seed);
  }

  static WorkerRoles read(OptionValues options, Seed seed) {
    int workers =
        Flags.NB_WORKERS.required(
            options, "give the total number of workers, like --nb-workers 11");
    int declared = Flags.NB_DECL_BYZ_WORKERS.get(options);
    int real = Flags.NB_REAL_BYZ_WORKERS.get(options);
    int local = Flags.NB_LOCAL_BYZ_WORKERS.get(options);
    if (declared > workers) {
      throw Flags.NB_DECL_BYZ_WORKERS.refusal(
          "expected at most --nb-workers " + workers + ", got " + declared);
    }
    checkHonest(workers, real, local);
    ImmutableSortedSet<Integer> trusted = ids(options, TRUSTED_IDS, workers);
    if (real + local > workers - trusted.size()) {
      throw UserException.option(
          local == 0 ? REAL : LOCAL,
          "expected at most --nb-workers %d less %d --trusted-workers%s, got %d"
              .formatted(
                  workers,
                  trusted.size(),
                  local == 0 ? "" : " less %d --%s".formatted(real, REAL),
                  local == 0 ? real : local));
    }
    ImmutableSortedSet<Integer> named =
        named(options, LOCAL_IDS, workers, local, LOCAL, trusted, TRUSTED_IDS);
    ImmutableSortedSet<Integer> byzantine =
        options.has(BYZANTINE_IDS)
            ? named(options, BYZANTINE_IDS, workers, real, REAL, trusted, TRUSTED_IDS)
            : draw(workers, real, union(trusted, named), seed.derive(RandomIds.BYZANTINE));
    refuseOverlap(LOCAL_IDS, named, byzantine, BYZANTINE_IDS);
    return new WorkerRoles(
        workers,
        declared,
        byzantine,
        options.has(LOCAL_IDS)
            ? named
            : draw(workers, local, union(trusted, byzantine), seed.derive(RandomIds.LOCAL)),
        trusted);
  }

  private static void checkHonest(int workers, int real, int local) {
    if (real >= workers) {
      throw Flags.NB_REAL_BYZ_WORKERS.refusal(
          "expected fewer than --nb-workers %d (someone must be honest), got %d"
              .formatted(workers, real));
    }
    if (local >= workers - real) {
      throw Flags.NB_LOCAL_BYZ_WORKERS.refusal(
          "expected fewer than --nb-workers %d less %d --%s (someone must be honest), got %d"
              .formatted(workers, real, REAL, local));
    }
  }

  /** The ids that an option names; none if it is not given. */
  private static ImmutableSortedSet<Integer> named(
      OptionValues options,
      String option,
      int workers,
      int count,
      String counting,
      ImmutableSortedSet<Integer> others,
      String othersOption) {
    ImmutableSortedSet<Integer> ids = ids(options, option, workers);
    if (options.has(option) && !options.has(counting)) {
      throw new UserException(
          "--%s %s: needs --%s %d as well"
              .formatted(option, options.text(option).orElse(""), counting, ids.size()));
    }
    if (options.has(option) && ids.size() != count) {
      throw UserException.option(
          option,
          "expected --%s %d different ids, got \"%s\""
              .formatted(counting, count, options.text(option).orElse("")));
    }
    refuseOverlap(option, ids, others, othersOption);
    return ids;
  }

  private static void refuseOverlap(
      String option, Set<Integer> ids, Set<Integer> others, String othersOption) {
    for (int id : ids) {
      if (others.contains(id)) {
        throw UserException.option(
            option, "worker %d is one of --%s; name another".formatted(id, othersOption));
      }
    }
  }

  private static ImmutableSortedSet<Integer> union(Set<Integer> some, Set<Integer> others) {
    return ImmutableSortedSet.copyOf(Sets.union(some, others));
  }

  /** Reads comma-separated ids, in any order; none if the option is not given. */
  private static ImmutableSortedSet<Integer> ids(OptionValues options, String option, int workers) {
    ImmutableSortedSet.Builder<Integer> ids = ImmutableSortedSet.naturalOrder();
    if (options.has(option)) {
      for (String id : options.text(option).orElse("").split(",", -1)) {
        int number = options.checkInteger(option, id.trim(), 0);
        if (number >= workers) {
          throw UserException.option(
              option, "expected ids below --nb-workers %d, got %d".formatted(workers, number));
        }
        ids.add(number);
      }
    }
    return ids.build();
  }
}
