package dev.garrison.tools.predict;

import com.google.common.math.StatsAccumulator;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.votes.Plurality;
import dev.garrison.runner.training.TrainedModel;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.apache.logging.log4j.LogManager;

/**
 * One model's votes on all examples.
 *
 * @param model its name in messages
 * @param file a double per example: a position among the model's own classes, a value, or NaN
 */
record Ballot(String model, ModelClaims claims, Path file) {
  /** Writes a model's votes and returns their file. Refuses a model that has none. */
  static Path write(TrainedModel model, Path input, String tableFormat, Path file) {
    StatsAccumulator cast = new StatsAccumulator();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      model.votes(
          input,
          tableFormat,
          vote -> {
            cast.add(Double.isFinite(vote) ? 1 : 0);
            UncheckedIo.run(() -> out.writeDouble(vote));
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (cast.count() > 0 && cast.max() == 0) {
      throw new UserException("all its answers are NaN or infinite");
    }
    return file;
  }

  /** Reads votes in the terms of the whole vote's label. One thread. */
  static final class Reader implements Closeable {
    private final String model;
    private final DataInputStream in;

    private final List<String> ownClasses;

    /** The vote that each of the model's own classes stands for. */
    private final double[] positions;

    private final BitSet unknownClasses = new BitSet();
    private long unknown;
    private long missing;

    Reader(Ballot ballot, VoteClasses classes) throws IOException {
      model = ballot.model;
      ownClasses = ballot.claims.classes();
      positions = classes.votesFor(ownClasses);
      in = new DataInputStream(new BufferedInputStream(Files.newInputStream(ballot.file)));
    }

    double next() throws IOException {
      double vote = in.readDouble();
      if (positions.length == 0 && Double.isFinite(vote)) {
        return vote;
      } else if (vote >= 0 && vote < positions.length) {
        double position = positions[(int) vote];
        if (Double.isNaN(position) || position == Plurality.UNLISTED_FIRST) {
          unknownClasses.set((int) vote);
          unknown++;
        }
        return position;
      }
      missing++;
      return Double.NaN;
    }

    @Override
    public void close() throws IOException {
      in.close();
      if (unknown > 0) {
        LogManager.getLogger()
            .warn(
                "{} is a missing vote on {} of the examples: it answers another class, {}; if that is no misspelling, list all classes with --classes",
                model,
                unknown,
                VoteClasses.quoted(unknownClasses.stream().mapToObj(ownClasses::get).toList()));
      }
      if (missing > 0) {
        LogManager.getLogger()
            .warn(
                "{} is a missing vote on {} of the examples: its answer is NaN or infinite",
                model,
                missing);
      }
    }
  }
}
