package dev.garrison.cluster.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/** A socket's bytes as they are, for {@code --insecure}. */
record PlainStream(ByteChannel socket) implements ByteStream {
  @Override
  public int read(ByteBuffer into) throws IOException {
    return socket.read(into);
  }

  @Override
  public void write(ByteBuffer from) throws IOException {
    socket.write(from);
  }
}
