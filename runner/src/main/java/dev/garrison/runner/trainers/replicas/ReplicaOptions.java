package dev.garrison.runner.trainers.replicas;

import dev.garrison.core.Arg;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.Optional;

/**
 * The servers.
 *
 * @param servers their number S
 * @param declared number f of lying ones that the others and the workers stand
 * @param lying number of those that really lie; they have the greatest ids
 * @param attack what these tell
 * @param gather steps from one exchange of models among servers to the next
 */
public record ReplicaOptions(
    @Arg(name = "servers", value = "5", min = 2, help = "number of servers, at least 3f + 2")
        int servers,
    @Arg(name = "f", value = "1", min = 0, help = "number of Byzantine servers tolerated")
        int declared,
    @Arg(name = "lying", value = "0", min = 0, help = "real number of Byzantine servers") int lying,
    @Arg(name = "attack", help = "what Byzantine servers send instead of their model")
        Optional<PluginSpec> attack,
    @Arg(
            name = "gather",
            value = "1",
            min = 1,
            help = "steps from one exchange of models among the servers to the next")
        int gather) {
  /** Checks what the servers can stand together. */
  public ReplicaOptions {
    if (servers < 3 * declared + 2) {
      throw new UserException(
          "servers: %d are too few for f:%d; take %d or more, or a smaller f"
              .formatted(servers, declared, 3 * declared + 2));
    }
    if (lying >= servers - declared) {
      throw new UserException(
          "lying: expected fewer than the %d servers that everybody waits for, got %d"
              .formatted(servers - declared, lying));
    }
    if (lying > 0 != attack.isPresent()) {
      throw new UserException("lying, attack: give both, or none of the two");
    }
  }

  /** How many models each waits for: all that are sure to come. */
  int quorum() {
    return servers - declared;
  }
}
