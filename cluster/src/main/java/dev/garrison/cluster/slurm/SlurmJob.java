package dev.garrison.cluster.slurm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.garrison.core.Reason;
import dev.garrison.core.SlurmNodeList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** What Slurm's controller knows about the machines of a job. Any thread. */
public final class SlurmJob {
  private static final Logger LOG = LogManager.getLogger();
  private static final Pattern NODE =
      Pattern.compile("NodeName=(\\S+) .*?NodeAddr=(\\S+) NodeHostName=(\\S+)");
  private static final Pattern SHARE = Pattern.compile("\\sNodes=(\\S+) CPU_IDs=.* GRES=(.*)");
  private static final Pattern GPUS =
      Pattern.compile("\\bgpu(?::[^:(,]+)?(?::|\\(CNT:)([0-9]{1,6})(?=[(),]|$)");
  private static final SlurmJob CURRENT = new SlurmJob(System.getenv(), "scontrol");

  private final Map<String, String> environment;
  private final String scontrol;

  // Answers are kept, to spare the controller; failures are not
  private final Supplier<Map<String, String>> addresses = Suppliers.memoize(this::askAddresses);
  private final Supplier<Map<String, Integer>> gpus = Suppliers.memoize(this::askGpus);

  /** The job that {@code environment} describes, as the program {@code scontrol} sees it. */
  public SlurmJob(Map<String, String> environment, String scontrol) {
    this.environment = environment;
    this.scontrol = scontrol;
  }

  /** The job of this process. Outside a job, it has no machines. */
  public static SlurmJob current() {
    return CURRENT;
  }

  /** The {@code NodeAddr} for a node name or host name of this job; any other host unchanged. */
  public String address(String host) {
    if (InetAddresses.isInetAddress(host) || host.equals("localhost")) {
      return host;
    }
    try {
      return addresses.get().getOrDefault(host, host);
    } catch (UncheckedIOException e) {
      // As in a container without Slurm's programs; most node names are host names too
      LOG.debug("Slurm does not tell the address of {}", host, e);
      return host;
    }
  }

  /** As {@link #address(String)}, with the same port. */
  public HostAndPort address(HostAndPort node) {
    return HostAndPort.fromParts(address(node.getHost()), node.getPort());
  }

  /**
   * The number of the job's GPUs on a node.
   *
   * @throws UncheckedIOException if Slurm does not answer
   */
  public int gpus(String node) {
    return gpus.get().getOrDefault(node, 0);
  }

  private Map<String, String> askAddresses() {
    String nodes =
        environment.keySet().stream()
            .filter(name -> name.startsWith("SLURM_JOB_NODELIST"))
            .map(environment::get)
            .distinct()
            .collect(Collectors.joining(","));
    Map<String, String> found = new HashMap<>();
    Matcher node = NODE.matcher(nodes.isEmpty() ? "" : show("--oneliner", "nodes", nodes));
    while (node.find()) {
      found.put(node.group(1), node.group(2));
      found.putIfAbsent(node.group(3), node.group(2));
    }
    return found;
  }

  private Map<String, Integer> askGpus() {
    Map<String, Integer> found = new HashMap<>();
    Matcher share = SHARE.matcher(show("--details", "job", environment.get("SLURM_JOB_ID")));
    while (share.find()) {
      int count =
          GPUS.matcher(share.group(2))
              .results()
              .mapToInt(type -> Integer.parseInt(type.group(1)))
              .sum();
      SlurmNodeList.expand(share.group(1)).forEach(node -> found.putIfAbsent(node, count));
    }
    return found;
  }

  /** scontrol gives up by itself, after Slurm's MessageTimeout. */
  private String show(String format, String kind, String name) {
    try {
      Process process =
          new ProcessBuilder(scontrol, format, "show", kind, name)
              .redirectErrorStream(true)
              .start();
      String answer = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(answer.lines().findFirst().orElse("no answer"));
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException("scontrol: " + Reason.of(e), e);
    }
  }
}
