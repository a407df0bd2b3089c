package dev.garrison.sites.member;

import static dev.garrison.sites.server.TestFederation.assertRefused;
import static dev.garrison.sites.server.TestFederation.frame;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.sites.proto.Tensor;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.PluginMessages;
import dev.garrison.cluster.wire.proto.FilePart;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.StepAsked;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.cluster.wire.proto.Work;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.imported.SavedModels;
import dev.garrison.experiments.imported.SoftmaxFunctions;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.server.SitePool;
import dev.garrison.sites.server.TestFederation;
import dev.garrison.testing.Tier;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Signature;
import org.tensorflow.op.Ops;

/** A real site, and a server that sends what a test says. */
class SiteClientTest {
  private final List<Object> heard = new CopyOnWriteArrayList<>();
  private TestFederation sites;
  private Invitation invitation;
  private ByteString schema;
  private volatile List<byte[]> script;

  @BeforeEach
  void start(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
    invitation = sites.invite("site");
    schema = ByteString.copyFromUtf8(sites.experiment.schema().toJson());
  }

  @AfterEach
  void stop() throws IOException {
    sites.close();
  }

  private void serve(Credentials own) throws IOException {
    MockServer.listen(sites, own, heard::add, (call, headers) -> play(call));
  }

  private ServerCall.Listener<Frame<ToServer>> play(
      ServerCall<Frame<ToServer>, Frame<ToNode>> call) {
    call.sendHeaders(new Metadata());
    call.request(Integer.MAX_VALUE);
    script.forEach(bytes -> call.sendMessage(new Frame.Raw<>(bytes)));
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(Frame<ToServer> frame) {
        heard.add(frame);
      }

      @Override
      public void onHalfClose() {
        call.close(Status.FAILED_PRECONDITION, new Metadata());
      }
    };
  }

  private Task.Builder task() {
    return task(0, "float32");
  }

  private Task.Builder task(float momentum, String codec) {
    return MemberFixture.task(1, momentum, codec)
        .setSeat(1)
        .setSchemaLength(schema.size())
        .setBatchSize(2)
        .setEvalBatchSize(2)
        .setWorkerThreads(1);
  }

  private Future<Boolean> given(byte[] task, ToNode.Builder then, String table) throws IOException {
    script =
        List.of(
            task,
            frame(ToNode.newBuilder().setFilePart(FilePart.newBuilder().setContents(schema))),
            frame(then));
    return sites.join(invitation, "home", table);
  }

  private Future<Boolean> given(Task.Builder task, ToNode.Builder then) throws IOException {
    return given(frame(ToNode.newBuilder().setTask(task)), then, TestFederation.TABLE);
  }

  private Future<Boolean> given(Task.Builder task) throws IOException {
    return given(task, ToNode.newBuilder());
  }

  @Test
  void anotherSiteCannotPoseAsTheServerAndGetsNoToken() throws IOException {
    serve(sites.enrol(sites.federation, "impostor"));
    assertRefused("is the wrong server", given(task()));
    assertEquals(List.of(), heard);
  }

  @Test
  void theServerCanNameNoPathAndNoClass() throws IOException {
    serve(sites.federation.serverCredentials());
    assertRefused("may name no class", given(task().setModel(Logistic.class.getName())));
    assertRefused("may name no class", given(task(0, "java.lang.String")));
    assertRefused(
        "may name no class or path", given(task().setModel("saved-model,path:data/model")));
    assertRefused("may name no path", given(task().setModel("mlp,hidden:data/other.csv")));
    assertRefused(
        "opened first, and once",
        given(
            task(),
            ToNode.newBuilder()
                .setOpen(
                    Open.newBuilder()
                        .setExperiment(
                            PluginMessages.of(PluginSpec.parse("csv,file:other.csv"))))));
  }

  @Test
  void theSiteHoldsTheServerToItsLimits() throws IOException {
    serve(sites.federation.serverCredentials());
    assertRefused("it has protocol 1", given(task().setProtocol(1)));
    assertRefused("--max-parameters", given(task().setDimension(-1)));
    assertRefused("5000002 parameters", given(task().setModel("mlp,hidden:1000000")));
    assertRefused("the batch size is", given(task().setBatchSize(Integer.MAX_VALUE)));
    assertRefused("named tensors", given(task().addTensors(Tensor.newBuilder())));
    assertRefused(
        "an audit",
        given(
            task(),
            ToNode.newBuilder()
                .setStep(StepAsked.newBuilder().setWork(Work.newBuilder().setShift(1)))));
    assertRefused(
        "too much state",
        given(
            task(),
            ToNode.newBuilder().setStateVector(StateVector.newBuilder().setLength(1 << 30))));
  }

  @Test
  void anErrorThatQuotesACellIsNeverSent() throws IOException {
    serve(sites.federation.serverCredentials());
    assertRefused(
        "MARKED",
        given(
            frame(ToNode.newBuilder().setTask(task())),
            ToNode.newBuilder(),
            TestFederation.TABLE + "1,2,MARKED\n"));
    assertTrue(heard.toString().contains("its data do not fit the schema"), heard::toString);
    assertFalse(
        heard.toString().contains("MARKED") || heard.toString().contains(".csv"), heard::toString);
  }

  /**
   * A task that is still valid is followed by an empty message, so every case ends in a refusal.
   */
  @Test
  @Tag("gate")
  void fuzzedTasksAreRefusedInOneLine() throws IOException {
    serve(sites.federation.serverCredentials());
    byte[] valid = frame(ToNode.newBuilder().setTask(task(0.5f, "float32").setL2(0.1)));
    for (int seed = 0; seed < Tier.choose(15, 200); seed++) {
      Future<Boolean> site =
          given(
              TestFederation.mutated(valid, new SplittableRandom(seed)),
              ToNode.newBuilder(),
              TestFederation.TABLE);
      assertAll("seed " + seed, () -> assertRefused("the server's task is refused", site));
    }
  }

  private SitePool offering(Function<Ops, Signature> initial) throws IOException {
    SoftmaxFunctions functions = new SoftmaxFunctions(2, 2);
    Path model = sites.dir.resolve("model");
    SavedModels.write(model, List.of(functions::gradient, functions::evaluate, initial));
    sites.serve("trusted:true,saved-model:" + model);
    SitePool pool = sites.pool(1, 0);
    pool.listen(sites.socket, 0);
    return pool;
  }

  @Test
  void aSavedModelComesFromTheServer() throws IOException {
    try (SitePool pool = offering(new SoftmaxFunctions(2, 2)::initial);
        Parameters zero = Parameters.copyOf(new float[TestFederation.D])) {
      var unused = sites.join(invitation);
      try (StepResults results = pool.step(0, zero)) {
        // Equal logits; the tolerance is the rounding of a float sum
        assertEquals(Math.log(2), results.answers().get(0).loss(), 1e-6);
      }
      assertEquals(Math.log(2), pool.namedScores(0, zero).get(0).evaluation().loss(), 1e-6);
    }
  }

  @Test
  void theServersTrustInAGraphIsNotTheSites() throws IOException {
    String file = Files.writeString(sites.dir.resolve("number"), "1").toString();
    try (SitePool pool =
        offering(tf ->
            Signature.builder("initial")
                .output(
                    "parameters",
                    tf.fill(
                        tf.array(TestFederation.D),
                        tf.strings.toNumber(tf.io.readFile(tf.constant(file)))))
                .build())) {
      assertRefused("--trusted", sites.join(invitation));
      assertArrayEquals(new long[1], pool.claims());
    }
  }
}
