package dev.garrison.runner.state;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Streams;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.process.SessionConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.train.Restore;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.TString;
import org.tensorflow.types.family.TType;

/**
 * Writes and reads one checkpoint in TensorFlow's format: two files, {@code prefix.index} and
 * {@code prefix.data-00000-of-00001}. Each call uses its own graph and session.
 */
final class CheckpointTensors {
  private static final String STEP = "global_step";
  private static final String RUN = "garrison/run";
  private static final String NAMES = "garrison/tensors";

  /** Lists the values, each of which is a string tensor of JSON. Absent before run format 9. */
  private static final String VALUES = "garrison/values";

  /** Names of the tensors that are stored in addition to the vectors. */
  static final ImmutableSet<String> RESERVED = ImmutableSet.of(STEP, RUN, NAMES, VALUES);

  private final ConfigProto config;

  CheckpointTensors(int threads) {
    config = SessionConfig.of(threads);
  }

  /**
   * @throws RuntimeException from TensorFlow, if the files cannot be written
   */
  void write(Path prefix, Checkpoint checkpoint) {
    Map<String, TType> own = new LinkedHashMap<>();
    try {
      own.put(STEP, TInt64.scalarOf(checkpoint.step()));
      own.put(RUN, TString.scalarOf(checkpoint.run()));
      own.put(NAMES, list(checkpoint.vectors().keySet()));
      own.put(VALUES, list(checkpoint.values().keySet()));
      checkpoint.values().forEach((name, json) -> own.put(name, TString.scalarOf(json)));
      Map<String, TType> tensors = new LinkedHashMap<>(own);
      checkpoint.vectors().forEach((name, vector) -> tensors.put(name, vector.tensor()));
      write(prefix, tensors);
    } finally {
      own.values().forEach(TType::close);
    }
  }

  /** Includes the reserved names, since a string tensor cannot be empty. */
  private static TString list(Set<String> names) {
    return TString.vectorOf(
        Stream.concat(RESERVED.stream(), names.stream()).toArray(String[]::new));
  }

  private void write(Path prefix, Map<String, TType> tensors) {
    try (Graph graph = Graphs.empty();
        Session session = new Session(graph, config)) {
      Ops tf = Ops.create(graph);
      Session.Runner runner = session.runner();
      List<Operand<?>> operands = new ArrayList<>();
      for (TType tensor : tensors.values()) {
        Operand<?> operand = tf.placeholder(tensor.type());
        runner.feed(operand, tensor);
        operands.add(operand);
      }
      Op save =
          tf.train.save(
              tf.constant(prefix.toString()),
              tf.array(tensors.keySet().toArray(String[]::new)),
              tf.array(wholeTensors(tensors.size())),
              operands);
      runner.addTarget(save).run().close();
    }
  }

  /**
   * @throws RuntimeException from TensorFlow, if the files are missing, damaged, or hold something
   *     else
   */
  Checkpoint read(Path prefix) {
    try (Graph graph = Graphs.empty();
        Session session = new Session(graph, config)) {
      Ops tf = Ops.create(graph);
      long step;
      String run;
      List<String> names = new ArrayList<>();
      try (Result head =
          restore(
              tf,
              session,
              prefix,
              List.of(STEP, RUN, NAMES),
              List.of(TInt64.class, TString.class, TString.class))) {
        step = ((TInt64) head.get(0)).getLong();
        run = ((TString) head.get(1)).getObject();
        ((TString) head.get(2)).scalars().forEach(name -> names.add(name.getObject()));
      }
      ImmutableSortedMap.Builder<String, String> values = ImmutableSortedMap.naturalOrder();
      if (names.contains(VALUES)) {
        List<String> listed = texts(tf, session, prefix, List.of(VALUES));
        listed.removeAll(RESERVED);
        Streams.forEachPair(
            listed.stream(), texts(tf, session, prefix, listed).stream(), values::put);
      }
      names.removeAll(RESERVED);
      ImmutableSortedMap.Builder<String, Parameters> vectors = ImmutableSortedMap.naturalOrder();
      if (!names.isEmpty()) {
        // Not closed: the checkpoint takes ownership of its tensors.
        Result result =
            restore(tf, session, prefix, names, Collections.nCopies(names.size(), TFloat32.class));
        for (int i = 0; i < names.size(); i++) {
          vectors.put(names.get(i), new Parameters((TFloat32) result.get(i)));
        }
      }
      return new Checkpoint(step, run, vectors.buildOrThrow(), values.buildOrThrow());
    }
  }

  /** Reads the elements of some string tensors. */
  private static List<String> texts(Ops tf, Session session, Path prefix, List<String> names) {
    List<String> texts = new ArrayList<>();
    if (!names.isEmpty()) {
      try (Result result =
          restore(tf, session, prefix, names, Collections.nCopies(names.size(), TString.class))) {
        for (int i = 0; i < names.size(); i++) {
          ((TString) result.get(i)).scalars().forEach(text -> texts.add(text.getObject()));
        }
      }
    }
    return texts;
  }

  private static Result restore(
      Ops tf,
      Session session,
      Path prefix,
      List<String> names,
      List<Class<? extends TType>> types) {
    Restore restore =
        tf.train.restore(
            tf.constant(prefix.toString()),
            tf.array(names.toArray(String[]::new)),
            tf.array(wholeTensors(names.size())),
            types);
    Session.Runner runner = session.runner();
    for (Output<?> tensor : restore.tensors()) {
      runner.fetch(tensor);
    }
    return runner.run();
  }

  private static String[] wholeTensors(int count) {
    return Collections.nCopies(count, "").toArray(String[]::new);
  }
}
