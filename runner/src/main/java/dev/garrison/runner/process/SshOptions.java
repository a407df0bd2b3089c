package dev.garrison.runner.process;

import com.google.common.collect.ImmutableList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How programs call OpenSSH's client, which nobody sits in front of then. */
public final class SshOptions {
  private static final int ALIVE_SECONDS = 15;

  /** Options for a command on another machine. */
  public static final ImmutableList<String> UNATTENDED =
      ImmutableList.of(
          "-T",
          // A host must not get access to the agent, the display or a port of this machine
          "-a",
          "-x",
          "-o",
          "ClearAllForwardings=yes",
          "-o",
          "BatchMode=yes",
          "-o",
          "ConnectTimeout=20",
          "-o",
          "ServerAliveInterval=" + ALIVE_SECONDS,
          "-o",
          "ServerAliveCountMax=" + PartitionLimit.SILENCE.toSeconds() / ALIVE_SECONDS,
          // A master connection would outlive the program
          "-o",
          "ControlMaster=no");

  private static final Pattern VERSION = Pattern.compile("OpenSSH_(\\d{1,3})\\.(\\d)");

  private SshOptions() {}

  /**
   * Returns the options that undo settings which would replace the command, or take its input and
   * output away. A client refuses an option that is newer than itself, but it cannot have that
   * setting either.
   *
   * @param version what {@code ssh -V} prints; any other text stands for version 7.6
   */
  public static ImmutableList<String> againstLoginSettings(String version) {
    Matcher found = VERSION.matcher(version);
    int tenths = found.find() ? Integer.parseInt(found.group(1) + found.group(2)) : 76;
    ImmutableList.Builder<String> options = ImmutableList.builder();
    if (tenths >= 76) {
      options.add("-o", "RemoteCommand=none");
    }
    if (tenths >= 87) {
      options.add("-o", "SessionType=default");
      options.add("-o", "StdinNull=no");
      options.add("-o", "ForkAfterAuthentication=no");
    }
    return options.build();
  }
}
