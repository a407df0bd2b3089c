package dev.garrison.experiments.internal.sources;

import com.google.errorprone.annotations.FormatMethod;
import dev.garrison.core.internal.Escape;
import java.util.Locale;

/**
 * The result of one check of one source.
 *
 * @param strength in standard errors, which allow for the source's size and for how much sources
 *     differ
 * @param text a clause with the figures
 */
record Evidence(Diagnosis diagnosis, double strength, String text) {
  @FormatMethod
  static Evidence of(Diagnosis diagnosis, double strength, String format, Object... values) {
    return new Evidence(diagnosis, strength, String.format(Locale.ROOT, format, values));
  }

  static String quoted(String name) {
    return '"' + Escape.excerpt(name) + '"';
  }
}
