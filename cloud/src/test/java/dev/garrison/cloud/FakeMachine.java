package dev.garrison.cloud;

import static dev.garrison.cloud.FakeEc2.element;

import java.time.Instant;
import java.util.Map;

/** A machine of {@link FakeEc2}, which guards it. */
final class FakeMachine {
  static final String PENDING = "pending";
  static final String RUNNING = "running";
  static final String SHUTTING_DOWN = "shutting-down";
  static final String TERMINATED = "terminated";

  /** How many looks each state outlasts. */
  private static final int LOOKS = 2;

  private static final Instant FIRST = Instant.parse("2026-11-20T12:00:00Z");

  final String id;
  final int reservation;
  final Map<String, String> tags;
  final String type;
  String state = PENDING;

  /** Why it ends before it runs; empty if it does not. */
  String ends = "";

  /** Whether it has a public address. */
  boolean isPublic = true;

  String zone = "us-west-2a";

  private final int number;
  private final int index;
  private int looks;
  private int checks;

  /**
   * @param number of this machine, from 1
   * @param reservation which ones it was asked for with
   * @param index among those
   */
  FakeMachine(int number, int reservation, int index, String type, Map<String, String> tags) {
    this.id = "i-%017x".formatted(number);
    this.number = number;
    this.reservation = reservation;
    this.index = index;
    this.type = type;
    this.tags = tags;
  }

  /** Somebody asks how it is, which is what makes its time pass. */
  void look() {
    boolean moves = state.equals(PENDING) || state.equals(SHUTTING_DOWN);
    if (moves && ++looks > LOOKS) {
      looks = 0;
      state = state.equals(PENDING) && ends.isEmpty() ? RUNNING : TERMINATED;
    }
  }

  /** Whether it is in order, which takes a while. */
  String check() {
    return ++checks > LOOKS ? "ok" : "initializing";
  }

  String privateAddress() {
    return "172.31.0." + number;
  }

  String publicAddress() {
    return "203.0.113." + number;
  }

  String xml() {
    StringBuilder xml = new StringBuilder();
    xml.append(element("instanceId", id)).append(element("instanceType", type));
    xml.append("<placement>").append(element("availabilityZone", zone)).append("</placement>");
    xml.append(element("amiLaunchIndex", index));
    xml.append(element("launchTime", FIRST.plusSeconds(reservation)));
    xml.append("<instanceState>").append(element("name", state)).append("</instanceState>");
    if (state.equals(TERMINATED) && !ends.isEmpty()) {
      xml.append("<stateReason>").append(element("message", ends)).append("</stateReason>");
    }
    if (state.equals(RUNNING)) {
      xml.append(element("privateIpAddress", privateAddress()));
      if (isPublic) {
        xml.append(element("ipAddress", publicAddress()));
      }
    }
    xml.append("<tagSet>");
    tags.forEach((key, value) ->
        xml.append("<item>" + element("key", key) + element("value", value) + "</item>"));
    return xml.append("</tagSet>").toString();
  }
}
