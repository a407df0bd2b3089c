package dev.garrison.experiments.datasets;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.images.ImageTags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Batches of images, prepared by an {@link ImagePipeline} that is built when the first is asked
 * for. The pipeline is told the images of some batches ahead, and started anew when they are used
 * up or another batch is asked for than the next. No image is kept. One thread at a time.
 */
final class ImageStream implements BatchStream {
  /** Batches that the pipeline is told of at once. */
  private static final int AHEAD = 64;

  private static final long UNKNOWN = -1;
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration SAY_EVERY = Duration.ofSeconds(10);

  private final ImagePlaces images;
  private final BatchPlan plan;
  private final Framing framing;
  private ImagePipeline pipeline;
  private ImagePipeline.Display display = ImagePipeline.Display.STORED;
  private int[] indices = new int[0];
  private long next;
  private long end;

  ImageStream(ImagePlaces images, BatchPlan plan, Framing framing) {
    this.images = images;
    this.plan = plan;
    this.framing = framing;
  }

  @Override
  public void read(long number, Batch batch) {

    boolean follows = number == next && next != end && indices.length == batch.size();
    // After any failure below, nobody knows where the pipeline stands
    next = UNKNOWN;
    if (!follows) {
      start(number, batch.size(), batch.shape().input().get(0));
    }
    plan.examples(number, indices);
    try {
      pipeline.next(batch);
    } catch (RuntimeException e) {
      // What TensorFlow throws has no type in common.
      throw explained(e);
    }
    for (int slot = 0; slot < indices.length; slot++) {
      batch.targets()[slot] = images.label(indices[slot]);
    }
    next = number + 1;
  }

  private void start(long number, int size, int side) {
    int batches = Ints.saturatedCast(Math.min(AHEAD, plan.count() - number));
    indices = new int[size];
    String[] files = new String[batches * size];
    long[] offsets = new long[files.length];
    List<ImageTags> tags = new ArrayList<>();
    boolean augmented = framing == Framing.RANDOM;
    CropDraws draws = CropDraws.none(augmented ? files.length : 0);
    for (int b = 0; b < batches; b++) {
      plan.examples(number + b, indices);
      for (int slot = 0; slot < size; slot++) {
        files[b * size + slot] = images.file(indices[slot]);
        offsets[b * size + slot] = images.offset(indices[slot]);
        tags.add(images.tags(indices[slot]));
      }
      if (augmented) {
        draws.draw(plan.seed(number + b), b * size, size);
      }
    }
    ImagePipeline.Display needed =
        tags.stream().map(ImagePipeline.Display::of).reduce(display, Comparators::max);
    if (pipeline == null || needed != display) {
      close();
      display = needed;
      pipeline = new ImagePipeline(images, display, framing, side);
    }
    pipeline.start(files, offsets, tags, draws, size);
    end = number + batches;
  }

  /** Names the image of the current batch that is to blame. */
  private RuntimeException explained(RuntimeException failure) {
    for (int index : indices) {
      Optional<String> problem = problem(pipeline, images, index);
      if (problem.isPresent()) {
        return new UserException(problem.get(), failure);
      }
    }
    return failure;
  }

  /** Decodes one image; what TensorFlow says about one it cannot decode is for programmers. */
  private static Optional<String> problem(ImagePipeline pipeline, ImagePlaces images, int index) {
    String file = images.file(index);
    long offset = images.offset(index);
    try {
      pipeline.check(file, offset);
      return Optional.empty();
    } catch (RuntimeException e) {
      LOG.debug("{}", file, e);
      return Optional.of(
          offset == ImagePlaces.WHOLE_FILE ? ImageProblem.of(file) : ImageProblem.of(file, offset));
    }
  }

  /**
   * Decodes every image, on all processors, and says every few seconds how far it is.
   *
   * @return a line for each that cannot be decoded
   */
  static ImmutableList<String> check(ImagePlaces images, int side) {
    AtomicInteger done = new AtomicInteger();
    AtomicLong said = new AtomicLong(System.nanoTime());
    try (ImagePipeline pipeline =
        new ImagePipeline(images, ImagePipeline.Display.STORED, Framing.CENTER, side)) {
      return IntStream.range(0, images.size())
          .parallel()
          .peek(i -> {
            int before = done.getAndIncrement();
            long last = said.get();
            long now = System.nanoTime();
            if (now - last > SAY_EVERY.toNanos() && said.compareAndSet(last, now)) {
              LOG.info("{} of {} images read", before, images.size());
            }
          })
          .mapToObj(i -> problem(pipeline, images, i))
          .flatMap(Optional::stream)
          .collect(ImmutableList.toImmutableList());
    }
  }

  @Override
  public void close() {
    if (pipeline != null) {
      pipeline.close();
      pipeline = null;
      next = UNKNOWN;
    }
  }
}
