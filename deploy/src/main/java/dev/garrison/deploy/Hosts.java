package dev.garrison.deploy;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.remote.Bootstrap;
import dev.garrison.deploy.remote.Distribution;
import java.io.IOException;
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
  private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=(.*)");

  static Hosts read(Arguments arguments, Launcher launcher) {
    String folder = line("install-dir", arguments);
    if (folder.indexOf(':') >= 0) {
      throw UserException.option(
          "install-dir",
          "\""
              + folder
              + "\": Java finds nothing below a folder with a colon in its"
              + " name; choose another");
    }
    return new Hosts(launcher, line("java", arguments), folder, variables(arguments));
  }

  /**
   * The script for the hosts. Installs the distribution first where they share this machine's
   * folders.
   */
  Bootstrap prepare(Distribution distribution) throws InterruptedException {
    Bootstrap bootstrap =
        new Bootstrap(Bootstrap.thisPlatform(), distribution.id(), installDir, java, environment);
    try {
      if (launcher.sharesFolders()) {
        bootstrap.installHere(distribution);
      }
    } catch (IOException e) {
      System.err.println("warn: each host is sent the distribution: " + Reason.withFile(e));
    }
    return bootstrap;
  }

  private static String line(String option, Arguments arguments) {
    String text = arguments.text(option).orElse("");
    if (text.indexOf('\n') >= 0) {
      throw UserException.option(option, "expected one line, got \"" + text + "\"");
    }
    return text;
  }

  static ImmutableMap<String, String> variables(Arguments arguments) {
    ImmutableMap.Builder<String, String> variables = ImmutableMap.builder();
    for (String text : arguments.all("env")) {
      Matcher matcher = VARIABLE.matcher(text);
      if (!matcher.matches()) {
        throw UserException.option("env", "expected NAME=VALUE, got \"" + text + "\"");
      }
      if (matcher.group(1).startsWith(Bootstrap.OWN)) {
        throw UserException.option(
            "env",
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
