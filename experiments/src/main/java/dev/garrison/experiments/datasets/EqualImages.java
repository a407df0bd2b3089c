package dev.garrison.experiments.datasets;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.SeededPlan;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Groups the images that give a model equal inputs, whatever their files' names and bytes. Not
 * thread-safe.
 */
final class EqualImages {
  private static final Logger LOG = LogManager.getLogger();
  private static final int BATCH_SIZE = 32;

  private final DataShape shape;
  private final Framing framing;
  private final Map<HashCode, Integer> firstSeen = new HashMap<>();
  private int seen;
  private int batchStart;

  EqualImages(DataShape shape, Framing framing) {
    this.shape = shape;
    this.framing = framing;
  }

  /**
   * Returns each image's group, which is the number of the first image that equals it. The numbers
   * continue from call to call. Unlike hashes, they do not depend on a processor's rounding.
   */
  int[] groups(ImagePlaces images) {
    int[] groups = IntStream.range(seen, seen + images.size()).toArray();
    seen += groups.length;
    BatchPlan plan = SeededPlan.single(slot -> batchStart + slot);
    try (BatchStream stream =
        ImageCache.SHARED.stream(images, plan, framing, shape.input().get(0))) {
      for (int from = 0; from < groups.length; from += BATCH_SIZE) {
        assign(stream, groups, from, Math.min(BATCH_SIZE, groups.length - from));
      }
    }
    return groups;
  }

  private void assign(BatchStream stream, int[] groups, int from, int count) {
    Batch batch = new Batch(shape, count);
    batchStart = from;
    try {
      stream.read(0, batch);
    } catch (UserException e) {
      if (count == 1) {
        // Training and the check of the data report it, and the check lists all such images
        LOG.debug("an unreadable image stays in a group of its own", e);
      } else {
        IntStream.range(from, from + count).forEach(index -> assign(stream, groups, index, 1));
      }
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * shape.features());
    for (int slot = 0; slot < count; slot++) {
      bytes.asFloatBuffer().put(batch.inputs(), slot * shape.features(), shape.features());
      HashCode hash = Hashing.murmur3_128().hashBytes(bytes.array());
      groups[from + slot] = firstSeen.merge(hash, groups[from + slot], Math::min);
    }
  }
}
