package dev.garrison.compare.sweep.grid;

import com.google.gson.JsonElement;

/** A mistake in one value of a grid. {@link Grid#read} adds the file, the line and the column. */
final class GridMistake extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient JsonElement value;

  GridMistake(JsonElement value, String message) {
    super(message);
    this.value = value;
  }

  JsonElement value() {
    return value;
  }
}
