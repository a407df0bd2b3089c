package dev.garrison.experiments;

import com.google.common.base.Preconditions;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What tells one dataset from another: equal for the same examples in the same order, wherever they
 * lie. Small whatever the number of examples, so that it can be sent and kept. Guards against
 * mistakes, not against forgery. Immutable.
 *
 * @param input dimensions of an example's input
 * @param classes number of classes, 0 for a regression
 * @param examples number of examples
 * @param classNames names of classes, by number; empty if classes have no names, and without those
 *     that would make it more than 10,000 characters
 * @param classSizes number of examples of each of the first 1000 classes; empty for a regression
 * @param targets hash of all targets, in order
 * @param contents hash of what the examples are
 */
public record DatasetFingerprint(
    List<Integer> input,
    int classes,
    int examples,
    List<String> classNames,
    List<Integer> classSizes,
    String targets,
    String contents) {
  private static final int CLASSES_KEPT = 1000;
  private static final int LETTERS_KEPT = 10_000;
  private static final int EXAMPLES_READ = 1000;

  /** Copies the lists. */
  public DatasetFingerprint {
    input = List.copyOf(input);
    classNames = List.copyOf(classNames.subList(0, kept(classNames)));
    classSizes = List.copyOf(classSizes);
    Preconditions.checkArgument(
        targets != null && contents != null, "targets, contents: expected two hashes, got none");
  }

  private static int kept(List<String> names) {
    int count = 0;
    int letters = 0;
    while (count < names.size() && letters + names.get(count).length() <= LETTERS_KEPT) {
      letters += names.get(count).length();
      count++;
    }
    return count;
  }

  /**
   * The fingerprint of a dataset that knows by itself what its examples are. Reads all targets.
   *
   * @param classNames by number; empty if classes have no names
   * @param contents hash of the examples in their order, such as of all pixels, or of names and
   *     sizes of files; the same on every machine, whatever its folders and its language
   */
  public static DatasetFingerprint of(Dataset data, List<String> classNames, HashCode contents) {
    Hasher targets = Hashing.murmur3_128().newHasher();
    int[] sizes = new int[data.shape().classes()];
    for (int i = 0; i < data.size(); i++) {
      float target = data.target(i);
      targets.putFloat(target);
      if (sizes.length > 0) {
        sizes[checkedClass(target, i, sizes.length)]++;
      }
    }
    return new DatasetFingerprint(
        data.shape().input(),
        data.shape().classes(),
        data.size(),
        classNames,
        IntStream.of(sizes).limit(CLASSES_KEPT).boxed().toList(),
        targets.hash().toString(),
        contents.toString());
  }

  private static int checkedClass(float target, int index, int classes) {
    if (!(target >= 0 && target < classes)) {
      throw new IllegalArgumentException(
          "target of example %s: expected a class from 0 to %s, got %s"
              .formatted(index, classes - 1, target));
    }
    return (int) target;
  }

  /**
   * The fingerprint of any dataset: all targets, and the inputs of up to 1000 examples that lie
   * evenly among all.
   */
  static DatasetFingerprint sampled(Dataset data) {
    Hasher contents = Hashing.murmur3_128().newHasher();
    Batch example = new Batch(data.shape(), 1);
    int read = Math.min(data.size(), EXAMPLES_READ);
    for (int k = 0; k < read; k++) {
      data.read((int) ((long) k * data.size() / read), example, 0);
      for (float value : example.inputs()) {
        contents.putFloat(value);
      }
    }
    return of(data, List.of(), contents.hash());
  }

  /**
   * What differs, the most harmful first.
   *
   * @param kind of examples, "training" or "test"
   */
  List<String> differences(DatasetFingerprint other, String kind, String here, String there) {
    List<String> found = new ArrayList<>();
    className(other, here, there).ifPresent(found::add);
    if (!shape().equals(other.shape())) {
      found.add("examples are %s %s, %s %s".formatted(shape(), here, other.shape(), there));
    }
    if (examples != other.examples) {
      found.add("%s %s examples %s, %s %s".formatted(examples, kind, here, other.examples, there));
    }
    for (int k = 0; k < Math.min(classSizes.size(), other.classSizes.size()); k++) {
      if (!classSizes.get(k).equals(other.classSizes.get(k))) {
        found.add(
            "class %s has %s %s examples %s, %s %s"
                .formatted(k, classSizes.get(k), kind, here, other.classSizes.get(k), there));
        break;
      }
    }
    return found.isEmpty() && !equals(other) ? List.of(rest(other, kind)) : found;
  }

  private Optional<String> className(DatasetFingerprint other, String here, String there) {
    int common = Math.min(classNames.size(), other.classNames.size());
    for (int k = 0; k < common; k++) {
      if (!classNames.get(k).equals(other.classNames.get(k))) {
        return Optional.of(
            "class %s is \"%s\" %s, \"%s\" %s"
                .formatted(k, classNames.get(k), here, other.classNames.get(k), there));
      }
    }
    if (classNames.size() == other.classNames.size()) {
      return Optional.empty();
    }
    boolean more = classNames.size() > common;
    return Optional.of(
        "class %s, \"%s\", is %s, not %s"
            .formatted(
                common,
                (more ? classNames : other.classNames).get(common),
                more ? here : there,
                more ? there : here));
  }

  private String shape() {
    String sizes = String.join("x", input.stream().map(String::valueOf).toList());
    return sizes + (classes == 0 ? " with a real target" : " of " + classes + " classes");
  }

  private String rest(DatasetFingerprint other, String kind) {
    return targets.equals(other.targets)
        ? "as many " + kind + " examples with the same targets, but not the same examples"
        : "the targets of the " + kind + " examples differ";
  }
}
