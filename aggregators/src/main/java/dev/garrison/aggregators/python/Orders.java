package dev.garrison.aggregators.python;

import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Instruction;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations that {@code memory.py} has yet to carry out. Each is its kind, and three lists:
 * the slots that it fills, those that it reads, and its arguments. Any thread; only {@link #write}
 * waits.
 */
@SuppressWarnings("EnumOrdinal") // Python of the same release lists the constants in this order
final class Orders {
  /** What an order does. */
  enum Kind {
    FREE,
    ZEROS,
    UPLOAD,
    DOWNLOAD,
    GATHER,
    PRODUCTS,
    SUM,
    DEFINE,
    EVALUATE,
    TOTALS
  }

  private record Program(Formula formula, boolean adds) {}

  private final Map<Program, Integer> programs = new HashMap<>();
  private ImmutableLongArray.Builder waiting = ImmutableLongArray.builder();

  /** Queues an order that has no answer. */
  synchronized void add(Kind kind, List<Long> made, List<Long> read, long... arguments) {
    append(waiting, kind, made, read, arguments);
  }

  private static void append(
      ImmutableLongArray.Builder words,
      Kind kind,
      List<Long> made,
      List<Long> read,
      long... arguments) {
    words.add(kind.ordinal());
    words.add(made.size()).addAll(made);
    words.add(read.size()).addAll(read);
    words.add(arguments.length).addAll(arguments);
  }

  /**
   * Returns the number under which Python knows a formula, and tells it of a new one.
   *
   * @param adds whether its totals are wanted, and not its rows
   */
  synchronized int number(Formula formula, boolean adds) {
    Program program = new Program(formula, adds);
    Integer known = programs.get(program);
    if (known != null) {
      return known;
    }
    int number = programs.size();
    ImmutableLongArray.Builder words = ImmutableLongArray.builder().add(number).add(adds ? 1 : 0);
    words
        .add(formula.results().size())
        .addAll(formula.results().stream().mapToLong(Integer::longValue));
    for (Instruction one : formula.instructions()) {
      words.add(one.operation().ordinal()).add(one.type().ordinal());
      words
          .add(one.operands().size())
          .addAll(one.operands().stream().mapToLong(Integer::longValue));
      words.add(Double.doubleToRawLongBits(one.value())).add(one.isScalar() ? 1 : 0);
    }
    add(Kind.DEFINE, List.of(), List.of(), words.build().toArray());
    programs.put(program, number);
    return number;
  }

  /** Writes the queued orders, if there are any. */
  void write(PythonConnection python) throws IOException {
    write(python, take().build());
  }

  /** Writes the queued orders, and then one that Python answers. */
  void write(
      PythonConnection python, Kind kind, List<Long> made, List<Long> read, long... arguments)
      throws IOException {
    ImmutableLongArray.Builder words = take();
    append(words, kind, made, read, arguments);
    write(python, words.build());
  }

  private static void write(PythonConnection python, ImmutableLongArray words) throws IOException {
    if (!words.isEmpty()) {
      python.writeText("orders");
      python.writeLongs(words.toArray());
    }
  }

  private synchronized ImmutableLongArray.Builder take() {
    ImmutableLongArray.Builder taken = waiting;
    waiting = ImmutableLongArray.builder();
    return taken;
  }
}
