package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkEnv;
import org.apache.spark.rpc.RpcCallContext;
import org.apache.spark.rpc.RpcEndpoint;
import org.apache.spark.rpc.RpcEnv;
import org.apache.spark.util.RpcUtils;
import scala.PartialFunction;
import scala.reflect.ClassTag$;
import scala.runtime.AbstractPartialFunction;
import scala.runtime.BoxedUnit;

/**
 * The driver's end of one run, at which tasks exchange public keys, certificates and addresses.
 * They reach it over Spark's own authenticated connections, or by a plain call if they run in the
 * driver, where no port then answers for it. A plugin would do too, but cannot join a running
 * application. Any thread.
 */
final class Desk implements AutoCloseable {
  private static final String ENDPOINT = "garrison";

  /** Begins every token, so that a search finds one that has leaked. */
  private static final String TOKEN = "garrison-token-";

  // A task has no other way to the objects of its driver
  private static final Map<String, Desk> BY_CLAIM = new ConcurrentHashMap<>();
  private static final Set<RpcEnv> SERVED = Collections.newSetFromMap(new WeakHashMap<>());

  /**
   * A task's own data, which Spark gives to its executor alone. The token proves the slot, so that
   * one hostile executor cannot ask for all certificates.
   */
  record Ticket(int node, String token, boolean local) implements Serializable {
    private String claim() {
      return node + " " + token;
    }

    @Override
    public String toString() {
      return "node " + node;
    }
  }

  private final Meeting meeting;
  private final long[] latest;
  private final List<Ticket> tickets;
  private boolean closed;

  Desk(Meeting meeting, int nodes, boolean local) {
    this.meeting = meeting;
    this.latest = new long[nodes];
    this.tickets =
        IntStream.range(0, nodes)
            .mapToObj(node -> new Ticket(node, TOKEN + UUID.randomUUID(), local))
            .toList();
    tickets.forEach(ticket -> BY_CLAIM.put(ticket.claim(), this));
  }

  /** On the driver, before the first task. */
  static Desk open(SparkContext spark, Meeting meeting, int nodes) {
    RpcEnv rpc = spark.env().rpcEnv();
    synchronized (SERVED) {
      if (!spark.isLocal() && SERVED.add(rpc)) {
        rpc.setupEndpoint(ENDPOINT, new Endpoint(rpc));
      }
    }
    return new Desk(meeting, nodes, spark.isLocal());
  }

  /** The settings, as {@code key=value}, without which Spark's connections are open to anybody. */
  static List<String> missingSettings(SparkConf conf) {
    return Stream.of("spark.authenticate", "spark.network.crypto.enabled")
        .filter(key -> !conf.getBoolean(key, false))
        .filter(key -> !(key.contains("crypto") && conf.getBoolean("spark.ssl.rpc.enabled", false)))
        .map(key -> key + "=true")
        .toList();
  }

  List<Ticket> tickets() {
    return tickets;
  }

  /**
   * In a task: hands its node's files over, and returns those for it. No texts tell it to end: the
   * run is over, or Spark has started the task again elsewhere.
   */
  static String[] ask(Ticket ticket, long attempt, String[] texts) throws IOException {
    // Only the JDK's types, since Spark's connections may not see this jar
    String[] post =
        Stream.concat(Stream.of(ticket.claim(), "" + attempt), Stream.of(texts))
            .toArray(String[]::new);
    if (ticket.local()) {
      return answer(post);
    }
    SparkEnv env = SparkEnv.get();
    return RpcUtils.makeDriverRef(ENDPOINT, env.conf(), env.rpcEnv())
        .askSync(post, ClassTag$.MODULE$.<String[]>apply(String[].class));
  }

  private static String[] answer(String[] post) throws IOException {
    Desk desk = BY_CLAIM.get(post[0]);
    return desk == null
        ? new String[0]
        : desk.answer(post[0], Long.parseLong(post[1]), Arrays.copyOfRange(post, 2, post.length));
  }

  private synchronized String[] answer(String claim, long attempt, String[] texts)
      throws IOException {
    int node = tickets.stream().map(Ticket::claim).toList().indexOf(claim);
    if (closed || attempt < latest[node]) {
      return new String[0];
    }
    latest[node] = attempt;
    meeting.write(Meeting.fromNode(node), texts);
    return meeting.read(Meeting.toNode(node));
  }

  @Override
  public synchronized void close() {
    closed = true;
    tickets.forEach(ticket -> BY_CLAIM.remove(ticket.claim()));
  }

  private record Endpoint(RpcEnv rpcEnv) implements RpcEndpoint {
    @Override
    public PartialFunction<Object, BoxedUnit> receiveAndReply(RpcCallContext call) {
      return new AbstractPartialFunction<>() {
        @Override
        public boolean isDefinedAt(Object message) {
          return message instanceof String[];
        }

        @Override
        public BoxedUnit apply(Object message) {
          try {
            call.reply(answer((String[]) message));
          } catch (IOException e) {
            call.sendFailure(e);
          }
          return BoxedUnit.UNIT;
        }
      };
    }
  }
}
