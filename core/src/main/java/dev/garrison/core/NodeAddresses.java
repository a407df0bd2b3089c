package dev.garrison.core;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The one grammar of addresses, {@code host:port}, for cluster specifications and command lines
 * alike. A host is a name ({@code worker_1}, {@code node-3.example.org}), an IPv4 address or an
 * IPv6 address in brackets ({@code [fe80::1%eth0]:7000}). Nothing is looked up.
 */
public final class NodeAddresses {
  // With underscores, which host names have though RFC 952 knows none, and never what a program
  // could take for an option
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,254}$)\\w[\\w-]{0,62}(\\.\\w[\\w-]{0,62})*\\.?");
  // A system's resolver takes 127.1 or 7 for addresses, too, which nobody means
  private static final Pattern NUMBER_LAST = Pattern.compile("(.*\\.)?[0-9]+\\.?");
  private static final Pattern ZONE = Pattern.compile("[\\w.-]+");
  private static final int NO_PORT = -1;

  private NodeAddresses() {}

  /**
   * Reads an address.
   *
   * @return with a port from 1 to 65535; the host of an IPv6 address without its brackets
   * @throws UserException if it is none; the message begins with "expected"
   */
  public static HostAndPort parse(String text) {
    HostAndPort address = parseOrFree(text);
    if (address.getPort() == 0) {
      throw new UserException(problem(text));
    }
    return address;
  }

  /** As {@link #parse(String)}; port 0 stands for a free one that the node chooses. */
  public static HostAndPort parseOrFree(String text) {
    return parseOrFree(text, NO_PORT);
  }

  /**
   * @param port of an address that names none
   */
  static HostAndPort parseOrFree(String text, int port) {
    HostAndPort address;
    try {
      address = HostAndPort.fromString(text);
      address = port == NO_PORT ? address : address.withDefaultPort(port);
    } catch (IllegalArgumentException e) {
      throw new UserException(problem(text), e);
    }
    if (!address.hasPort() || !isHost(address.getHost())) {
      throw new UserException(problem(text));
    }
    if (literal(address.getHost()).filter(InetAddress::isAnyLocalAddress).isPresent()) {
      throw new UserException(
          problem(text) + "; name the address by which others reach the machine, not all of them");
    }
    return address;
  }

  /** The loopback address that is written there; empty where others may reach it. */
  public static Optional<InetAddress> loopback(HostAndPort address) {
    return address.getHost().equalsIgnoreCase("localhost")
        ? Optional.of(InetAddress.getLoopbackAddress())
        : literal(address.getHost()).filter(InetAddress::isLoopbackAddress);
  }

  private static boolean isHost(String host) {
    return literal(host).isPresent()
        || NAME.matcher(host).matches() && !NUMBER_LAST.matcher(host).matches();
  }

  /** The address that is written there, without its zone: that may be another machine's. */
  private static Optional<InetAddress> literal(String host) {
    int percent = host.indexOf('%');
    String number = percent < 0 ? host : host.substring(0, percent);
    boolean zoned = percent >= 0;
    if (!InetAddresses.isInetAddress(number)
        || zoned
            && (!number.contains(":") || !ZONE.matcher(host.substring(percent + 1)).matches())) {
      return Optional.empty();
    }
    return Optional.of(InetAddresses.forString(number));
  }

  private static String problem(String text) {
    int colon = text.lastIndexOf(':');
    String problem = "expected \"host:port\", got \"" + text + "\"";
    String host = text.substring(0, Math.max(0, colon));
    if (host.contains(":") && InetAddresses.isInetAddress(host)) {
      return problem + "; an IPv6 address has brackets: [" + host + "]" + text.substring(colon);
    }
    return problem;
  }
}
