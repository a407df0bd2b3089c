package dev.garrison.experiments.python;

import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.Arg;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Unlisted;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Has a Python function divide the whole data set, and then leaves out the examples that are held
 * out. Immutable, any thread.
 */
@Plugin(name = "python", summary = "a function of the Python program that started this run")
@Unlisted
public final class PythonPartition implements Partition {
  private static final Pattern SPEC = Pattern.compile("python,function:([^,)]+)");

  private final String function;
  private final int examples;

  /** Refuses to be built without a Python program. */
  public PythonPartition(@Arg(name = "function", help = "the function's name") String function) {
    this.function = function;
    examples = PythonTask.get().train().size();
  }

  /** Returns the function's name, if a partition is this one or is made of it. */
  static Optional<String> functionIn(PluginSpec partition) {
    return SPEC.matcher(partition.toString()).results().findFirst().map(match -> match.group(1));
  }

  /** Asks whether a function works for so many workers. Unlike in a run, its error ends nothing. */
  static boolean divides(String function, int workers, Seed seed) {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("divides");
          python.writeText(function);
          python.writeInts(workers);
          python.writeLong(seed.value());
          python.flush();
          return python.readInt() != 0;
        });
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    int[] places = new int[examples];
    Arrays.fill(places, -1);
    Batch example = new Batch(data.shape(), 1);
    for (int place = 0; place < data.size(); place++) {
      data.read(place, example, 0);
      places[ExampleField.index(example, 0)] = place;
    }
    int[][] shards = ask(workers, seed);
    for (int k = 0; k < workers; k++) {
      shards[k] = Arrays.stream(shards[k]).map(i -> places[i]).filter(i -> i >= 0).toArray();
      if (shards[k].length == 0) {
        throw new UserException(
            "%s: validation leaves worker %d no example; give it more, or lower the share"
                .formatted(function, k));
      }
    }
    return shards;
  }

  private int[][] ask(int workers, Seed seed) {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("partition");
          python.writeText(function);
          python.writeInts(workers);
          python.writeLong(seed.value());
          python.flush();
          int[][] shards = new int[workers][];
          for (int k = 0; k < workers; k++) {
            shards[k] = python.readInts();
          }
          return shards;
        });
  }
}
