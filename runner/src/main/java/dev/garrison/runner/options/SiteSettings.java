package dev.garrison.runner.options;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the operator's values for the sites' own code. A member must be able to read them all. */
final class SiteSettings {
  private static final int MOST = 64;
  private static final Pattern FORM =
      Pattern.compile("([A-Za-z_][\\w.-]{0,63})[=:](\\P{Cc}{0,200})");

  private SiteSettings() {}

  static Map<String, String> read(OptionValues options, String name) {
    Map<String, String> settings = new TreeMap<>();
    for (String given : options.all(name)) {
      Matcher form = FORM.matcher(given);
      if (!form.matches()) {
        throw UserException.expected(
            name, "KEY=VALUE like local-epochs=2, with a value of up to 200 characters", given);
      }
      if (form.group(2).matches("[^\"'].*[ ,][A-Za-z_][\\w.-]*=.*")) {
        throw UserException.expected(
            name, "each KEY=VALUE as an argument of its own, or a value in double quotes", given);
      }
      if (settings.put(form.group(1), form.group(2)) != null) {
        throw UserException.option(name, "has " + form.group(1) + " twice; give it once");
      }
    }
    if (settings.size() > MOST) {
      throw UserException.option(name, "takes up to " + MOST + " settings; give fewer");
    }
    return ImmutableSortedMap.copyOf(settings);
  }
}
