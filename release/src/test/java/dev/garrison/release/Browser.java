package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Headless Chromium at a phone's width. Four requests of WebDriver's protocol do not need
 * Selenium's thirty jars.
 */
final class Browser implements AutoCloseable {
  static final String TAB = "\uE004";
  static final String ENTER = "\uE007";
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final RunningProgram driver;
  private String address;

  Browser(Desk desk) throws Exception {
    int port = FreePorts.take(1)[0];
    driver =
        new RunningProgram(desk.shell("HOME=$PWD TMPDIR=$PWD exec chromedriver --port=" + port));
    driver.await("started successfully");
    address = "http://127.0.0.1:" + port + "/session";
    address +=
        "/"
            + post(
                    "",
                    JsonParser.parseString(
                        "{capabilities: {alwaysMatch: {timeouts: {script: 120000}, 'goog:chromeOptions': {args: [headless, 'no-sandbox', 'disable-dev-shm-usage'], mobileEmulation: {deviceMetrics: {width: 400, height: 800}}}}}}"))
                .getAsJsonObject()
                .get("sessionId")
                .getAsString();
  }

  void open(Object url) throws Exception {
    post("/url", Map.of("url", url.toString()));
  }

  /** The value of an expression, or of its promise. */
  String value(String script) throws Exception {
    return post("/execute/sync", Map.of("script", "return " + script, "args", List.of()))
        .getAsString();
  }

  void press(String keys) throws Exception {
    List<?> actions =
        keys.chars()
            .mapToObj(Character::toString)
            .flatMap(key ->
                Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
            .toList();
    post(
        "/actions",
        Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", actions))));
  }

  /** Presses Tab until the focused element {@code it} meets a condition. */
  void tabTo(String condition) throws Exception {
    for (int presses = 0;
        !value("(it => " + condition + ")(document.activeElement)").equals("true");
        presses++) {
      assertTrue(presses < 80, "the keyboard does not reach " + condition);
      press(TAB);
    }
  }

  private JsonElement post(String path, Object body) throws Exception {
    HttpResponse<String> answer =
        client.send(
            HttpRequest.newBuilder(URI.create(address + path))
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertEquals(200, answer.statusCode(), answer.body());
    return JsonParser.parseString(answer.body()).getAsJsonObject().get("value");
  }

  @Override
  public void close() {
    try (driver) {
      client
          .sendAsync(
              HttpRequest.newBuilder(URI.create(address)).DELETE().build(),
              HttpResponse.BodyHandlers.discarding())
          .join();
    }
  }
}
