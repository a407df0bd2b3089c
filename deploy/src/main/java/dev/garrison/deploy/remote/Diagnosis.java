package dev.garrison.deploy.remote;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Explains to the user why a connection ended, with OpenSSH's own message and what to do.
 * Immutable.
 *
 * @param reason one line
 * @param remedy what to do, to be printed after a semicolon; empty if unknown
 * @param passing whether a retry a moment later may succeed
 */
record Diagnosis(String reason, String remedy, boolean passing) {
  private static final int SSH_FAILED = 255;
  private static final int SIGNALLED = 128;
  private static final int LAST_SIGNAL = 64;

  private record Known(String words, String meaning, String remedy, boolean passing) {}

  private static final String TRY = "try by hand:";
  private static final String NO_PASSWORD = "this must work without a password:";
  private static final String TURNED_AWAY = "the SSH server turned the connection away";
  private static final String NO_ROUTE = "no route to the host";
  // The first match counts, so messages that explain others come first
  private static final List<Known> KNOWN =
      List.of(
          new Known("temporary failure in name resolution", "no name server answers", TRY, true),
          new Known(
              "could not resolve hostname",
              "no such host",
              "correct --cluster, or name the host in ~/.ssh/config; try by hand:",
              false),
          new Known(
              "host identification has changed",
              "the host's key is not the known one",
              "somebody may be in between; if the host was installed anew, ssh-keygen -R and",
              false),
          new Known(
              "host key verification failed",
              "the host's key is not known",
              "look at it and accept it once with",
              false),
          new Known("permission denied", "permission denied", NO_PASSWORD, false),
          new Known("too many authentication failures", "permission denied", NO_PASSWORD, false),
          new Known("connection refused", "no SSH server answers", TRY, true),
          new Known("no route to host", NO_ROUTE, TRY, true),
          new Known("network is unreachable", NO_ROUTE, TRY, true),
          new Known("timed out", "no answer from the host", TRY, true),
          // A server with too many new connections (MaxStartups) drops some before it identifies
          // itself; the client's message then depends on how far it was
          new Known("exchange_identification", TURNED_AWAY, TRY, true),
          new Known("maxstartups", TURNED_AWAY, TRY, true),
          new Known("connection closed by", TURNED_AWAY, TRY, true),
          new Known("connection reset", TURNED_AWAY, TRY, true),
          new Known("broken pipe", "the connection was lost", TRY, true));

  /**
   * @param status of the process
   * @param said its last lines
   * @param started whether the node had already been started
   * @param byHand the command that the user can try
   */
  static Diagnosis of(int status, List<String> said, boolean started, String byHand) {
    String last = said.isEmpty() ? "" : ": " + lastMessage(said);
    if (started && status == SSH_FAILED) {
      return new Diagnosis("killed, or the connection lost" + last, "", true);
    }
    if (!started) {
      for (Known known : KNOWN) {
        for (String line : said) {
          if (line.toLowerCase(Locale.ROOT).contains(known.words())) {
            return new Diagnosis(
                known.meaning() + " (" + line.strip() + ")",
                known.remedy() + " " + byHand,
                known.passing());
          }
        }
      }
    }
    String end =
        status > SIGNALLED && status <= SIGNALLED + LAST_SIGNAL
            ? "signal " + (status - SIGNALLED)
            : "exit status " + status;
    return new Diagnosis(end + last, started ? "" : TRY + " " + byHand, false);
  }

  /** The last line, or the last paragraph that Open MPI has framed with dashes. */
  private static String lastMessage(List<String> said) {
    String last = said.get(said.size() - 1);
    List<String> before = said.subList(0, said.size() - 1);
    return last.matches("-{20,}")
        ? before.stream()
            .skip(before.lastIndexOf(last) + 1L)
            .map(String::strip)
            .collect(Collectors.joining(" "))
        : last.strip();
  }

  /** A failure that the host itself explained, or for which a retry is useless. */
  static Diagnosis lasting(String reason) {
    return new Diagnosis(reason, "", false);
  }

  /** Reason and remedy. */
  @Override
  public String toString() {
    return remedy.isEmpty() ? reason : reason + "; " + remedy;
  }
}
