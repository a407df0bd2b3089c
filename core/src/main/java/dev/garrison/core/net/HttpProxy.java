package dev.garrison.core.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.garrison.core.UserException;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An HTTP proxy. It tunnels TLS with CONNECT, and so cannot read it. Immutable. */
public final class HttpProxy {
  private static final Pattern FORM =
      Pattern.compile("(?:http://)?(?:([^:/]*):([^/]*)@)?([^/@]+)/?");
  private static final Pattern RANGE = Pattern.compile("([0-9a-f.:]+)/([0-9]{1,3})");

  private final HostAndPort address;
  private final Optional<String> user;
  private final Optional<String> password;

  /**
   * Reads {@code http://[USER:PASSWORD@]HOST:PORT}.
   *
   * @param source names the text in messages, which never repeat it
   */
  public HttpProxy(String source, String text) {
    Matcher form = FORM.matcher(text);
    try {
      Preconditions.checkArgument(form.matches());
      address = HostAndPort.fromString(form.group(3)).withDefaultPort(80);
      user = decoded(form.group(1));
      password = decoded(form.group(2));
    } catch (IllegalArgumentException e) {
      throw new UserException(
          source + ": expected http://HOST:PORT or http://USER:PASSWORD@HOST:PORT", e);
    }
  }

  private static Optional<String> decoded(String part) {
    return Optional.ofNullable(part)
        .map(text -> URLDecoder.decode(text.replace("+", "%2B"), UTF_8));
  }

  /**
   * The proxy in {@code https_proxy}, unless {@code no_proxy} lists the host, its domain, or a
   * range with its address.
   */
  public static Optional<HttpProxy> of(Map<String, String> environment, String host) {
    return of(environment, "https_proxy", host);
  }

  /** The same for the proxy in another variable. */
  public static Optional<HttpProxy> of(Map<String, String> environment, String name, String host) {
    boolean exempt =
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToStream(Ascii.toLowerCase(variable(environment, "no_proxy").orElse("")))
            .anyMatch(entry -> covers(entry, host));
    return exempt
        ? Optional.empty()
        : variable(environment, name).map(text -> new HttpProxy(name, text));
  }

  private static boolean covers(String entry, String host) {
    Matcher range = RANGE.matcher(entry);
    if (range.matches()
        && InetAddresses.isInetAddress(range.group(1))
        && InetAddresses.isInetAddress(host)) {
      byte[] first = InetAddresses.forString(range.group(1)).getAddress();
      byte[] own = InetAddresses.forString(host).getAddress();
      int freeBits = Byte.SIZE * own.length - Integer.parseInt(range.group(2));
      return first.length == own.length
          && new BigInteger(1, first).xor(new BigInteger(1, own)).bitLength() <= freeBits;
    }
    return entry.equals("*")
        || ("." + Ascii.toLowerCase(host)).endsWith(entry.replaceFirst("^\\*?\\.?", "."));
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Stream.of(name, Ascii.toUpperCase(name))
        .map(key -> environment.getOrDefault(key, ""))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  /** Where it listens. */
  public HostAndPort address() {
    return address;
  }

  /** The user's name, if the proxy wants one. */
  public Optional<String> user() {
    return user;
  }

  /** That user's password. */
  public Optional<String> password() {
    return password;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
