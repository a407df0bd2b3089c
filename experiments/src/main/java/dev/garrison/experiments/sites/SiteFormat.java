package dev.garrison.experiments.sites;

import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.DataFormat;
import java.nio.file.Path;
import java.util.Optional;

/** A data format that a site can read by a federation's schema. */
interface SiteFormat extends DataFormat {
  /** Whether a site may give an argument beside the place. The schema decides the others. */
  boolean takes(String argument);

  /** Reads the examples; a site has a home, and stops at a column that is far off the schema. */
  Split read(SiteData source, Path schemaFile, Optional<Path> home, boolean stops);

  /** The same data as {@link IndependentRows}, or a refusal. */
  SiteData independent(SiteData data);

  /** Makes the refusals of {@link #readPrivately} that need no server's schema. */
  default void checkPrivately(SiteData source, Optional<String> unit) {}

  /** Reads independent rows under a privacy budget, with the column that groups them. */
  PrivateExamples readPrivately(SiteData source, Optional<String> unit, Path schemaFile);
}
