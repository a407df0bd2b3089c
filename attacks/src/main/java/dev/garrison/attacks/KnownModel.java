package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Batch;
import dev.garrison.core.Provided;
import dev.garrison.core.UserException;
import java.util.List;

/**
 * The model and data as colluding workers know them. A {@link ColludingAttack} gets it as a
 * parameter of its constructor, and uses it within {@code forge}, in that thread. Only a run with
 * one server provides it. Garrison implements this interface, and may add methods.
 */
@Provided("the model and the attackers' examples")
public interface KnownModel {
  /** One of the model's tensors within the vector of all parameters. */
  interface Tensor {
    /** Its name, like {@code dense1/kernel}. */
    String name();

    /** Its dimensions; the values are in row-major order. */
    List<Integer> shape();

    /** Its first coordinate. */
    int from();

    /** The coordinate after its last one. */
    int to();
  }

  /** The tensors in order, without gaps. */
  List<Tensor> layout();

  /**
   * The tensors of the last layer that has a matrix, or all if none has. In a PyTorch model, whose
   * layout is by name, they need not come last.
   */
  default List<Tensor> outputLayer() {
    List<Tensor> all = layout();
    int from =
        all.stream()
            .filter(tensor -> tensor.shape().size() > 1)
            .mapToInt(Tensor::from)
            .max()
            .orElse(0);
    return all.stream().filter(tensor -> tensor.from() >= from).toList();
  }

  /** The parameters that the workers received at this step, which must not be modified. */
  float[] parameters();

  /** The same as a row that a space can read. In a run on a device, it lies there. */
  default Row parameters(RowSpace space) {
    return Row.of(parameters());
  }

  /**
   * The number of a colluding worker's examples. A site has its own. Another worker has those that
   * the partition would give it in a run without an attack.
   *
   * @throws IllegalArgumentException if the worker does not collude at this step
   */
  int examples(int worker);

  /**
   * A new batch of a colluding worker's examples, which the caller may change.
   *
   * @param number from 0; the same worker and number give the same batch, also after a resume
   * @throws IllegalArgumentException if the worker does not collude at this step
   */
  Batch batch(int worker, long number);

  /**
   * Computes the gradient of a batch's mean loss.
   *
   * @param at {@link #parameters()}, or others of that length
   * @param batch of any size
   * @param out receives the gradient
   * @return the loss
   */
  float gradient(float[] at, Batch batch, float[] out);

  /** The same for rows of any space. In a run on a device, its rows stay there. */
  default float gradient(Row at, Batch batch, Row out) {
    float[] loss = new float[1];
    ForgedRows.writeAsArray(out, values -> loss[0] = gradient(at.values(), batch, values));
    return loss[0];
  }

  /**
   * Computes what a worker would feed into its momentum if it were honest: the gradient of its
   * {@link #batch}, or the change of its local steps. Clipping and privacy noise are left out.
   */
  void update(int worker, long number, float[] out);

  /** The same for a row of any space. */
  default void update(int worker, long number, Row out) {
    ForgedRows.writeAsArray(out, values -> update(worker, number, values));
  }

  /** The honest workers' momentum β, or 0. They keep m ← β·m + (1 − β)·update. */
  float workerMomentum();

  /**
   * Returns whether honest workers send Nesterov's look-ahead β·m + (1 − β)·update, with the new m.
   * Otherwise they send m.
   */
  default boolean workersLookAhead() {
    return false;
  }

  /** Returns the server's learning rate at this step. Plain SGD subtracts rate · aggregate. */
  default float rate() {
    throw new UserException("KnownModel.rate: the learning rate is not known here")
        .withRemedy("override rate in your KnownModel");
  }
}
