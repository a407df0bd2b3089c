package dev.garrison.core;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What each thread of this process did when, in the Trace Event Format that Perfetto opens. Any
 * thread. While nobody records, a span costs little more than reading the clock.
 */
public final class Timeline {
  /** Later spans are dropped: these take 50 MB as text. */
  public static final int MAXIMUM_SPANS = 500_000;

  private static final AtomicReference<Timeline> RECORDING = new AtomicReference<>();

  private record Span(String name, Thread thread, long start, long end) {}

  private final long origin = System.nanoTime();
  private final List<Span> spans = new ArrayList<>();

  private Timeline() {}

  /** Records from now on, in place of any earlier timeline. */
  public static Timeline start() {
    Timeline timeline = new Timeline();
    RECORDING.set(timeline);
    return timeline;
  }

  /**
   * Notes work of this thread that began at {@code start}, by {@link System#nanoTime}, and ends
   * now.
   */
  public static void note(String name, long start) {
    if (RECORDING.get() != null) {
      note(name, start, System.nanoTime());
    }
  }

  /** Notes work of this thread between two readings of {@link System#nanoTime}. */
  public static void note(String name, long start, long end) {
    Timeline timeline = RECORDING.get();
    if (timeline != null) {
      timeline.add(new Span(name, Thread.currentThread(), start, end));
    }
  }

  private synchronized void add(Span span) {
    if (!isFull() && span.start - origin >= 0) {
      spans.add(span);
    }
  }

  /** Whether further spans are dropped. */
  public synchronized boolean isFull() {
    return spans.size() >= MAXIMUM_SPANS;
  }

  /** Ends the recording, and returns it as JSON with times in microseconds. */
  public synchronized String finish() {
    RECORDING.compareAndSet(this, null);
    List<Thread> threads = spans.stream().map(Span::thread).distinct().toList();
    StringJoiner events = new StringJoiner(",\n", "[\n", "\n]\n");
    for (Thread thread : threads) {
      JsonObject name = new JsonObject();
      name.addProperty("name", thread.getName());
      JsonObject event = event("M", "thread_name", threads.indexOf(thread));
      event.add("args", name);
      events.add(event.toString());
    }
    for (Span span : spans) {
      JsonObject event = event("X", span.name, threads.indexOf(span.thread));
      event.addProperty("ts", (span.start - origin) / 1e3);
      event.addProperty("dur", (span.end - span.start) / 1e3);
      events.add(event.toString());
    }
    return events.toString();
  }

  private static JsonObject event(String phase, String name, int thread) {
    JsonObject event = new JsonObject();
    event.addProperty("ph", phase);
    event.addProperty("name", name);
    event.addProperty("pid", 1);
    event.addProperty("tid", thread + 2);
    return event;
  }
}
