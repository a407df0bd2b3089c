package dev.garrison.experiments.privacy;

import static dev.garrison.experiments.privacy.PrivacyBounds.text;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The guarantee that a member demands for everything that its site ever sends. Immutable, any
 * thread.
 *
 * @param epsilon ε
 * @param delta δ
 * @param rows a number of rows that the member declares public; if present, a noised sum is divided
 *     by the sampling rate times this number
 * @param unit what the member has named: {@link #ROW}, or the column whose groups of rows are
 *     protected; without one, single rows are
 */
public record PrivacyBudget(double epsilon, double delta, OptionalInt rows, Optional<String> unit) {
  /** The unit by which a member chooses to protect single rows. */
  public static final String ROW = "row";

  private static final int LONGEST_UNIT = 100;
  private static final Set<String> KEYS = Set.of("epsilon", "delta", "rows", "unit");

  /** Checks the {@link PrivacyBounds}. */
  public PrivacyBudget {
    PrivacyBounds.epsilon(epsilon);
    PrivacyBounds.delta(delta);
    if (rows.orElse(1) < 1 || rows.orElse(1) > 1_000_000_000) {
      throw new UserException("rows: expected 1 to 1000000000, got " + rows.getAsInt());
    }
    if (!unit.orElse("row").matches("\\P{Cc}{1," + LONGEST_UNIT + "}")) {
      throw new UserException(
          "unit: expected a column's name of 1 to %d characters, like patient"
              .formatted(LONGEST_UNIT));
    }
  }

  /** A budget for single rows. */
  public PrivacyBudget(double epsilon, double delta, OptionalInt rows) {
    this(epsilon, delta, rows, Optional.empty());
  }

  /**
   * Reads text like {@code epsilon:3,delta:1e-5,rows:600,unit:patient}, whose last two are
   * optional.
   *
   * @throws UserException if it is anything else
   */
  public static PrivacyBudget parse(String text) {
    Map<String, String> values = new HashMap<>();
    for (String part : Splitter.on(',').split(text)) {
      List<String> pair = Splitter.on(':').limit(2).trimResults().splitToList(part);
      if (pair.size() != 2
          || !KEYS.contains(pair.get(0))
          || !(pair.get(0).equals("unit")
              || pair.get(1).matches("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?"))
          || values.put(pair.get(0), pair.get(1)) != null) {
        throw malformed(text);
      }
    }
    Integer rows = Ints.tryParse(values.getOrDefault("rows", "1"));
    if (!values.containsKey("epsilon") || !values.containsKey("delta") || rows == null) {
      throw malformed(text);
    }
    return new PrivacyBudget(
        Double.parseDouble(values.get("epsilon")),
        Double.parseDouble(values.get("delta")),
        values.containsKey("rows") ? OptionalInt.of(rows) : OptionalInt.empty(),
        Optional.ofNullable(values.get("unit")));
  }

  private static UserException malformed(String text) {
    return new UserException(
        "expected a budget like epsilon:3,delta:1e-5, with an optional rows:600 and unit:patient, got \""
            + text
            + "\"");
  }

  /** Returns the column whose groups of rows are protected; empty if single rows are. */
  public Optional<String> column() {
    return unit.filter(name -> !name.equals(ROW));
  }

  /** Returns the same budget for another unit. */
  public PrivacyBudget withUnit(String name) {
    return new PrivacyBudget(epsilon, delta, rows, Optional.of(name));
  }

  /** The sum of Rényi divergences that the budget allows at an order; it may be negative. */
  double allowance(double order) {
    return epsilon - Renyi.conversion(order, delta);
  }

  @Override
  public String toString() {
    return "epsilon:"
        + text(epsilon)
        + ",delta:"
        + text(delta)
        + (rows.isPresent() ? ",rows:" + rows.getAsInt() : "")
        + unit.map(name -> ",unit:" + name).orElse("");
  }
}
