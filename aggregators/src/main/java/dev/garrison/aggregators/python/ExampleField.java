package dev.garrison.aggregators.python;

import dev.garrison.core.Batch;
import dev.garrison.core.UserException;

/**
 * The inputs of an example that stays in Python. They say which example it is, and what attacks
 * want done to it. Each is a small whole number times the {@link #FACTOR}.
 */
public enum ExampleField {
  /** 1, unless an attack has multiplied all inputs. */
  FACTOR,
  /** The number of its data set. */
  OWNER,
  /** The upper 16 bits of its index among all examples. */
  INDEX_HIGH,
  /** The lower 16 bits. */
  INDEX_LOW,
  /** The number of its backdoor's trigger: 0 for none, 1 for the user's function. */
  TRIGGER,
  /** The number of the function that poisons its batch, from 1; 0 for none. */
  POISON;

  /** The number of inputs. */
  public static final int COUNT = values().length;

  /** The index of a batch's example among all. */
  public static int index(Batch batch, int slot) {
    return (INDEX_HIGH.of(batch, slot) << 16) + INDEX_LOW.of(batch, slot);
  }

  /** Its place in a batch's inputs. */
  @SuppressWarnings("EnumOrdinal")
  public int at(int slot) {
    return slot * COUNT + ordinal();
  }

  /**
   * Its whole number.
   *
   * @throws UserException if an attack has taken the inputs for real ones
   */
  public int of(Batch batch, int slot) {
    float factor = batch.inputs()[FACTOR.at(0)];
    float input = batch.inputs()[at(slot)];
    int value = Math.round(input / factor);
    if (factor == 0 || value * factor != input || value < 0 || (this == FACTOR && value != 1)) {
      throw new UserException(
          "the attack changes inputs, which stay in Python; write it as a function on batches");
    }
    return value;
  }
}
