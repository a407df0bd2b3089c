package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;

class TimelineTest {
  @Test
  void keepsOnlyWhatHappensWhileItRecords() {
    Timeline.note("before", System.nanoTime());
    Timeline timeline = Timeline.start();
    long now = System.nanoTime();
    Timeline.note("a \"b\"", now, now + 1500);
    String text = timeline.finish();
    Timeline.note("after", now);
    assertEquals(text, timeline.finish());
    JsonArray events = JsonParser.parseString(text).getAsJsonArray();
    assertEquals(2, events.size());
    JsonObject span = events.get(1).getAsJsonObject();
    assertEquals("a \"b\"", span.get("name").getAsString());
    assertEquals(1.5, span.get("dur").getAsDouble());
    assertEquals(events.get(0).getAsJsonObject().get("tid"), span.get("tid"));
  }
}
