package dev.garrison.compare.options;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.OptionalDouble;

/** Options whose value is a share. */
public final class Shares {
  private Shares() {}

  /** Empty if the option is not given; refuses a value outside the closed range. */
  public static OptionalDouble read(OptionValues given, String name, double least, double most) {
    double share = given.real(name, least);
    if (!(share >= least && share <= most)) {
      throw UserException.expected(
          name, "a share from %s to %s".formatted(least, most), given.text(name).orElseThrow());
    }
    return given.has(name) ? OptionalDouble.of(share) : OptionalDouble.empty();
  }
}
