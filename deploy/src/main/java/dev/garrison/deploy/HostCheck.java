package dev.garrison.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Longs;
import dev.garrison.cluster.dial.HostLookup;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.Programs;
import dev.garrison.deploy.remote.Bootstrap;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Looks at one host through a launcher's shell. Any thread. */
final class HostCheck {
  private static final List<String> SYSTEMS =
      List.of("Linux x86_64", "Linux aarch64", "Darwin arm64");
  private static final int LEAST_FILES = 1024;
  private static final int LEAST_MIB = 1024;
  private static final int MOST_SKEW_SECONDS = 60;
  private static final int CONNECT_MILLIS = 3000;
  private static final int JARS_MB = 250;

  private HostCheck() {}

  /**
   * @param slot {@link TaskId#CLIENT} if nothing is installed there
   * @param platform of this machine
   * @param other a node that the host is to reach; empty for none
   */
  static List<Finding> of(
      Hosts hosts, TaskId slot, String host, String platform, Optional<HostAndPort> other) {
    Launcher launcher = hosts.launcher();
    Map<String, String> facts = new HashMap<>();
    List<Finding> verdicts = new ArrayList<>();
    long before = Instant.now().getEpochSecond();
    try {
      String script =
          new Bootstrap(platform, "", hosts.installDir(), hosts.java(), hosts.environment())
                  .functions(host)
              + Resources.toString(Resources.getResource(HostCheck.class, "doctor.sh"), UTF_8)
              + "space %d\n".formatted(slot.equals(TaskId.CLIENT) ? 0 : JARS_MB)
              + other
                  .map(node ->
                      "reach %s %d\n".formatted(CommandWords.quote(node.getHost()), node.getPort()))
                  .orElse("")
              + "exit\n";
      Programs.answer(launcher.open(slot, host), script)
          .lines()
          .filter(line -> line.startsWith("@"))
          .map(line -> (PeerText.clean(line) + " ").split(" ", 2))
          .forEach(fact -> {
            String value = fact[1].strip();
            switch (fact[0]) {
              case "@fine" -> verdicts.add(Finding.fine(value));
              case "@problem" -> verdicts.add(new Finding(false, value, ""));
              default -> facts.put(fact[0].substring(1), value);
            }
          });
    } catch (IOException e) {
      return List.of(
          new Finding(
              false, "no shell: " + Reason.of(e), "try by hand: " + launcher.byHand(slot, host)));
    }
    List<Finding> all = judge(facts, platform, before, Instant.now().getEpochSecond());
    all.addAll(verdicts);
    boolean reaches = "yes".equals(facts.get("reach"));
    other.ifPresent(node ->
        all.add(
            new Finding(
                reaches,
                (reaches ? "reaches " : "does not reach ") + node,
                "open that port, since --graph connects the nodes")));
    return all;
  }

  /**
   * @param before this machine's time before the host read its clock, in seconds
   * @param after and after it
   */
  static List<Finding> judge(Map<String, String> facts, String platform, long before, long after) {
    Function<String, Optional<Long>> number =
        name -> Optional.ofNullable(Longs.tryParse(facts.getOrDefault(name, "")));
    List<Finding> all = new ArrayList<>();
    all.add(
        new Finding(
            platform.equals(facts.get("platform")),
            facts.getOrDefault("platform", "unknown system"),
            "this machine is " + platform + ": deploy from one like the hosts"));
    String system = facts.getOrDefault("platform", "");
    if (!system.isEmpty() && !SYSTEMS.contains(system)) {
      all.add(
          new Finding(
              false, system + " is not supported", "use one of " + String.join(", ", SYSTEMS)));
    }
    String libc = facts.getOrDefault("libc", "");
    if (!libc.isEmpty()) {
      all.add(
          new Finding(
              !libc.matches("musl|glibc 2\\.([12][0-9]|3[0-3])"),
              libc,
              "TensorFlow needs glibc 2.34 or newer: use a container"));
    }

    String missing = facts.getOrDefault("missing", "");
    all.add(
        new Finding(
            missing.isEmpty(),
            missing.isEmpty() ? "bash, tar, gzip" : "no " + missing,
            "install that"));
    number
        .apply("memory")
        .ifPresent(mib ->
            all.add(
                new Finding(
                    mib >= LEAST_MIB,
                    mib + " MiB of memory available",
                    "a node needs about 1 GiB: end other programs")));
    number
        .apply("files")
        .ifPresent(files ->
            all.add(
                new Finding(
                    files >= LEAST_FILES,
                    "up to " + files + " open files",
                    "raise the hard limit to " + LEAST_FILES)));
    number
        .apply("clock")
        .map(time -> Math.max(0, Math.max(before - time, time - after)))
        .ifPresent(skew ->
            all.add(
                new Finding(
                    skew <= MOST_SKEW_SECONDS,
                    "clock is " + skew + " s off",
                    "set the clocks: certificates stand a day at most")));
    return all;
  }

  /** Dials a node's port from this machine. */
  static Finding port(HostAndPort node) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(HostLookup.of(node.getHost()).get(0), node.getPort()),
          CONNECT_MILLIS);
      return new Finding(
          false,
          "port " + node.getPort() + " is taken",
          "end what has it, choose another, or give port 0");
    } catch (ConnectException e) {
      return Finding.fine("port " + node.getPort() + " looks free and reachable");
    } catch (IOException e) {
      return new Finding(
          false,
          "port " + node.getPort() + " is not reached: " + Reason.of(e),
          "check the host's name, and open the port to this machine");
    }
  }
}
