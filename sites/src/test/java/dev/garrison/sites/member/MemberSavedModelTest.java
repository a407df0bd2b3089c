package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.experiments.imported.SavedModels;
import dev.garrison.experiments.imported.SoftmaxFunctions;
import dev.garrison.sites.member.SiteLimits.Limit;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The end of a run whose model is the server's SavedModel. */
class MemberSavedModelTest extends MemberFixture {
  private ByteString graph() throws IOException {
    SoftmaxFunctions functions = new SoftmaxFunctions(2, 2);
    Path model = sites.dir.resolve("served");
    SavedModels.write(model, List.of(functions::gradient, functions::evaluate, functions::initial));
    return ByteString.copyFrom(Files.readAllBytes(model.resolve("saved_model.pb")));
  }

  /** Returns the problem that the site's receipt names. */
  private String complete(Future<Boolean> site, Task.Builder task, ByteString graph)
      throws Exception {
    MockServer.Call call =
        server
            .offer(
                task.clearModel().setGraphLength(graph.size()),
                ByteString.copyFromUtf8(schema).concat(graph))
            .joined();
    String problem = call.deliver(7).getFinalModelReceived().getProblem();
    call.end(Status.OK);
    assertTrue(site.get());
    return problem;
  }

  @Test
  void itIsExportedIntoTheHomeAndCanBeFineTuned() throws Exception {
    assertEquals("", complete(join(), task(1), graph()));
    try (ModelComparison models =
        new ModelComparison(home, TestRuns.registry(), Optional.empty(), false, false)) {
      // Zero weights give one answer for all rows
      assertEquals(OptionalDouble.of(0.5), models.joint().balanced());
      assertTrue(models.fineTuned(2, OptionalDouble.of(0.1), true).isPresent());
    }
    assertTrue(Files.exists(home.resolve("fine-tuned/saved_model.pb")));
  }

  @Test
  void theRunIsCompleteEvenIfTensorFlowRejectsTheExport() throws Exception {
    ByteString broken =
        ByteString.copyFrom(graph().toString(ISO_8859_1).replace("ArgMax", "Conv2D"), ISO_8859_1);
    Future<Boolean> site = join(MemberOptions.DEFAULTS.withLimit(Limit.EVALUATE_ONLY, 1));
    assertEquals(
        "the reason is printed at the site",
        complete(site, task(1).addFeatures("evaluate-only"), broken));
    assertFalse(Files.exists(home.resolve("model")));
  }
}
