package dev.garrison.tools.predict;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.OutputPlace;
import dev.garrison.core.Reason;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.files.Durable;
import dev.garrison.core.text.Escape;
import dev.garrison.data.output.CsvWriter;
import dev.garrison.data.output.OutputEndings;
import dev.garrison.data.output.ParquetWriter;
import dev.garrison.data.output.TableWriter;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Libraries;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.sites.member.HomeModels;
import dev.garrison.sites.member.ModelOrigin;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.logging.log4j.LogManager;

/** {@code garrison predict}. Exit status 0, 1 if the machine failed, 2 for a user error. */
public final class Predict extends ConsoleProgram {
  private static final String MODEL = "RUN_OR_EXPORT";
  private static final String HEADER =
      "Applies a trained model to new examples: a run's latest checkpoint, an export, or the model in a site's home. It needs neither labels nor the training data. Several models, or those of an ensemble, vote.\n\nOptions:";
  private static final String FOOTER =
      "\nThe output has a row per example, in order: the prediction, a probability per class, and for images the file. See docs/training.md. A vote has lead and certified in place of the probabilities, or low and high for a regression. See docs/certified.md.";

  private static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison predict RUN_OR_EXPORT... --input PATH [--output FILE] [options]",
          HEADER,
          FOOTER,
          MODEL + "...");
  private static final Option<Path> INPUT =
      SYNTAX.path(
          "input", "PATH", "a table, an .npz or .npy file, an image, or a folder of images");
  private static final Option<Path> OUTPUT =
      SYNTAX.path(
          "output",
          "FILE",
          "the file to write, as Parquet if it is named so and otherwise as CSV; default: standard output");
  static final Option<String> TABLE =
      SYNTAX.one(
          "table",
          "ARGS",
          "how the table is written, like separator:tab,decimal:comma; default: detected");
  static final Option<List<String>> KEEP =
      SYNTAX.many(
          "keep",
          "COLUMN",
          "copy columns of a table, such as an ID, unchanged in front of each prediction");
  private static final Option<Boolean> JOINT =
      SYNTAX.flag(
          "joint",
          "in a site's home: use the server's model, without the site's own bias or training");
  static final Option<Boolean> TRUSTED =
      SYNTAX.flag("trusted", "allow a model that may do more than compute, such as use files");

  private static final Option<Boolean> EXACT =
      SYNTAX.with(VoteRequest.OPTIONS).unlisted().flag("keep-exact", "the same as --keep alone");

  private Predict() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    exit(() -> run(words));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(String... words) {
    return SYNTAX.run(
        words,
        arguments -> {
          predict(arguments);
          return 0;
        });
  }

  private static void predict(Arguments arguments) throws IOException {
    Path named = UserPath.parse(arguments.operand(0, MODEL, "name a run's folder or an export"));
    if (EXACT.isGiven(arguments) && !KEEP.isGiven(arguments)) {
      throw EXACT.refusal("needs --keep; name the columns to copy");
    }
    Optional<VoteRequest> vote = VoteRequest.of(arguments);
    if (JOINT.isGiven(arguments) && (vote.isPresent() || HomeModels.current(named).isEmpty())) {
      throw JOINT.refusal(
          "chooses among the models of one site's home; name only that home, or leave it out");
    }
    if (vote.isPresent()) {
      vote(arguments, vote.get());
      return;
    }
    Optional<Path> inHome =
        JOINT.isGiven(arguments) ? HomeModels.asDelivered(named) : HomeModels.current(named);
    inHome.ifPresent(export ->
        LogManager.getLogger().info("using {} ({})", export, HomeModels.describe(export)));
    Path dir = inHome.orElse(named);
    ModelOrigin.tellIfInHome(dir);
    if (ProbabilityNote.JOINT.isIn(dir)) {
      LogManager.getLogger().warn(ProbabilityNote.JOINT.text());
    }
    Path input = input(arguments, List.of(dir));
    try (TrainedModel model = load(dir, TRUSTED.isGiven(arguments))) {
      write(
          arguments,
          out -> model.write(input, TABLE.find(arguments).orElse(""), KEEP.get(arguments), out));
    }
  }

  private static void vote(Arguments arguments, VoteRequest request) throws IOException {
    Path input = input(arguments, request.folders());
    try (VotedPrediction vote = new VotedPrediction(request)) {
      write(arguments, out -> vote.write(input, out));
      vote.summary()
          .forEach((OUTPUT.find(arguments).isPresent() ? System.out : System.err)::println);
    }
  }

  static TrainedModel load(Path dir, boolean trusted) {
    return Libraries.tensorFlowDuring(
        () -> trusted ? TrainedModel.loadTrusted(dir) : TrainedModel.load(dir));
  }

  /** The input, once it is sure that the output replaces neither it nor a model. */
  private static Path input(Arguments arguments, List<Path> models) throws IOException {
    if (!INPUT.isGiven(arguments)) {
      throw INPUT.refusal("missing").withRemedy("name a table, an .npz file or a folder of images");
    }
    Path input = INPUT.find(arguments).orElse(Path.of("/dev/stdin"));
    Optional<Path> output = OUTPUT.find(arguments);
    if (output.isPresent()) {
      OutputPlace.checkFile(OUTPUT.name(), output.get());
      CommandInputs inputs = new CommandInputs().addSpec(TABLE.find(arguments).orElse(""));
      // Of a folder, only the images are read.
      if (!Files.isDirectory(input) || !output.get().toString().matches("(?i).*\\.(csv|parquet)")) {
        inputs.add(input);
      }
      Path real = output.get().toFile().getCanonicalFile().toPath();
      for (Path dir : models) {
        // A liar's link to the output must not stop a vote
        if (models.size() == 1 || real.startsWith(dir.toFile().getCanonicalFile().toPath())) {
          inputs.addModel(dir);
        }
      }
      inputs.checkFile(OUTPUT.name(), output.get());
    }
    return input;
  }

  @FunctionalInterface
  private interface Rows {
    /** Returns the number of examples. */
    long writeTo(TableWriter out) throws IOException;
  }

  private static void write(Arguments arguments, Rows table) throws IOException {
    Optional<Path> output = OUTPUT.find(arguments);
    if (output.isPresent()) {
      if (!OutputEndings.isParquet(output.get())) {
        OutputEndings.warnUnlessCsv(OUTPUT.name(), output.get(), "name a .csv or a .parquet file");
      }
      long rows = replace(output.get(), table);
      System.out.println(
          "wrote " + rows + (rows == 1 ? " prediction to " : " predictions to ") + output.get());
    } else {
      Writer out = new BufferedWriter(new OutputStreamWriter(new StandardOutput(), UTF_8));
      table.writeTo(new CsvWriter(out));
      out.flush();
    }
  }

  private static long writeCsv(Rows table, Path file) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      return table.writeTo(new CsvWriter(out));
    }
  }

  private static long writeParquet(Rows table, Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      ParquetWriter writer = new ParquetWriter(out);
      long rows = table.writeTo(writer);
      writer.finish();
      if (!writer.untypedColumns().isEmpty()) {
        LogManager.getLogger()
            .warn(
                "--keep {}: the input has no single Parquet type to copy, so the output has text or 64-bit numbers; a join may need a cast",
                Escape.oneLine(String.join(", ", writer.untypedColumns())));
      }
      return rows;
    }
  }

  /** Replaces a file once all rows are written. */
  private static long replace(Path output, Rows table) throws IOException {
    Path temporary =
        Durable.temporary(output.resolveSibling("predict-" + UUID.randomUUID()).toAbsolutePath());
    // A signal ends the process without running the finally block
    temporary.toFile().deleteOnExit();
    try {
      if (!Files.isDirectory(temporary.getParent())) {
        Durable.createFolders(temporary.getParent());
      }
      long rows =
          OutputEndings.isParquet(output)
              ? writeParquet(table, temporary)
              : writeCsv(table, temporary);
      Durable.publish(temporary, output);
      return rows;
    } catch (IOException e) {
      throw Reason.at(output, e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Unlike {@code System.out}, it reports a full disk or a closed pipe. */
  private static final class StandardOutput extends OutputStream {
    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      System.out.write(bytes, from, length);
      if (System.out.checkError()) {
        throw new IOException("standard output is closed or full");
      }
    }
  }
}
