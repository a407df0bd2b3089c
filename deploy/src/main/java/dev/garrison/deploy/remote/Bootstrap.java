package dev.garrison.deploy.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import dev.garrison.core.NativeLibrary;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.deploy.launchers.CommandWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * The script that a host's shell runs. It finds a JVM and the distribution, requests the
 * distribution if it is missing, and then becomes the node. The script contains no secrets.
 * Immutable.
 *
 * @param platform output of {@code uname -sm} on the hosts that the distribution is for
 * @param distribution its id
 * @param base folder of all distributions on the host; empty for the default
 * @param java program or folder of a JVM on the host; empty to search for one
 * @param environment variables of the nodes, by name; no name begins with {@link #OWN}
 */
public record Bootstrap(
    String platform,
    String distribution,
    String base,
    String java,
    ImmutableMap<String, String> environment) {
  /** Prefix of the script's own variables; no variable in the environment may have it. */
  public static final String OWN = "garrison_";

  private static final String SCRIPT =
      UncheckedIo.get(
          () -> Resources.toString(Resources.getResource(Bootstrap.class, "bootstrap.sh"), UTF_8));
  private static final String LOWEST_PRIORITY = "nice -n 19";

  /** The system and processor of this machine, as printed by {@code uname -sm}. */
  public static String thisPlatform() throws InterruptedException {
    try {
      Process uname = new ProcessBuilder("uname", "-sm").start();
      String platform = new String(uname.getInputStream().readAllBytes(), UTF_8).strip();
      uname.waitFor();
      return platform;
    } catch (IOException e) {
      throw new UserException("uname: cannot be run here: " + Reason.of(e), e);
    }
  }

  /** For a node that takes its host's GPU of this number, modulo their count; see bin/launch. */
  Bootstrap withCard(int number) {
    ImmutableMap<String, String> variables =
        ImmutableMap.<String, String>builder()
            .putAll(environment)
            .put("GARRISON_CARD", Integer.toString(number))
            .buildKeepingLast();
    return new Bootstrap(platform, distribution, base, java, variables);
  }

  /**
   * Builds the script that starts one node. {@code %h} in the base folder is replaced by the host.
   */
  String script(Node node, List<String> jarSums) {
    StringBuilder script = new StringBuilder(functions(node.address().getHost()));
    assign(script, OWN + "jars", String.join("\n", jarSums));
    assign(script, OWN + "nice", node.lowestPriority() ? LOWEST_PRIORITY : "");
    assign(script, OWN + "main", node.mainClass());
    String arguments =
        node.arguments().stream().map(CommandWords::quote).collect(Collectors.joining(" "));
    return script + "garrison " + arguments + "\n";
  }

  /** The script's settings and functions for a host, which start nothing. */
  public String functions(String host) {
    StringBuilder script = new StringBuilder();
    // First: the shell needs it to find programs, and it cannot override the script's own variables
    environment.forEach((name, value) -> assign(script, "export " + name, value));
    assign(script, OWN + "platform", platform);
    assign(script, OWN + "gpu", NativeLibrary.isGpuBuild() ? "yes" : "");
    assign(script, OWN + "id", distribution);
    // A colon, as in IPv6 addresses, would split a class path
    assign(script, OWN + "base", base.replace("%h", host.replace(':', '-')));
    assign(script, OWN + "java", java);
    return script.append(SCRIPT).toString();
  }

  /**
   * Installs the distribution on this machine, for hosts that share its folders; not if each host
   * has a folder of its own.
   */
  public void installHere(Distribution files) throws IOException {
    String folder = base.isEmpty() ? "~/.cache/garrison" : base;
    if (!folder.contains("%h")) {
      files.install(
          Path.of(
              folder.replaceFirst(
                  "^~(?=/|$)", Matcher.quoteReplacement(System.getProperty("user.home")))));
    }
  }

  private static void assign(StringBuilder script, String name, String value) {
    script.append(name).append('=').append(CommandWords.quote(value)).append('\n');
  }
}
