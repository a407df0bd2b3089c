package dev.garrison.experiments.sites;

import dev.garrison.core.UserException;

/**
 * Differential privacy bounds what one example adds to a gradient. That bound is void if adding a
 * row can move other rows across the test split, or change how their cells are read.
 */
public final class IndependentRows {

  private IndependentRows() {}

  /**
   * The same data, read so that no row affects another.
   *
   * @throws UserException if they cannot be
   */
  public static SiteData of(SiteData data) {
    require(
        data.format().isPresent(),
        data.kind() + " may scale or split its examples by each other; use csv, npz or imagenet");
    return data.format().orElseThrow().independent(data);
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new UserException("a privacy budget does not cover these data: " + otherwise);
    }
  }
}
