package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Colour images of 32×32 pixels, kept as bytes and prepared while they are copied into a batch.
 * Immutable, any thread.
 */
final class ColourImages implements Dataset {
  private final DataShape shape;
  private final ImmutableList<ImageBlock> blocks;
  private final int[] ends;
  private final ImagePreparation preparation;
  private final boolean augmented;

  /**
   * @param classes number of classes; all labels are below
   * @param blocks at least one
   * @param augmented whether streams change images at random
   */
  ColourImages(
      int classes,
      ImmutableList<ImageBlock> blocks,
      ImagePreparation preparation,
      boolean augmented) {
    this.shape = new DataShape(preparation.inputs().shape(), classes);
    this.blocks = blocks;
    this.ends = new int[blocks.size()];
    int size = 0;
    for (int k = 0; k < ends.length; k++) {
      size += blocks.get(k).size();
      ends[k] = size;
    }
    this.preparation = preparation;
    this.augmented = augmented;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    return new Schema(preparation.inputs(), Label.of(shape));
  }

  @Override
  public int size() {
    return ends[ends.length - 1];
  }

  @Override
  public BatchStream stream(BatchPlan plan) {
    return augmented ? new Augmented(plan) : Dataset.super.stream(plan);
  }

  /** Draws anew for each batch, image by image in the order of its places. */
  private final class Augmented implements BatchStream {
    private final BatchPlan plan;
    private int[] indices = new int[0];

    Augmented(BatchPlan plan) {
      this.plan = plan;
    }

    @Override
    public void read(long number, Batch batch) {
      if (indices.length != batch.size()) {
        indices = new int[batch.size()];
      }
      plan.examples(number, indices);
      SplittableRandom draws = plan.seed(number).random();
      for (int slot = 0; slot < indices.length; slot++) {
        int index = indices[slot];
        preparation.augmented(
            block(index).pixels(), offset(index), batch.inputs(), slot * ImageBlock.BYTES, draws);
        batch.targets()[slot] = target(index);
      }
    }
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    preparation.plain(
        block(index).pixels(), offset(index), batch.inputs(), slot * ImageBlock.BYTES);
    batch.targets()[slot] = target(index);
  }

  @Override
  public float target(int index) {
    return block(index).labels()[number(index)] & 0xff;
  }

  private ImageBlock block(int index) {
    return blocks.get(blockNumber(index));
  }

  private int offset(int index) {
    return number(index) * ImageBlock.BYTES;
  }

  /** Number of an image in its block. */
  private int number(int index) {
    int block = blockNumber(index);
    return index - (ends[block] - blocks.get(block).size());
  }

  private int blockNumber(int index) {
    int block = 0;
    while (index >= ends[block]) {
      block++;
    }
    return block;
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher pixels = Hashing.murmur3_128().newHasher();
    blocks.forEach(block -> pixels.putBytes(block.pixels()));
    return DatasetFingerprint.of(this, List.of(), pixels.hash());
  }
}
