package dev.garrison.experiments;

import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.Batch;
import java.io.IOException;
import java.util.List;

/** Shows {@code personal_models.py} the honest workers, whose own models it scores. Thread-safe. */
final class PersonalScoring {
  private final boolean isWanted;
  private volatile List<ClientMemory> honest = List.of(ClientMemory.empty(0));

  PersonalScoring(boolean isWanted) {
    this.isWanted = isWanted;
  }

  void use(List<ClientMemory> memories) {
    honest = memories;
  }

  /** Precedes the requests of an evaluation, within the same call. */
  void send(PythonConnection python) throws IOException {
    if (isWanted) {
      List<ClientMemory> now = honest;
      python.writeText("honest-workers");
      python.writeInts(now.size());
      for (ClientMemory memory : now) {
        memory.write(python);
      }
      python.flush();
      python.readInt();
    }
  }

  /** Leaves out the examples that belong to an attacker. */
  Dataset ofHonestWorkers(Dataset examples) {
    if (!isWanted) {
      return examples;
    }
    int[] indices = new int[examples.size()];
    Batch example = new Batch(examples.shape(), 1);
    for (int place = 0; place < indices.length; place++) {
      examples.read(place, example, 0);
      indices[place] = ExampleField.index(example, 0);
    }
    int[] kept =
        PythonCaller.current()
            .call(python -> {
              send(python);
              python.writeText("scored-examples");
              python.writeList(indices);
              python.flush();
              return python.readInts();
            });
    return kept.length == indices.length ? examples : examples.subset(kept);
  }
}
