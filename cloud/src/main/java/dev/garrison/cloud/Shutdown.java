package dev.garrison.cloud;

import dev.garrison.core.Failure;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Ends all machines of a cluster for good, and waits until they are gone. One thread. */
final class Shutdown {
  private final Ec2Machines machines;
  private final Orders orders;
  private final Watch watch;
  private int ending;

  /** Machines that were seen alive, and those of them whose end Amazon has accepted. */
  private final Set<String> seen = new HashSet<>();

  private final Set<String> ended = new HashSet<>();

  Shutdown(Ec2Machines machines, Orders orders, Watch watch) {
    this.machines = machines;
    this.orders = orders;
    this.watch = watch;
  }

  /**
   * Does it.
   *
   * @param consent asked before anything is lost
   * @return exit status
   */
  int run(Consent consent) throws IOException, InterruptedException {
    List<Machine> mine = orders.all(watch).stream().filter(m -> !m.goes()).toList();
    if (mine.isEmpty()) {
      System.out.println("no machine of " + machines);
      return 0;
    }
    System.err.print(machines + "\n" + Machine.table(mine));
    if (!consent.given("end them for good, with what is on their disks?")) {
      System.err.println("nothing was ended");
      return Failure.STATUS;
    }
    end(mine);
    if (!watch.until(this::isOver)) {
      System.err.printf(
          "error: %s still ending after %d min; %s%n",
          Machine.count(ending),
          watch.limit().toMinutes(),
          ended.containsAll(seen) ? "Amazon goes on with it" : "run this again");
      return Failure.STATUS;
    }
    System.out.println(Machine.count(seen.size()) + " ended");
    return 0;
  }

  /** Also ends machines that Amazon lists late, or did not know at the last attempt. */
  private void end(List<Machine> listed) {
    listed.stream().filter(machine -> !machine.goes()).forEach(machine -> seen.add(machine.id()));
    ended.addAll(machines.end(seen.stream().filter(id -> !ended.contains(id)).toList()));
  }

  private boolean isOver() {
    List<Machine> listed = machines.all();
    end(listed);
    int now =
        Math.max(
            seen.size() - ended.size(), (int) listed.stream().filter(m -> !m.isGone()).count());
    if (now != ending && now > 0) {
      System.err.println(Machine.count(now) + " still ending");
    }
    ending = now;
    return now == 0;
  }
}
