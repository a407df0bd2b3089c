package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * How the files of a data set are recognised, and named to the user.
 *
 * @param experiment its name, also that of its folder in the cache
 * @param names all that is needed, for messages
 * @param inCommon folders within the common data folder that may have them, in the order to look
 * @param installed folders of the system that may have them
 * @param finder where in a folder any of the files are
 */
record WantedFiles(
    String experiment,
    String names,
    ImmutableList<String> inCommon,
    ImmutableList<Path> installed,
    Function<Path, Optional<Path>> finder) {
  /** Files that lie in the common data folder, or in the experiment's folder there. */
  WantedFiles(String experiment, String names, Function<Path, Optional<Path>> finder) {
    this(experiment, names, ImmutableList.of(experiment, ""), ImmutableList.of(), finder);
  }
}
