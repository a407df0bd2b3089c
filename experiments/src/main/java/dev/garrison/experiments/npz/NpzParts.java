package dev.garrison.experiments.npz;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inputs, or the targets, of a file.
 *
 * @param train the training examples, or all of them
 * @param test empty if the file has no test part
 */
record NpzParts(NpyArray train, Optional<NpyArray> test) {
  /** The endings of the arrays' names: that of the training part, then that of any test part. */
  static List<String> endings(NpzFile npz) {
    Predicate<String> present =
        ending -> npz.names().stream().anyMatch(name -> name.matches("(?i)[xy]" + ending));
    return Stream.concat(
            Stream.of(present.test("_train") ? "_train" : ""),
            Stream.of("_test", "_val", "_valid", "_validation").filter(present).limit(1))
        .toList();
  }

  /** Opens the arrays that begin with x, or with y. */
  static NpzParts open(NpzFile npz, String letter) {
    List<NpyArray> arrays =
        endings(npz).stream().map(ending -> npz.array(letter + ending)).toList();
    return new NpzParts(arrays.get(0), arrays.stream().skip(1).findFirst());
  }

  Stream<NpyArray> stream() {
    return Stream.concat(Stream.of(train), test.stream());
  }

  int rows() {
    return stream().mapToInt(NpyArray::rows).sum();
  }

  /** The array of a row, where test rows follow the training rows. */
  NpyArray of(int row) {
    return row < train.rows() ? train : test.orElseThrow();
  }
}
