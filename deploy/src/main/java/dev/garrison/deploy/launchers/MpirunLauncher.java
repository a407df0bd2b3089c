package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Arg;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.Plugin;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Starts each node with an mpirun of its own, so that the end of one leaves the others alone. For
 * Open MPI and for MPICH's family.
 */
@Plugin(name = "mpirun", summary = "with an mpirun for each node")
public final class MpirunLauncher extends EngineLauncher {
  /** The first line of Open MPI's version, up to 4 and from 5 on. */
  private static final Pattern OPEN_MPI = Pattern.compile("\\((?:OpenRTE|Open MPI)\\) ([0-9]+)");

  /** Open MPI's major version; 0 for MPICH's family. */
  private final int openMpi;

  /**
   * @throws UserException if there is no such program, or it does not run
   */
  public MpirunLauncher(
      @Arg(name = "command", value = "mpirun", help = "mpirun and options for it") String command) {
    super(command, "install Open MPI or MPICH, or say where it is");
    try {
      Matcher version = OPEN_MPI.matcher(Programs.ask(List.of(with().get(0), "--version")));
      this.openMpi = version.find() ? Integer.parseInt(version.group(1)) : 0;
    } catch (IOException e) {
      throw new UserException(with().get(0) + " --version: " + Reason.of(e), e);
    }
  }

  @Override
  ImmutableList<String> on(TaskId task, String host) {
    if (openMpi >= 5) {
      return with("--bind-to", "none", "-np", "1", "--host", known(host));
    }
    return openMpi > 0
        ? with("-q", "--bind-to", "none", "-np", "1", "--host", known(host))
        : with("-np", "1", "-hosts", known(host));
  }

  /**
   * The words that run a command as one job, without that command. With Open MPI the job outlives a
   * rank.
   *
   * @param hosts one for each rank, rank 0's first
   */
  public ImmutableList<String> job(List<String> hosts) {
    String list = hosts.stream().map(MpirunLauncher::known).collect(Collectors.joining(","));
    String ranks = Integer.toString(hosts.size());
    return openMpi > 0
        ? with(
            "--bind-to",
            "none",
            "--oversubscribe",
            openMpi < 5 ? "--enable-recovery" : "--with-ft=ulfm",
            "-np",
            ranks,
            "--host",
            list)
        : with("-np", ranks, "-hosts", list);
  }

  /** mpirun would try SSH for most loopback addresses. */
  private static String known(String host) {
    return NodeAddresses.loopback(HostAndPort.fromHost(host)).isPresent() ? "localhost" : host;
  }

  @Override
  public boolean sharesFolders() {
    return true;
  }
}
