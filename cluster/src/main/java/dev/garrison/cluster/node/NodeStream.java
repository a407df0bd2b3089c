package dev.garrison.cluster.node;

import com.google.protobuf.ByteString;
import dev.garrison.aggregators.SignRow;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.RunningAverages;
import dev.garrison.cluster.wire.proto.Changed;
import dev.garrison.cluster.wire.proto.DataWanted;
import dev.garrison.cluster.wire.proto.Drifted;
import dev.garrison.cluster.wire.proto.EvaluationAsked;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.Ready;
import dev.garrison.cluster.wire.proto.Refused;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.StepAsked;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.cluster.wire.proto.Work;
import dev.garrison.core.NativeLibrary;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.Version;
import dev.garrison.experiments.Devices;
import dev.garrison.experiments.Parameters;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The node's side of a connection from the parameter server. Its own thread receives. Helper
 * threads open the run and transfer worker state, and nothing is received until they finish. Any
 * thread sends.
 */
final class NodeStream extends ServerCall.Listener<Frame<ToNode>> {
  private static final Logger LOG = LogManager.getLogger();

  private final ServerCall<Frame<ToNode>, Frame<ToServer>> call;
  private final NodeHost host;
  private final Outbox<ToServer> outbox;
  private final IncomingStates memory = new IncomingStates();
  private RunningAverages averages;
  private Optional<NodeRun> session = Optional.empty();
  private Optional<ParametersIntake> parameters = Optional.empty();
  private Optional<VoteIntake> vote = Optional.empty();
  private Optional<SignRow> voteRow = Optional.empty();
  private final KeptParameters kept = new KeptParameters();
  private Optional<IncomingFile> modelFile = Optional.empty();
  private final NodeFiles files;

  /** The run, while files that it needs are coming. */
  private volatile Optional<OpenedRun> awaitingFiles = Optional.empty();

  private boolean opened;
  private boolean ended;

  /**
   * @param host what all connections of the node share
   */
  NodeStream(ServerCall<Frame<ToNode>, Frame<ToServer>> call, NodeHost host) {
    this.call = call;
    this.host = host;
    this.files = host.newFiles();
    this.outbox = new Outbox<>(call);
  }

  /** Accepts the call and starts to receive. */
  void start() {
    call.sendHeaders(new Metadata());
    call.request(1);
    host.later(
        () -> {
          if (!isOpened()) {
            end(Status.DEADLINE_EXCEEDED.withDescription("no run was opened"));
          }
        },
        host.limits().connections().silence());
  }

  private synchronized boolean isOpened() {
    return opened;
  }

  @Override
  public void onMessage(Frame<ToNode> frame) {
    try {
      if (frame instanceof IncomingPiece<ToNode> piece) {
        piece(piece);
      } else if (frame instanceof Frame.Control<ToNode> control) {
        control(control.message());
      } else if (frame instanceof Frame.Garbled<ToNode> garbled) {
        throw new ViolationException(garbled.problem());
      }
    } catch (ViolationException e) {
      LOG.warn("the parameter server broke the protocol: {}", e.getMessage());
      end(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
    }
  }

  private void control(ToNode message) throws ViolationException {
    if (message.hasOpen() == isOpened()) {
      throw new ViolationException("a run is opened first, and once");
    }
    check(message.hasFilePart() || modelFile.isEmpty(), "a message before the model's file");
    check(message.hasFilePart() || awaitingFiles.isEmpty(), "a message before the wanted files");
    switch (message.getMessageCase()) {
      case OPEN -> open(message.getOpen());
      case STEP -> step(message.getStep());
      case CHANGED -> changed(message.getChanged());
      case STATE_ASKED -> {
        long request = message.getStateAsked().getRequest();
        aside(() -> session().sendMemory(request));
      }
      case STATE_VECTOR -> memory(message.getStateVector());
      case STATE_RESTORED -> restored();
      case AVERAGES -> {
        check(averages().add(message.getAverages().getValues()), "running averages");
        call.request(1);
      }
      case EVALUATION_ASKED -> evaluate(message.getEvaluationAsked());
      case FILE_PART -> filePart(message.getFilePart().getContents());
      case TASK -> throw new ViolationException("a task for a site");
      case NOTICE, FINAL_MODEL -> throw new ViolationException("a message for a site");
      case MESSAGE_NOT_SET -> throw new ViolationException("an empty message");
    }
  }

  private void open(Open open) {
    synchronized (this) {
      opened = true;
    }
    try {
      IncomingFile file = new IncomingFile(open);
      if (file.isWhole()) {
        open(file);
      } else {
        modelFile = Optional.of(file);
        call.request(1);
      }
    } catch (IllegalArgumentException e) {
      refuse(e.getMessage());
    }
  }

  private void filePart(ByteString part) throws ViolationException {
    if (awaitingFiles.isPresent()) {
      prepare(() -> store(part));
      return;
    }
    check(modelFile.isPresent() && modelFile.get().add(part), "a part of a file out of turn");
    if (modelFile.get().isWhole()) {
      open(modelFile.get());
      modelFile = Optional.empty();
    } else {
      call.request(1);
    }
  }

  private void open(IncomingFile file) {
    prepare(() -> {
      OpenedRun asked = OpenedRun.of(file.run(), file.contents());
      host.admit(this, asked);
      OpenedRun run = asked.with(files.locate(asked.experiment(), file.run()));
      if (files.isClosed()) {
        // The server has hung up, so no file was looked for
        host.gone(this);
      } else if (files.wanted().isEmpty()) {
        ready(host.session(run, outbox, server()));
      } else {
        awaitingFiles = Optional.of(run);
        outbox.send(
            ToServer.newBuilder()
                .setDataWanted(DataWanted.newBuilder().addAllArguments(files.wanted()))
                .build());
        call.request(1);
      }
    });
  }

  private void store(ByteString part) {
    if (files.add(part)) {
      OpenedRun run = awaitingFiles.orElseThrow();
      awaitingFiles = Optional.empty();
      ready(host.session(run, outbox, server()));
    } else {
      call.request(1);
    }
  }

  /** Makes a step towards opening the run in the background, and refuses the run if that fails. */
  private void prepare(Runnable step) {
    host.execute(() -> {
      try {
        step.run();
      } catch (UserException e) {
        refuse(files.explain(e.getMessage()));
      } catch (RuntimeException | Error e) {
        refuse("cannot take part: " + Reason.of(e));
        if (NativeLibrary.behind(e).isEmpty()) {
          LOG.error("a run could not be opened", e);
        }
      }
    });
  }

  private InetAddress server() {
    SocketAddress from = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    if (from instanceof InetSocketAddress address) {
      return address.getAddress();
    }
    throw new IllegalStateException("connected from " + from);
  }

  private void ready(NodeRun opening) {
    synchronized (this) {
      session = Optional.of(opening);
      if (ended) {
        closeSession();
        host.gone(this);
        return;
      }
    }
    LOG.info(
        "{}: workers {} of {}",
        opening.run().experiment(),
        opening.run().hosted(),
        opening.run().workers().count());
    String machine = NodeHost.describe() + (TlsContexts.hasFallenBack() ? ", slow TLS" : "");
    if (opening.run().replica().gpu()) {
      Optional<String> card = Devices.gpuName(opening.run().replica().workerThreads());
      machine += card.map(name -> ", on the GPU " + name).orElse(", no GPU");
      if (card.isEmpty()) {
        LOG.warn("--use-gpu: this node computes on the CPU: {}", Devices.whyNoGpu());
      }
    }
    Ready ready = opening.kernels().toBuilder().setVersion(Version.read()).setHost(machine).build();
    outbox.send(ToServer.newBuilder().setReady(ready).build());
    call.request(1);
  }

  private void refuse(String reason) {
    LOG.warn("refused: {}", reason);
    host.gone(this);
    Refused refused = Refused.newBuilder().setReason(PeerText.clean(reason)).build();
    outbox.send(ToServer.newBuilder().setRefused(refused).build());
    end(Status.OK);
  }

  private void step(StepAsked asked) throws ViolationException {
    checkHosts(asked.getStep(), asked.getWorkersList());
    LocalWork work = work(asked.getWork());
    Optional<Codec> codec = Optional.of(session().codec()).filter(Codec::codesParameters);
    receive(
        asked.getStep(),
        codec,
        whole -> {
          if (session().run().keeps()) {
            kept.keep(asked.getStep(), whole);
          }
          compute(asked.getStep(), asked.getWorkersList(), work, whole);
        });
  }

  private static LocalWork work(Work work) {
    return new LocalWork(work.getSteps(), work.getRate(), work.getShift(), 0);
  }

  private void checkHosts(long step, List<Integer> workers) throws ViolationException {
    if (!session().hosts(workers)) {
      throw new ViolationException("step %d: a worker that is elsewhere".formatted(step));
    }
  }

  private void compute(long step, List<Integer> workers, LocalWork work, Parameters whole) {
    try (whole) {
      session().compute(step, workers, work, whole);
    }
  }

  private void changed(Changed asked) throws ViolationException {
    checkHosts(asked.getStep(), asked.getWorkersList());
    check(
        session().run().keeps() && parameters.isEmpty() && vote.isEmpty() && asked.getStep() >= 0,
        "a change out of turn");
    if (asked.hasVote()) {
      SignRow row = voteRow.orElseGet(() -> new SignRow(session().run().dimension()));
      voteRow = Optional.of(row);
      vote = Optional.of(new VoteIntake(asked, row));
    } else {
      use(asked, kept.same(asked));
    }
    call.request(1);
  }

  /**
   * Computes with the changed parameters; if there are none, reports that this node's are wrong.
   */
  private void use(Changed asked, Optional<Parameters> changed) {
    if (changed.isPresent()) {
      compute(asked.getStep(), asked.getWorkersList(), work(asked.getWork()), changed.get());
    } else {
      Drifted drifted = Drifted.newBuilder().setStep(asked.getStep()).build();
      outbox.send(ToServer.newBuilder().setDrifted(drifted).build());
    }
  }

  private void vote(IncomingPiece<ToNode> piece) throws ViolationException {
    VoteIntake intake = vote.orElseThrow();
    check(intake.accept(piece), "a vote out of turn");
    if (intake.isWhole()) {
      vote = Optional.empty();
      Changed asked = intake.asked();
      use(asked, kept.change(asked, intake.row(), session().buffers()));
    }
  }

  private void evaluate(EvaluationAsked asked) throws ViolationException {
    float[] state =
        averages()
            .take()
            .orElseThrow(() -> new ViolationException("an evaluation without running averages"));
    receive(
        asked.getStep(),
        Optional.empty(),
        whole ->
            host.execute(() -> {
              try (Parameters model =
                  state.length == 0 ? whole : whole.withState(Parameters.copyOf(state))) {
                session().evaluate(asked.getStep(), model);
              }
            }));
  }

  /** Those that the next evaluation uses. */
  private RunningAverages averages() throws ViolationException {
    check(hasSession(), "an evaluation before the run began");
    if (averages == null) {
      averages = new RunningAverages(session().run().stateSize());
    }
    return averages;
  }

  private void receive(long step, Optional<Codec> codec, Consumer<Parameters> whole)
      throws ViolationException {
    if (parameters.isPresent() || vote.isPresent() || step < 0) {
      throw new ViolationException("step %d out of turn".formatted(step));
    }
    parameters =
        Optional.of(
            new ParametersIntake(
                step, session().run().dimension(), codec, session().buffers().take(), whole));
    call.request(1);
  }

  private void piece(IncomingPiece<ToNode> piece) throws ViolationException {
    if (piece.header().channel() == PieceHeader.PARAMETERS && vote.isPresent()) {
      vote(piece);
    } else if (piece.header().channel() == PieceHeader.PARAMETERS && parameters.isPresent()) {
      ParametersIntake intake = parameters.get();
      check(intake.accept(piece), "parameters out of turn");
      if (intake.isWhole()) {
        parameters = Optional.empty();
      }
    } else {
      check(
          hasSession()
              && piece.header().channel() == PieceHeader.memory(session().run().workers().count())
              && memory.accept(piece),
          "a vector out of turn");
    }
    call.request(1);
  }

  private void memory(StateVector vector) throws ViolationException {
    check(memory.begin(vector), "a memory out of turn");
    call.request(1);
  }

  private void restored() throws ViolationException {
    Optional<Map<String, float[]>> all = memory.take();
    check(all.isPresent(), "the end of a memory out of turn");
    aside(() -> session().restore(all.orElseThrow()));
  }

  /** Runs a long task in the background; nothing is received until it finishes. */
  private void aside(Runnable work) {
    host.execute(() -> {
      try {
        work.run();
        call.request(1);
      } catch (IllegalArgumentException e) {
        refuse(e.getMessage());
      } catch (RuntimeException | Error e) {
        refuse("failed: " + Reason.of(e));
        LOG.error("a run ends here", e);
      }
    });
  }

  private static void check(boolean fine, String otherwise) throws ViolationException {
    if (!fine) {
      throw new ViolationException(otherwise);
    }
  }

  private synchronized boolean hasSession() {
    return session.isPresent();
  }

  private synchronized NodeRun session() {
    return session.orElseThrow();
  }

  @Override
  public void onReady() {
    outbox.pump();
  }

  @Override
  public void onHalfClose() {
    end(Status.OK);
  }

  @Override
  public void onCancel() {
    ended();
  }

  @Override
  public void onComplete() {
    ended();
  }

  /** Ends the connection, and the run on this node with it. */
  void end(Status status) {
    synchronized (this) {
      if (ended) {
        return;
      }
    }
    outbox.close(() -> call.close(status, new Metadata()));
  }

  private void ended() {
    outbox.close(() -> {});
    files.close();
    synchronized (this) {
      if (!ended) {
        ended = true;
        parameters.ifPresent(ParametersIntake::close);
        parameters = Optional.empty();
        kept.close();
        closeSession();
      }
    }
    host.gone(this);
  }

  private void closeSession() {
    session.ifPresent(host::end);
  }

  /** The parameter server broke the protocol. */
  private static final class ViolationException extends Exception {
    private static final long serialVersionUID = 1L;

    ViolationException(String message) {
      super(message);
    }
  }
}
