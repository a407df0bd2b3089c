package dev.garrison.data.sources;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes and reads a list of sources' names, as the argument {@code exclude-sources} takes it. */
public final class SourceList {
  /** The reader's argument. */
  public static final String ARGUMENT = "exclude-sources";

  private SourceList() {}

  /** Joins names by plus signs. They are percent-encoded, since a name may hold any character. */
  public static String format(List<String> names) {
    return names.stream()
        .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"))
        .collect(Collectors.joining("+"));
  }

  /**
   * Splits a list at plus signs and commas. A percent sign without two hex digits stays as it is.
   */
  public static Set<String> parse(String list) {
    return Splitter.on(CharMatcher.anyOf("+,"))
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(list)
        .map(name ->
            URLDecoder.decode(
                name.replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8))
        .collect(ImmutableSet.toImmutableSet());
  }
}
