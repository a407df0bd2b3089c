package dev.garrison.data.leaks;

import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.splits.HeldOut;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a table's rows have been divided.
 *
 * @param division into training and test rows
 * @param method the argument {@code split}, if it is given
 * @param column the argument {@code split-by}, if it is given
 * @param keys each row's group; empty if there are none
 */
public record TestSplit(
    HeldOut division, Optional<String> method, Optional<String> column, ImmutableLongArray keys) {
  boolean isLatest() {
    return method.equals(Optional.of("latest"));
  }

  /** Ends a remedy that gives {@code split-by} a column of groups. */
  public static String inPlaceOfGroups(Optional<String> method, Optional<String> column) {
    return method.orElse("").matches("latest|random|blocks") ? inPlaceOf(method, column) : "";
  }

  /** Ends a remedy that replaces the method, and perhaps the column. */
  static String inPlaceOf(Optional<String> method, Optional<String> column) {
    String given =
        Stream.concat(
                method.map(name -> "split:" + name).stream(),
                column.map(name -> ReaderArgument.of("split-by", name)).stream())
            .collect(Collectors.joining(" and "));
    return given.isEmpty() ? "" : ", in place of " + given;
  }
}
