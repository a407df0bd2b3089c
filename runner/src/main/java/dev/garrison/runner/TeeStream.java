package dev.garrison.runner;

import dev.garrison.core.files.UncheckedIo;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/**
 * Writes to the terminal and, without terminal control sequences, to a file. Carriage returns, with
 * which a progress bar redraws its line, become line breaks in the file.
 */
final class TeeStream extends OutputStream {
  private static final int ESCAPE = 0x1b;

  private enum State {
    TEXT,
    ESCAPED,
    SEQUENCE
  }

  private final OutputStream terminal;
  private final OutputStream file;
  private final Consumer<IOException> lost;
  private boolean whole = true;
  private State state = State.TEXT;

  /**
   * @param lost called once, when the file can no longer be written; output to the terminal
   *     continues
   */
  TeeStream(OutputStream terminal, OutputStream file, Consumer<IOException> lost) {
    this.terminal = terminal;
    this.file = file;
    this.lost = lost;
  }

  @Override
  public synchronized void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    terminal.write(bytes, offset, length);
    attempt(() -> {
      for (int i = 0; i < length; i++) {
        copy(bytes[offset + i]);
      }
    });
  }

  private void attempt(UncheckedIo.Action work) {
    if (whole) {
      try {
        work.run();
      } catch (IOException e) {
        whole = false;
        lost.accept(e);
      }
    }
  }

  private void copy(int b) throws IOException {
    int c = b & 0xff;
    switch (state) {
      case TEXT -> {
        if (c == ESCAPE) {
          state = State.ESCAPED;
        } else {
          file.write(c == '\r' ? '\n' : c);
        }
      }
      case ESCAPED -> state = c == '[' ? State.SEQUENCE : State.TEXT;
      case SEQUENCE -> {
        // A control sequence ends with a byte in the range @ to ~ (ECMA-48).
        if (c >= 0x40 && c <= 0x7e) {
          state = State.TEXT;
        }
      }
    }
  }

  @Override
  public synchronized void flush() throws IOException {
    terminal.flush();
    attempt(file::flush);
  }

  @Override
  public synchronized void close() throws IOException {
    flush();
    file.close();
  }
}
