package dev.garrison.deploy.node;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings on a node's command line; none is secret.
 *
 * @param slot the node's slot in the cluster
 * @param server slot of the parameter server
 * @param cluster specification of the whole cluster, JSON
 * @param address under which other nodes reach it
 * @param insecure whether there are no certificates
 * @param plugins the user's jars and class folders
 */
public record NodeSettings(
    TaskId slot,
    TaskId server,
    String cluster,
    HostAndPort address,
    boolean insecure,
    ImmutableList<Path> plugins) {

  private static final OptionSet OPTIONS = new OptionSet();
  private static final Option<TaskId> SLOT = OPTIONS.parsed("slot", "VALUE", TaskId::parse, "");
  private static final Option<TaskId> SERVER = OPTIONS.parsed("server", "VALUE", TaskId::parse, "");
  private static final Option<String> CLUSTER = OPTIONS.one("cluster", "VALUE", "");
  private static final Option<HostAndPort> ADDRESS =
      OPTIONS.parsed("address", "VALUE", NodeAddresses::parseOrFree, "");
  private static final Option<Boolean> INSECURE = OPTIONS.flag("insecure", "");
  private static final Option<List<String>> PLUGINS = OPTIONS.many("plugins", "PATH", "");

  /**
   * Builds a node's command line.
   *
   * @param plugins the user's, relative to the distribution's folder on the host
   */
  public static ImmutableList<String> words(
      TaskId slot,
      TaskId server,
      String cluster,
      HostAndPort address,
      boolean insecure,
      List<String> plugins) {
    ImmutableList.Builder<String> words = ImmutableList.builder();
    words.add(SLOT.toString(), slot.toString());
    words.add(SERVER.toString(), server.toString());
    words.add(CLUSTER.toString(), cluster);
    words.add(ADDRESS.toString(), address.toString());
    if (insecure) {
      words.add(INSECURE.toString());
    }
    if (!plugins.isEmpty()) {
      words.add(PLUGINS.toString()).addAll(plugins);
    }
    return words.build();
  }

  static NodeSettings parse(String... words) {
    Arguments arguments = Arguments.parse(OPTIONS.options(), words);
    String remedy = "this program is started by bin/deploy";
    Path home = Path.of(System.getProperty("garrison.home", ""));
    return new NodeSettings(
        SLOT.required(arguments, remedy),
        SERVER.required(arguments, remedy),
        CLUSTER.required(arguments, remedy),
        ADDRESS.required(arguments, remedy),
        INSECURE.isGiven(arguments),
        PLUGINS.get(arguments).stream()
            .map(place -> home.resolve(Arguments.path(PLUGINS.name(), place)))
            .collect(ImmutableList.toImmutableList()));
  }
}
