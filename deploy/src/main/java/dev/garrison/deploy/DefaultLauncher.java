package dev.garrison.deploy;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.NodeAddresses;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.LocalLauncher;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Supplier;

/** Opens shells for loopback addresses on this machine, and for all other hosts over SSH. */
final class DefaultLauncher implements Launcher {
  private final Launcher local = new LocalLauncher();
  private final Launcher ssh;

  private DefaultLauncher(Launcher ssh) {
    this.ssh = ssh;
  }

  /**
   * @param ssh asked for only if a node needs it, since this machine may have no client
   */
  static Launcher of(Collection<HostAndPort> nodes, Supplier<Launcher> ssh) {
    long here = nodes.stream().map(HostAndPort::getHost).filter(DefaultLauncher::isHere).count();
    if (here == nodes.size()) {
      return new LocalLauncher();
    }
    return here == 0 ? ssh.get() : new DefaultLauncher(ssh.get());
  }

  @Override
  public Process open(TaskId task, String host) throws IOException {
    return (isHere(host) ? local : ssh).open(task, host);
  }

  @Override
  public String byHand(TaskId task, String host) {
    return (isHere(host) ? local : ssh).byHand(task, host);
  }

  private static boolean isHere(String host) {
    return NodeAddresses.loopback(HostAndPort.fromHost(host)).isPresent();
  }
}
