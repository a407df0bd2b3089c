package dev.garrison.cloud;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.Failure;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks Amazon for the machines that a cluster lacks, and waits until all are in order. Done twice,
 * it brings nothing twice. One thread.
 */
final class Launch {
  private final Ec2Machines machines;
  private final Orders orders;
  private final CloudConfig config;
  private final Watch watch;
  private final Set<String> wanted = new HashSet<>();
  private ImmutableList<Machine> lost = ImmutableList.of();
  private String said = "";

  Launch(Ec2Machines machines, Orders orders, CloudConfig config, Watch watch) {
    this.machines = machines;
    this.orders = orders;
    this.config = config;
    this.watch = watch;
  }

  /**
   * Does it.
   *
   * @param consent asked before anything that costs money
   * @return exit status
   */
  int run(Consent consent) throws IOException, InterruptedException {
    ImmutableList<Machine> there = orders.all(watch);
    LaunchPlan plan = LaunchPlan.of(config, there);
    System.err.print(machines + "\n" + plan.text());
    if (plan.missing() > 0 && !consent.given("ask Amazon for that?")) {
      System.err.println("nothing was asked for");
      return Failure.STATUS;
    }
    there.stream().filter(Machine::comes).map(Machine::id).forEach(wanted::add);
    boolean up = false;
    boolean unheard = false;
    try (AtSignal left = new AtSignal(this::sayWhatIsLeft)) {
      order(plan, there);
      up = watch.until(this::isSettled) && lost.isEmpty();
      if (up) {
        orders.forget();
      }
    } catch (UncheckedIOException e) {
      // Amazon may have heard the question, though the answer is lost
      unheard = true;
      throw e;
    } finally {
      if (!up && (unheard || !wanted.isEmpty())) {
        sayWhatIsLeft();
      }
    }
    return up ? sayThatItIsUp() : sayWhatFailed();
  }

  /** Orders what is missing, all in one zone: traffic between zones is billed. */
  private void order(LaunchPlan plan, List<Machine> there) {
    Optional<String> zone = config.zone().or(() -> zoneOf(there));
    int ordered = 0;
    // Workers first: if there is no room for so many, no master is left alone
    for (Role role : ImmutableList.of(Role.WORKER, Role.MASTER)) {
      if (plan.missing(role) > 0) {
        orders.expect(ordered + plan.missing(role));
        try {
          List<Machine> more = machines.ask(role, plan.missing(role), zone);
          more.forEach(machine -> wanted.add(machine.id()));
          ordered += more.size();
          zone = zone.or(() -> zoneOf(more));
        } catch (AmazonException | UserException refusal) {
          orders.expect(ordered);
          throw refusal;
        }
      }
    }
  }

  private static Optional<String> zoneOf(List<Machine> some) {
    return some.stream()
        .filter(Machine::comes)
        .flatMap(machine -> machine.zone().stream())
        .findFirst();
  }

  /** Whether all machines are in order, or one will never be. */
  private boolean isSettled() {
    List<Machine> mine = machines.all().stream().filter(m -> wanted.contains(m.id())).toList();
    lost = mine.stream().filter(m -> !m.comes()).collect(ImmutableList.toImmutableList());
    List<String> running = mine.stream().filter(Machine::runs).map(Machine::id).toList();
    ImmutableSet<String> inOrder = machines.inOrder(running);
    String progress =
        "%d of %d machines run, Amazon has checked %d of them"
            .formatted(running.size(), wanted.size(), inOrder.size());
    if (!progress.equals(said)) {
      System.err.println(progress);
      said = progress;
    }
    return !lost.isEmpty() || inOrder.size() == wanted.size();
  }

  private void sayWhatIsLeft() {
    System.err.printf(
        "what was asked for runs, and costs, until \"bin/cloud shutdown %s\"%n", config.file());
  }

  private int sayThatItIsUp() {
    System.out.printf(
        "%s is up: %s; \"bin/cloud get_hosts %s\" writes down where%n",
        config.name(), Machine.count(wanted.size()), config.file());
    return 0;
  }

  private int sayWhatFailed() {
    String what =
        lost.isEmpty()
            ? "not all were in order after %d min; the same command goes on waiting"
                .formatted(watch.limit().toMinutes())
            : Joiner.on(", ").join(lost) + "; the same command asks for others";
    System.err.println("error: " + what);
    return Failure.STATUS;
  }
}
