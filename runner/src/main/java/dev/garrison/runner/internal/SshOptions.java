package dev.garrison.runner.internal;

import com.google.common.collect.ImmutableList;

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

  private SshOptions() {}
}
