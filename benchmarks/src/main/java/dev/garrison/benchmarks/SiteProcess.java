package dev.garrison.benchmarks;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.member.SiteClient;
import dev.garrison.sites.member.SitePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Sites in a process of their own, each with its own key, model and connection. */
final class SiteProcess extends ConsoleProgram {
  private SiteProcess() {}

  /**
   * Runs them until the run is complete, or standard input ends. The words are the data and the
   * invitations.
   */
  public static void main(String[] words) throws IOException {
    System.setProperty("garrison.log", "error");
    EndOfInput.watch(() -> System.exit(1));
    PluginRegistry registry = NodeProcess.registry();
    SitePolicy policy =
        new SitePolicy(
            registry,
            new SiteData(registry, PluginSpec.parse(words[0])),
            Integer.MAX_VALUE,
            false,
            false,
            Optional.empty());
    for (String file : List.of(words).subList(1, words.length)) {
      SiteClient site =
          new SiteClient(
              Invitation.read(Path.of(file)),
              Path.of(file + ".home"),
              policy,
              Optional.empty(),
              notice -> {});
      new Thread(
              () -> {
                try {
                  site.run(Optional.empty());
                } catch (IOException | InterruptedException e) {
                  throw new IllegalStateException(e);
                }
              })
          .start();
    }
  }
}
