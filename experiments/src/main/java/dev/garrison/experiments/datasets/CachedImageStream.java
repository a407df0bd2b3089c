package dev.garrison.experiments.datasets;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.SeededPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads batches from an {@link ImageCache}, and decodes the images that it lacks. Not thread-safe.
 */
final class CachedImageStream implements BatchStream {
  private final ImageCache cache;
  private final ImagePlaces images;
  private final BatchPlan plan;
  private final Framing framing;
  private final ImageStream decoder;

  /** The indices of the images that the decoder reads next. */
  private final List<Integer> missing = new ArrayList<>();

  CachedImageStream(ImageCache cache, ImagePlaces images, BatchPlan plan, Framing framing) {
    this.cache = cache;
    this.images = images;
    this.plan = plan;
    this.framing = framing;
    decoder = new ImageStream(images, SeededPlan.single(missing::get), framing);
  }

  @Override
  public void read(long number, Batch batch) {
    int[] indices = new int[batch.size()];
    plan.examples(number, indices);
    Map<Integer, ImageCache.Key> keys = new LinkedHashMap<>();
    for (int index : indices) {
      keys.put(index, ImageCache.Key.of(images, index, framing, batch.shape().input().get(0)));
    }
    Map<Integer, float[]> examples = load(keys, batch.shape());
    for (int slot = 0; slot < indices.length; slot++) {
      float[] example = examples.get(indices[slot]);
      System.arraycopy(example, 0, batch.inputs(), slot * example.length, example.length);
      batch.targets()[slot] = images.label(indices[slot]);
    }
  }

  private Map<Integer, float[]> load(Map<Integer, ImageCache.Key> keys, DataShape shape) {
    Map<Integer, float[]> examples = new HashMap<>();
    // Workers take turns, so that no two decode the same image. One decoder uses all processors.
    synchronized (images) {
      missing.clear();
      keys.forEach((index, key) -> {
        float[] example = cache.find(key);
        if (example == null) {
          missing.add(index);
        } else {
          examples.put(index, example);
        }
      });
      if (!missing.isEmpty()) {
        Batch decoded = new Batch(shape, missing.size());
        decoder.read(0, decoded);
        int from = 0;
        for (int index : missing) {
          float[] example = Arrays.copyOfRange(decoded.inputs(), from, from + shape.features());
          examples.put(index, example);
          cache.put(keys.get(index), example);
          from += example.length;
        }
      }
    }
    return examples;
  }

  @Override
  public void close() {
    decoder.close();
  }
}
