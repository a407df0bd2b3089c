package dev.garrison.tools.predict;

import dev.garrison.core.Failure;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.Json;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.process.Halt;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.sites.member.HomeModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The process in which one untrusted model is read and votes. {@link VoterProcess} starts it. */
public final class Voter extends ConsoleProgram {
  static final String VOTES = "votes";
  static final String CLAIMS = "claims.json";

  private Voter() {}

  /**
   * Takes the model's folder, the input, its format, whether the model is trusted, and a folder for
   * the results.
   */
  public static void main(String[] words) {
    EndOfInput.watch(() -> Halt.now(Failure.STATUS));
    System.exit(
        Program.<RuntimeException>run(() -> {
          vote(
              Path.of(words[0]),
              Path.of(words[1]),
              words[2],
              Boolean.parseBoolean(words[3]),
              Path.of(words[4]));
          return 0;
        }));
  }

  private static void vote(Path named, Path input, String format, boolean trusted, Path results)
      throws IOException {
    Path dir = HomeModels.current(named).orElse(named);
    try (TrainedModel model = Predict.load(dir, trusted)) {
      Ballot.write(model, input, format, results.resolve(VOTES));
      ModelClaims claims =
          ModelClaims.of(
              model.schema(),
              ModelClaims.Origin.of(dir.toRealPath(), model.schema()),
              ModelLinks.externalFiles(named, dir));
      Files.writeString(results.resolve(CLAIMS), Json.COMPACT.text(claims));
    }
  }
}
