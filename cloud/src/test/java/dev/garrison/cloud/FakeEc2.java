package dev.garrison.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.html.HtmlEscapers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A cloud in this process that speaks EC2's query protocol: forms come in, XML goes out. Its
 * machines come up, are checked and end after a number of looks at them, not after a time. The
 * SDK's credentials are this cloud's for as long as it is open. Any thread.
 */
final class FakeEc2 implements AutoCloseable {
  private static final String VERSION = "2016-11-15";
  static final String KEY = "AKIDTEST";
  static final String SECRET = "not-to-be-printed";

  /** Answers have so many reservations; more come on another page. */
  private static final int PAGE = 2;

  private final HttpServer server;
  private final List<FakeMachine> machines = new ArrayList<>();
  private final List<Map<String, String>> requests = new ArrayList<>();
  private final Map<String, Refusal> refusals = new TreeMap<>();
  private final Map<String, List<FakeMachine>> tokens = new TreeMap<>();
  private final Map<String, Integer> losses = new TreeMap<>();
  private int reservations;
  private int blind;
  private boolean filters = true;

  private record Refusal(int status, String code, String message) {}

  FakeEc2() throws IOException {
    System.setProperty("aws.accessKeyId", KEY);
    System.setProperty("aws.secretAccessKey", SECRET);
    // Else each answer waits 40 ms for a receipt of its first half
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  /** Where it listens. */
  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Has an action refused from now on. */
  synchronized void refuse(String action, int status, String code, String message) {
    refusals.put(action, new Refusal(status, code, message));
  }

  /** Has an action refused no more. */
  synchronized void permit(String action) {
    refusals.remove(action);
  }

  /** Does what an action asks for, but loses the next answers, so many of them. */
  synchronized void loseAnswers(String action, int count) {
    losses.put(action, count);
  }

  /** Lists no machine in the next answers, so many of them. */
  synchronized void listLate(int answers) {
    blind = answers;
  }

  /** Has all machines shown to everybody, whatever filter is given. */
  synchronized void ignoreFilters() {
    filters = false;
  }

  /** Starts a machine that somebody else asked for; it runs already. */
  synchronized FakeMachine add(Map<String, String> tags) {
    FakeMachine machine = new FakeMachine(machines.size() + 1, reservations++, 0, "t3.micro", tags);
    machine.state = FakeMachine.RUNNING;
    machines.add(machine);
    return machine;
  }

  /** All machines that there ever were. */
  synchronized List<FakeMachine> machines() {
    return List.copyOf(machines);
  }

  /** The parameters of all requests for an action, but for its name and version. */
  synchronized List<Map<String, String>> requests(String action) {
    return requests.stream().filter(request -> request.get("Action").equals(action)).toList();
  }

  private void serve(HttpExchange exchange) throws IOException {
    Map<String, String> form = new TreeMap<>();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Splitter.on('&')
        .withKeyValueSeparator(Splitter.on('=').limit(2))
        .split(body)
        .forEach((key, value) -> form.put(decoded(key), decoded(value)));
    Refusal refusal;
    String answer = "";
    synchronized (this) {
      requests.add(form);
      refusal = refusal(form, exchange.getRequestHeaders().getFirst("Authorization"));
      if (refusal == null) {
        answer = answer(form);
      }
    }
    if (refusal != null) {
      answer =
          "<Response><Errors><Error>%s%s</Error></Errors><RequestID>r</RequestID></Response>"
              .formatted(element("Code", refusal.code()), element("Message", refusal.message()));
    }
    if (isLost(form.get("Action"))) {
      exchange.close();
      return;
    }
    byte[] bytes = answer.getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "text/xml;charset=UTF-8");
    exchange.sendResponseHeaders(refusal == null ? 200 : refusal.status(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private synchronized boolean isLost(String action) {
    return losses.merge(action, -1, Integer::sum) >= 0;
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, UTF_8);
  }

  private Refusal refusal(Map<String, String> form, String authorization) {
    String scope = "AWS4-HMAC-SHA256 Credential=" + KEY + "/\\d{8}/us-west-2/ec2/aws4_request, .*";
    if (authorization == null || !authorization.matches(scope)) {
      return new Refusal(401, "AuthFailure", "not signed as it should be: " + authorization);
    }
    if (!VERSION.equals(form.get("Version"))) {
      return new Refusal(400, "NoSuchVersion", form.get("Version"));
    }
    return refusals.get(form.get("Action"));
  }

  private String answer(Map<String, String> form) {
    String action = form.get("Action");
    String content =
        switch (action) {
          case "RunInstances" -> run(form);
          case "DescribeInstances" -> describe(form);
          case "DescribeInstanceStatus" -> check(form);
          case "TerminateInstances" -> terminate(form);
          default -> throw new AssertionError("nobody was to ask for " + action);
        };
    return "<%sResponse xmlns=\"http://ec2.amazonaws.com/doc/%s/\"><requestId>r</requestId>%s</%sResponse>"
        .formatted(action, VERSION, content, action);
  }

  private String run(Map<String, String> form) {
    // The same token is the same question
    return reservation(tokens.computeIfAbsent(form.get("ClientToken"), token -> start(form)));
  }

  private List<FakeMachine> start(Map<String, String> form) {
    int count = Integer.parseInt(form.get("MinCount"));
    Map<String, String> tags = new TreeMap<>();
    for (int i = 1; form.containsKey("TagSpecification.1.Tag." + i + ".Key"); i++) {
      String tag = "TagSpecification.1.Tag." + i;
      tags.put(form.get(tag + ".Key"), form.get(tag + ".Value"));
    }
    List<FakeMachine> asked = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int number = machines.size() + asked.size() + 1;
      // The last one first: nobody said that they come in order
      asked.add(
          new FakeMachine(number, reservations, count - 1 - i, form.get("InstanceType"), tags));
    }
    // Amazon may choose another zone each time
    asked.forEach(machine ->
        machine.zone = form.getOrDefault("Placement.AvailabilityZone", "zone-" + reservations));
    machines.addAll(asked);
    reservations++;
    return asked;
  }

  private String describe(Map<String, String> form) {
    if (blind-- > 0) {
      return "<reservationSet/>";
    }
    Optional<String> tag =
        Optional.ofNullable(form.get("Filter.1.Name")).map(name -> name.replaceFirst("^tag:", ""));
    List<FakeMachine> seen =
        machines.stream()
            .filter(machine ->
                !filters
                    || tag.isEmpty()
                    || form.get("Filter.1.Value.1").equals(machine.tags.get(tag.get())))
            .toList();
    int first = Integer.parseInt(form.getOrDefault("NextToken", "0"));
    int end = Math.min(first + PAGE, reservations);
    StringBuilder set = new StringBuilder("<reservationSet>");
    for (int r = first; r < end; r++) {
      int number = r;
      List<FakeMachine> these = seen.stream().filter(m -> m.reservation == number).toList();
      if (!these.isEmpty()) {
        these.forEach(FakeMachine::look);
        set.append("<item>").append(reservation(these)).append("</item>");
      }
    }
    set.append("</reservationSet>");
    return end < reservations ? set + element("nextToken", end) : set.toString();
  }

  private static String reservation(List<FakeMachine> machines) {
    StringBuilder set = new StringBuilder("<reservationId>r-1</reservationId><instancesSet>");
    machines.forEach(machine -> set.append("<item>").append(machine.xml()).append("</item>"));
    return set.append("</instancesSet>").toString();
  }

  private String check(Map<String, String> form) {
    StringBuilder set = new StringBuilder("<instanceStatusSet>");
    for (FakeMachine machine : named(form)) {
      if (machine.state.equals(FakeMachine.RUNNING)) {
        String status = "<status>" + machine.check() + "</status>";
        set.append("<item>").append(element("instanceId", machine.id));
        set.append("<systemStatus>").append(status).append("</systemStatus>");
        set.append("<instanceStatus>").append(status).append("</instanceStatus></item>");
      }
    }
    return set.append("</instanceStatusSet>").toString();
  }

  private String terminate(Map<String, String> form) {
    named(form).forEach(machine -> machine.state = FakeMachine.SHUTTING_DOWN);
    return "<instancesSet/>";
  }

  private List<FakeMachine> named(Map<String, String> form) {
    List<String> ids =
        IntStream.iterate(1, i -> form.containsKey("InstanceId." + i), i -> i + 1)
            .mapToObj(i -> form.get("InstanceId." + i))
            .toList();
    // Amazon takes no name for all
    if (ids.isEmpty()) {
      throw new AssertionError("a request without machines is about everybody's");
    }
    return machines.stream().filter(machine -> ids.contains(machine.id)).toList();
  }

  /** An element with a text in it. */
  static String element(String name, Object text) {
    String escaped = HtmlEscapers.htmlEscaper().escape(text.toString());
    return "<" + name + ">" + escaped + "</" + name + ">";
  }

  /** Answers nobody any more; the credentials stay. */
  void stop() {
    server.stop(0);
  }

  @Override
  public void close() {
    stop();
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }
}
