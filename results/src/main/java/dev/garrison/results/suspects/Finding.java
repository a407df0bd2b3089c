package dev.garrison.results.suspects;

import dev.garrison.results.records.ProposalStats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/**
 * One piece of evidence about a worker.
 *
 * @param concern what it suggests
 * @param evidence a clause with the figures
 * @param rows the records that show it, if it comes from any
 */
public record Finding(Concern concern, String evidence, List<ProposalStats> rows) {
  Finding(Concern concern, String evidence) {
    this(concern, evidence, List.of());
  }

  /** A value to three digits, without an exponent up to a billion; empty for NaN. */
  public static String number(double value) {
    if (Math.abs(value) >= 999.5 && Math.abs(value) < 1e9) {
      return String.format(Locale.ROOT, "%,.0f", new BigDecimal(value, new MathContext(3)));
    }
    return Double.isNaN(value) ? "" : value == 0 ? "0" : String.format(Locale.ROOT, "%.3g", value);
  }

  /** A value to two decimals; empty for NaN. */
  public static String decimals(double value) {
    return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.2f", value);
  }
}
