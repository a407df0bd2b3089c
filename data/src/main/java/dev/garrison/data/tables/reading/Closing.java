package dev.garrison.data.tables.reading;

import java.util.function.Supplier;

/** Closes what a reader has opened, if the reader cannot be made. */
public final class Closing {
  private Closing() {}

  public static <T> T onFailure(Runnable closer, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (RuntimeException e) {
      closer.run();
      throw e;
    }
  }
}
