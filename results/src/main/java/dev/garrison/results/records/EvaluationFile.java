package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The evaluations of a run, one line each. A line is in the file when {@link #append} returns. One
 * thread at a time.
 */
public final class EvaluationFile implements AutoCloseable {
  /** How a line begins, with the time and the step, even if a killed run has cut it short. */
  private static final Pattern START =
      Pattern.compile("(\\d{10}(\\.\\d*)?(\\t\\d*(\\t[^\\n]*)?)?)?");

  private static final int LONGEST_LINE = 1 << 16;

  private final BufferedWriter writer;

  /**
   * Opens a file; creates it and its folders if necessary. Keeps its content, except for an
   * incomplete last line.
   */
  public EvaluationFile(Path file) throws IOException {
    writer = LineFiles.append(file);
  }

  /**
   * Removes lines of later steps from the end of a file, if it exists: a resumed run makes these
   * steps again.
   *
   * @param step updates made by the model that the run resumes from
   */
  public static void cutBack(Path file, long step) throws IOException {
    if (Files.exists(file)) {
      LineFiles.cutAfterLast(
          file, text -> EvaluationLine.parse(text).map(line -> line.step() <= step).orElse(true));
    }
  }

  /**
   * Refuses a file that begins with anything but an evaluation.
   *
   * @param option the option that names the file
   */
  public static void refuseOtherContent(String option, Path file) {
    if (!Files.isRegularFile(file) || file.toString().matches("/dev/(std...|fd/.*)")) {
      return;
    }
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(LONGEST_LINE), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int end = text.indexOf('\n');
    boolean isEvaluation =
        end < 0
            ? START.matcher(text).matches()
            : EvaluationLine.parse(text.substring(0, end))
                .filter(
                    line -> !line.metrics().isEmpty() || START.matcher(line.toString()).matches())
                .isPresent();
    if (!isEvaluation) {
      throw UserException.option(
          option, file, "holds something other than evaluations; name another file");
    }
  }

  /** Appends a line. */
  public void append(EvaluationLine line) throws IOException {
    writer.write(line + "\n");
    writer.flush();
  }

  /**
   * The lines of a file, by increasing steps. If a resumed run evaluated steps again, the later
   * lines count. Ignores lines of another format and an incomplete last line.
   *
   * @return no lines if the file does not exist
   */
  public static ImmutableList<EvaluationLine> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return ImmutableList.of();
    }
    List<EvaluationLine> lines = new ArrayList<>();
    LineFiles.read(
        file,
        text ->
            EvaluationLine.parse(text)
                .ifPresent(
                    line -> {
                      while (!lines.isEmpty()
                          && lines.get(lines.size() - 1).step() >= line.step()) {
                        lines.remove(lines.size() - 1);
                      }
                      lines.add(line);
                    }));
    return ImmutableList.copyOf(lines);
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
