package dev.garrison.core.cli;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Options whose abbreviations mean what they meant in the first release that knew them. */
final class StableAbbreviations extends Options {
  private static final long serialVersionUID = 1;

  StableAbbreviations(Options options) {
    addOptions(options);
  }

  @Override
  public List<String> getMatchingOptions(String typed) {
    List<String> matches = super.getMatchingOptions(typed);
    if (matches.size() < 2) {
      return matches;
    }
    Set<String> names = getOptions().stream().map(Option::getLongOpt).collect(Collectors.toSet());
    return ReleasedOptions.of(names).stream()
        .map(added -> matches.stream().filter(added::contains).toList())
        .filter(known -> !known.isEmpty())
        .findFirst()
        .filter(known -> known.size() == 1)
        .orElse(matches);
  }
}
