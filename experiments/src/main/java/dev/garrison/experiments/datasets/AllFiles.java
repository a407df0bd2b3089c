package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Goes through several files and says at once what is wrong with any of them. */
final class AllFiles {
  private AllFiles() {}

  /**
   * Does the same with each, on the common pool's threads.
   *
   * @return results in the order of the files
   * @throws UserException with the messages of all that failed
   */
  static <F, T> ImmutableList<T> map(List<F> files, Function<F, T> action) {
    UserException[] failures = new UserException[files.size()];
    List<T> results =
        IntStream.range(0, files.size())
            .parallel()
            .mapToObj(k -> {
              try {
                return action.apply(files.get(k));
              } catch (UserException e) {
                failures[k] = e;
                return null;
              }
            })
            .toList();
    List<UserException> failed = Stream.of(failures).filter(Objects::nonNull).toList();
    if (!failed.isEmpty()) {
      throw new UserException(
          String.join("; ", Lists.transform(failed, Throwable::getMessage)), failed.get(0));
    }
    return ImmutableList.copyOf(results);
  }
}
