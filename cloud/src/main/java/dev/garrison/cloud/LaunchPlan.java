package dev.garrison.cloud;

import java.math.BigDecimal;
import java.util.List;

/**
 * What a cluster lacks, and what it will cost.
 *
 * @param config what there should be
 * @param masters how many masters are there, or coming
 * @param workers how many workers are there, or coming
 */
record LaunchPlan(CloudConfig config, int masters, int workers) {
  /**
   * @param machines of the cluster, in any state
   */
  static LaunchPlan of(CloudConfig config, List<Machine> machines) {
    return new LaunchPlan(config, count(machines, Role.MASTER), count(machines, Role.WORKER));
  }

  private static int count(List<Machine> machines, Role role) {
    return (int) machines.stream().filter(m -> m.comes() && m.role() == role).count();
  }

  /** How many machines to ask for. */
  int missing(Role role) {
    return role == Role.MASTER ? Math.max(0, 1 - masters) : Math.max(0, config.workers() - workers);
  }

  /** How many machines to ask for in all. */
  int missing() {
    return missing(Role.MASTER) + missing(Role.WORKER);
  }

  /** What is there, in words. */
  String there() {
    return Role.MASTER.count(masters) + ", " + Role.WORKER.count(workers);
  }

  /** Lines for the person who pays. */
  String text() {
    StringBuilder text = new StringBuilder();
    text.append("there: ").append(there()).append('\n');
    for (Role role : Role.values()) {
      if (missing(role) > 0) {
        text.append(
            "to ask for: %s, %s, %s%n"
                .formatted(role.count(missing(role)), config.type(role), terms()));
      }
    }
    if (config.spot() && missing(Role.MASTER) > 0) {
      text.append(
          "warn: Amazon may end a spot master, with its checkpoints; copy them away, or take method reserved\n");
    }
    if (!config.unused().isEmpty()) {
      text.append("without effect here: ").append(String.join(", ", config.unused())).append('\n');
    }
    if (missing() > 0) {
      text.append("cost: ").append(cost()).append("; disks and traffic are extra\n");
    }
    return text.toString();
  }

  private String terms() {
    if (!config.spot()) {
      return "on demand";
    }
    return config
        .spotPrice()
        .map(price -> "spot, up to $" + price.toPlainString() + " an hour each")
        .orElse("spot, up to the on demand price");
  }

  private String cost() {
    return config
        .spotPrice()
        .map(price ->
            "up to $"
                + price.multiply(BigDecimal.valueOf(missing())).stripTrailingZeros().toPlainString()
                + " an hour")
        .orElse("see Amazon's price list, https://aws.amazon.com/ec2/pricing/");
  }
}
