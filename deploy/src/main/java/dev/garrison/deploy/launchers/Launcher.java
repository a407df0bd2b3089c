package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginKind;
import java.io.IOException;

/**
 * Opens shells on the hosts of a cluster, in which the deployer then starts the nodes. A plugin:
 * its constructor refuses arguments that cannot work, so that people learn of them before anything
 * starts. Many threads call {@link #open} and {@link #byHand} at the same time.
 */
public interface Launcher {
  /** Launchers as plugins. */
  PluginKind<Launcher> KIND = PluginKind.of("launcher", Launcher.class);

  /**
   * Starts a process on this machine whose standard input, output and error are those of a POSIX
   * shell on the host. The deployer writes commands to the shell, one of which replaces the shell
   * with the node.
   *
   * <p>The deployer ends a node by closing the standard input, so the launcher must pass on its
   * end. Nothing else may end the node, Ctrl-C in the deployer's terminal for example: {@link
   * ShieldedProcess} takes care of that. If the node does not end in time, the deployer kills the
   * process.
   *
   * <p>The process ends with the shell's exit status, or with 255 if it lost the connection. Where
   * a node does not start, the deployer shows the last line of the standard error, and explains it
   * if OpenSSH's client has the same message.
   *
   * @param task the node to be started
   * @param host its host, as the cluster specification names it; an IPv6 address has no brackets
   * @return a new process for each call; the deployer calls again when a node has ended
   * @throws IOException if the process cannot be started; people read the message
   */
  Process open(TaskId task, String host) throws IOException;

  /** The command that a person can try by hand when {@link #open} does not reach the host. */
  String byHand(TaskId task, String host);

  /**
   * Checks the addresses of a cluster, once and before anything starts. By default, all will do.
   *
   * @param nodes every node of the cluster, also those that this launcher is not asked to start
   * @throws dev.garrison.core.UserException if it cannot reach one; the message names the address
   *     and what to do
   */
  default void check(ImmutableMap<TaskId, HostAndPort> nodes) {}

  /**
   * The host at which the parameter server reaches a node that has just come up. By default, the
   * one that was named. Asked only in clusters with port 0.
   *
   * @throws IOException if the engine does not tell
   */
  default String locate(TaskId task, String host) throws IOException {
    return host;
  }

  /**
   * Whether hosts usually see this machine's folders. The deployer then installs the distribution
   * here first; a host that does not find it is still sent one.
   */
  default boolean sharesFolders() {
    return false;
  }
}
