package dev.garrison.cluster.accounts;

import com.google.common.base.Ticker;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * What one site, node or peer may make this process do, over all of its connections. Thread-safe.
 *
 * <p>Work is counted in bytes, and each frame or record of any layer counts as {@link #FRAME}
 * bytes, since small ones cost processor time as well. Traffic that this process has sent or asked
 * for earns more than it costs, so an honest member's balance stays full at any speed. Nothing here
 * depends on the speed of this machine.
 *
 * <p>A member that overdraws, or sends {@value #MAX_MALFORMED} malformed messages, is cut off. It
 * waits 0.25 s after its first breach and twice as long after each further one, up to 256 s. An
 * hour without a breach clears its record.
 */
public final class Account {
  /** The bytes that handling one frame or record counts as. */
  public static final int FRAME = 1 << 10;

  /** The malformed message at which a member is cut off. One is forgiven each minute. */
  public static final int MAX_MALFORMED = 32;

  /** Calls that a member may begin at once. Beyond them, it may begin one every two seconds. */
  public static final int MAX_CALLS = 32;

  /** The greatest balance in bytes. */
  public static final long MAX_BALANCE = 16 << 20;

  private static final Logger LOG = LogManager.getLogger();
  private static final long BYTES_PER_SECOND = 256 << 10;

  /** Pays for the acknowledgements and pings that a sent frame provokes. */
  private static final int REPLY_FRAMES = 16;

  private static final Duration FIRST_PENALTY = Duration.ofMillis(250);
  private static final int MAX_DOUBLINGS = 10;
  private static final Duration CLEARED_AFTER = Duration.ofHours(1);

  private final Supplier<String> name;
  private final Ticker clock;
  private final TokenBucket balance;
  private final TokenBucket tolerated;
  private final TokenBucket calls;
  private final Multiset<String> warnings = HashMultiset.create();
  private int breaches;
  private long cutOffUntil;
  private String lastBreach = "";
  private volatile boolean revoked;

  /** Opens the account of a member, whose name begins the log's lines. */
  public Account(Supplier<String> name) {
    this(name, Ticker.systemTicker());
  }

  /** The same with any clock. */
  public Account(Supplier<String> name, Ticker clock) {
    this.name = name;
    this.clock = clock;
    this.balance = new TokenBucket(MAX_BALANCE, BYTES_PER_SECOND, Duration.ofSeconds(1), clock);
    this.tolerated = new TokenBucket(MAX_MALFORMED - 1, 1, Duration.ofMinutes(1), clock);
    this.calls = new TokenBucket(MAX_CALLS, 1, Duration.ofSeconds(2), clock);
    this.cutOffUntil = clock.read();
  }

  /** Returns what a control message of some bytes costs. Parsing is slower than copying values. */
  public static long ofMessage(int bytes) {
    return FRAME + 4L * bytes;
  }

  /** Credits a frame that was sent to the member. */
  public synchronized void sent(long bytes) {
    balance.add(bytes + REPLY_FRAMES * FRAME);
  }

  /** Credits a frame that the member was asked for, which pays for its transport. */
  public synchronized void delivered(long bytes) {
    balance.add(bytes + 3 * FRAME);
  }

  /** Charges for work. Returns false if the member is cut off, by this or already. */
  public boolean charge(long bytes) {
    synchronized (this) {
      if (isCutOff()) {
        return false;
      } else if (balance.take(bytes)) {
        return true;
      }
    }
    breach("sent more than it was asked for");
    return false;
  }

  /** Counts a malformed message. Returns false if the member is cut off by it. */
  public boolean malformed() {
    synchronized (this) {
      if (tolerated.take(1)) {
        return true;
      }
      tolerated.add(MAX_MALFORMED);
    }
    breach("sent " + MAX_MALFORMED + " malformed messages");
    return false;
  }

  /**
   * Cuts the member off, unless it is already. The caller ends the call.
   *
   * @param what completes the sentence "It ..."
   */
  public void breach(String what) {
    Duration penalty;
    synchronized (this) {
      if (isCutOff()) {
        return;
      }
      long now = clock.read();
      if (now - cutOffUntil > CLEARED_AFTER.toNanos()) {
        breaches = 0;
      }
      penalty = FIRST_PENALTY.multipliedBy(1L << Math.min(breaches++, MAX_DOUBLINGS));
      cutOffUntil = now + penalty.toNanos();
      lastBreach = what;
    }
    LOG.warn("{}: cut off for {} s, since it {}", name.get(), seconds(penalty), what);
  }

  private static String seconds(Duration time) {
    long millis = time.toMillis();
    return millis < 1000 ? String.valueOf(millis / 1000.0) : String.valueOf(millis / 1000);
  }

  private boolean isCutOff() {
    return clock.read() - cutOffUntil < 0;
  }

  /** Returns how long the member is still cut off; zero if it is not. */
  public synchronized Duration penalty() {
    return Duration.ofNanos(Math.max(0, cutOffUntil - clock.read()));
  }

  /** Says why the member was cut off last, in words that both ends can show. */
  public synchronized String whyCutOff() {
    return "cut off for a while, since it " + lastBreach;
  }

  /** Counts a new call, or returns why it is refused. Being refused prolongs no wait. */
  public Optional<String> beginCall() {
    synchronized (this) {
      if (isCutOff()) {
        return Optional.of(whyCutOff());
      } else if (calls.take(1)) {
        return Optional.empty();
      }
    }
    warn("dials too often, so it has to wait");
    return Optional.of("this member has dialled too often, and has to wait a moment");
  }

  /** Logs a fixed text under the member's name, ever more seldom. */
  public void warn(String text) {
    int count;
    synchronized (this) {
      count = warnings.add(text, 1) + 1;
    }
    if (count == 1) {
      LOG.warn("{}: {}", name.get(), text);
    } else if (Integer.bitCount(count) == 1 && count >= 16) {
      LOG.warn("{}: {} ({} times so far)", name.get(), text, count);
    }
  }

  /** From now on, a connection of the member lasts only long enough to tell it so. */
  public void revoke() {
    revoked = true;
  }

  /** Whether {@link #revoke} was called. */
  public boolean isRevoked() {
    return revoked;
  }
}
