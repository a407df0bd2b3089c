package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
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
    ByteSource start = MoreFiles.asByteSource(file).slice(0, LONGEST_LINE);
    String text = new String(UncheckedIo.get(start::read), StandardCharsets.UTF_8);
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
    SortedMap<Long, EvaluationLine> lines = new TreeMap<>();
    LineFiles.read(
        file,
        text ->
            EvaluationLine.parse(text)
                .ifPresent(line -> {
                  lines.tailMap(line.step()).clear();
                  lines.put(line.step(), line);
                }));
    return ImmutableList.copyOf(lines.values());
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
