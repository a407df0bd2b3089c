package dev.garrison.cluster.wire;

import dev.garrison.cluster.codec.Codec;
import java.io.IOException;
import java.io.OutputStream;

/** A vector in the run's codec. One thread at a time. */
record CodedSource(Codec codec, CodedPieces pieces, Encoder encoder) implements PieceSource {
  /** Encodes at most a chunk of the vector. */
  interface Encoder {
    void encode(int position, int count, byte[] out);
  }

  @Override
  public void write(long from, int count, OutputStream out) throws IOException {
    byte[] chunk = new byte[codec.bytes(pieces.chunk())];
    int end = Math.toIntExact(from + count);
    for (int at = (int) from; at < end; at += pieces.chunk()) {
      int some = Math.min(pieces.chunk(), end - at);
      encoder.encode(at, some, chunk);
      out.write(chunk, 0, codec.bytes(some));
    }
  }

  @Override
  public int bytes(int count) {
    return codec.bytes(count);
  }

  @Override
  public int most() {
    return pieces.most();
  }

  @Override
  public boolean coded() {
    return true;
  }
}
