package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.INSTALL_DIR;
import static dev.garrison.deploy.DeployOptions.JAVA;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.SSH;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How a cluster's hosts were reached when it last came up. These options name programs to execute,
 * so they are kept beside the user's credentials, and never in a run's folder, which anybody may
 * have written.
 */
final class RememberedHosts {
  private static final String FILE = "hosts.json";
  private static final ImmutableSet<String> LAUNCHERS =
      ImmutableSet.of(SSH.name(), LAUNCHER.name());
  private static final ImmutableSet<String> NAMES =
      ImmutableSet.of(SSH.name(), LAUNCHER.name(), JAVA.name(), INSTALL_DIR.name(), ENV.name());

  private RememberedHosts() {}

  /** The options among these that say how hosts are reached. */
  static OptionValues among(OptionValues options) {
    return options.without(Sets.difference(options.given(), NAMES));
  }

  /** Replaces what is remembered. The cluster works without it, so a failure only warns. */
  static void write(CredentialStore store, OptionValues access) {
    try {
      if (access.given().isEmpty()) {
        Files.deleteIfExists(store.folder().resolve(FILE));
      } else {
        PrivateFolder folder = new PrivateFolder(store.folder());
        folder.create();
        folder.writeText(FILE, access.toJson() + "\n");
      }
    } catch (IOException e) {
      System.err.printf(
          "warn: garrison deploy RUN will need --%s again: %s%n",
          String.join(", --", access.given()), Reason.withFile(e));
    }
  }

  /** Adds the remembered options that a command does not replace. */
  static OptionValues complete(CredentialStore store, OptionValues given) {
    Path file = store.folder().resolve(FILE);
    String text;
    try {
      text = new PrivateFolder(store.folder()).readText(FILE).orElse("{}");
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
    OptionValues remembered;
    try {
      remembered = among(OptionValues.parse(text)).without(given.given());
    } catch (UserException e) {
      throw new UserException(file + ": " + e.getMessage(), e);
    }
    if (SSH.isGiven(given) || LAUNCHER.isGiven(given)) {
      remembered = remembered.without(LAUNCHERS);
    }
    if (!remembered.given().isEmpty()) {
      System.err.printf("using --%s from %s%n", String.join(", --", remembered.given()), file);
    }
    return remembered.with(given);
  }
}
