package dev.garrison.experiments.traits;

import java.util.Set;

/** An experiment whose small files a cluster's server sends to the nodes that lack them. */
public interface SendsFiles {
  /**
   * The arguments that name such a file or folder. A node builds the experiment with the paths of
   * its copies, which keep only their extensions and the names inside a folder.
   */
  Set<String> sentArguments();
}
