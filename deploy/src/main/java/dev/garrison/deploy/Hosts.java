package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.INSTALL_DIR;
import static dev.garrison.deploy.DeployOptions.JAVA;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Reason;
import dev.garrison.core.cli.Option;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.LocalLauncher;
import dev.garrison.deploy.remote.Bootstrap;
import dev.garrison.deploy.remote.Deployment;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.deploy.remote.Node;
import dev.garrison.deploy.remote.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How to reach the hosts, and the settings of the nodes on them.
 *
 * @param launcher opens shells on the hosts
 * @param java path of a JVM on the hosts; empty to search for one
 * @param installDir folder of distributions on the hosts; empty for the default
 * @param environment variables of the nodes
 */
record Hosts(
    Launcher launcher, String java, String installDir, ImmutableMap<String, String> environment) {
  /** Additional time for the connection to a node. */
  private static final int CONNECTION_SECONDS = 7;

  /** How long to retry at first, since an SSH server may be busy or a host still starting. */
  private static final Duration FIRST_CONTACT = Duration.ofMinutes(1);

  private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=(.*)");

  static Hosts read(OptionValues arguments, Launcher launcher) {
    String folder = line(INSTALL_DIR, arguments);
    if (folder.indexOf(':') >= 0) {
      throw INSTALL_DIR.refusal(
          "\""
              + folder
              + "\": Java finds nothing below a folder with a colon in its"
              + " name; choose another");
    }
    return new Hosts(launcher, line(JAVA, arguments), folder, variables(arguments));
  }

  /** The files that the hosts need. This machine has the jars already. */
  Distribution distribution(Path home, List<Path> plugins) throws IOException {
    return Distribution.of(
        home.resolve("bin"), areHere() ? List.of() : DeployCommand.classPath(), plugins);
  }

  private boolean areHere() {
    return launcher instanceof LocalLauncher;
  }

  /**
   * Prepares to start nodes.
   *
   * @param lastWords the longest time that a node continues after its deployer has ended
   */
  Deployment deployment(
      List<Node> nodes, Distribution distribution, boolean restarts, Duration lastWords)
      throws InterruptedException {
    return new Deployment(
        nodes,
        launcher,
        prepare(distribution),
        distribution,
        new Progress(System.err),
        FIRST_CONTACT,
        restarts,
        lastWords.plusSeconds(CONNECTION_SECONDS));
  }

  /**
   * The script for the hosts. Installs the distribution first where they share this machine's
   * folders.
   */
  Bootstrap prepare(Distribution distribution) throws InterruptedException {
    ImmutableMap.Builder<String, String> variables = ImmutableMap.builder();
    variables.putAll(environment);
    if (areHere()) {
      variables.putAll(LentJars.variables());
    }
    Bootstrap bootstrap =
        new Bootstrap(
            Bootstrap.thisPlatform(),
            distribution.id(),
            installDir,
            java,
            variables.buildKeepingLast());
    try {
      if (launcher.sharesFolders()) {
        bootstrap.installHere(distribution);
      }
    } catch (IOException e) {
      System.err.println("each host is sent the distribution: " + Reason.withFile(e));
    }
    return bootstrap;
  }

  private static String line(Option<String> option, OptionValues arguments) {
    String text = option.find(arguments).orElse("");
    if (text.indexOf('\n') >= 0) {
      throw option.refusal("expected one line, got \"" + text + "\"");
    }
    return text;
  }

  static ImmutableMap<String, String> variables(OptionValues arguments) {
    ImmutableMap.Builder<String, String> variables = ImmutableMap.builder();
    for (String text : ENV.get(arguments)) {
      Matcher matcher = VARIABLE.matcher(text);
      if (!matcher.matches()) {
        throw ENV.refusal("expected NAME=VALUE, got \"" + text + "\"");
      }
      if (matcher.group(1).startsWith(Bootstrap.OWN)) {
        throw ENV.refusal(
            "\""
                + matcher.group(1)
                + "\": names that begin with "
                + Bootstrap.OWN
                + " are the deployer's; take another");
      }
      variables.put(matcher.group(1), matcher.group(2));
    }
    return variables.buildKeepingLast();
  }
}
