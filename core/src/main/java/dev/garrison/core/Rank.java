package dev.garrison.core;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Ints;
import java.util.Map;
import java.util.Optional;

/**
 * Which of the processes of srun or mpirun this one is. Immutable.
 *
 * @param rank from 0
 * @param size number of all processes
 */
public record Rank(int rank, int size) {
  /** Variables of the rank and the size. Slurm's come last: mpirun inside a job inherits them. */
  private static final ImmutableMap<String, String> VARIABLES =
      ImmutableMap.of(
          "GARRISON_RANK",
          "GARRISON_SIZE",
          "OMPI_COMM_WORLD_RANK",
          "OMPI_COMM_WORLD_SIZE",
          "MV2_COMM_WORLD_RANK",
          "MV2_COMM_WORLD_SIZE",
          "PMI_RANK",
          "PMI_SIZE",
          "PMIX_RANK",
          "SLURM_NTASKS",
          "PALS_RANKID",
          "PMI_SIZE",
          "SLURM_PROCID",
          "SLURM_NTASKS");

  /**
   * Reads the launcher's variables. {@code GARRISON_SIZE} serves where a launcher tells no size.
   *
   * @return empty if no launcher started this process
   * @throws UserException if they make no sense
   */
  public static Optional<Rank> of(Map<String, String> environment) {
    return VARIABLES.keySet().stream()
        .filter(environment::containsKey)
        .findFirst()
        .map(name -> of(environment, name));
  }

  private static Rank of(Map<String, String> environment, String name) {
    String all =
        environment.getOrDefault(
            VARIABLES.get(name), environment.getOrDefault("GARRISON_SIZE", ""));
    Integer rank = Ints.tryParse(environment.get(name));
    Integer size = Ints.tryParse(all);
    if (rank == null || size == null || rank < 0 || rank >= size) {
      throw new UserException(
          "%s: expected a rank below the number of processes, got \"%s\" of \"%s\"; GARRISON_SIZE says that number"
              .formatted(name, environment.get(name), all));
    }
    return new Rank(rank, size);
  }
}
