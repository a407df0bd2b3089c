package dev.garrison.cluster.node;

import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.wire.CodedPieces;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;
import java.util.Optional;
import java.util.function.Consumer;

/** Receives the parameters of a step directly into a tensor. One thread at a time. */
final class ParametersIntake implements AutoCloseable {
  /** Bytes copied at a time. Each write to a tensor costs as much as copying some kilobytes. */
  private static final int CHUNK = 1 << 15;

  private final long step;
  private final int dimension;
  private final Optional<Codec> codec;
  private final ParameterBuffers.Filling filling;
  private final Consumer<Parameters> whole;
  private long next;

  /**
   * @param codec of the parameters; empty for floats
   * @param filling of length d
   * @param whole called with the complete parameters, which it closes
   */
  ParametersIntake(
      long step,
      int dimension,
      Optional<Codec> codec,
      ParameterBuffers.Filling filling,
      Consumer<Parameters> whole) {
    this.step = step;
    this.dimension = dimension;
    this.codec = codec;
    this.filling = filling;
    this.whole = whole;
  }

  /** Adds the next piece; returns false and ignores it if it is out of order or malformed. */
  boolean accept(IncomingPiece<?> piece) {
    int count = piece.header().count();
    if (piece.header().step() != step
        || piece.header().offset() != next
        || count > dimension - next
        || piece.header().coded() != codec.isPresent()
        || codec.isPresent() && !fits(piece, codec.get())) {
      return false;
    }
    if (codec.isPresent()) {
      decode(piece, codec.get());
    } else {
      piece.readBytes(
          CHUNK,
          (bytes, length, before) ->
              filling.writeBytes(Float.BYTES * next + before, bytes, 0, length));
    }
    next += count;
    if (isWhole()) {
      whole.accept(filling.finish());
    }
    return true;
  }

  private void decode(IncomingPiece<?> piece, Codec how) {
    Payload.Floats chunk = new Payload.Floats(new float[CodedPieces.of(how).chunk()]);
    piece.readChunks(
        how,
        (bytes, count, before) -> {
          how.decode(bytes, 0, chunk, 0, count);
          filling.write(next + before, chunk.values(), count);
        });
  }

  private boolean fits(IncomingPiece<?> piece, Codec how) {
    int count = piece.header().count();
    return (count % how.granule() == 0 || next + count == dimension)
        && piece.bytes() == how.bytes(count);
  }

  boolean isWhole() {
    return next == dimension;
  }

  @Override
  public void close() {
    filling.close();
  }
}
