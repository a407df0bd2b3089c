package dev.garrison.tools.predict;

import com.google.common.collect.Multimaps;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/** Gets a ballot from each model, and keeps the reason for each that is missing. One thread. */
final class BallotCollector {
  private final VoteRequest request;
  private final Path input;
  private final Path scratch;
  private final List<Ballot> ballots = new ArrayList<>();
  private final Map<String, String> missing = new LinkedHashMap<>();

  BallotCollector(VoteRequest request, Path input, Path scratch) {
    this.request = request;
    this.input = input;
    this.scratch = scratch;
  }

  void collect() throws IOException {
    Path first = request.folders().get(0);
    if (request.ensemble().isEmpty()) {
      fromFolders(request.folders());
    } else if (VoteRequest.isRun(first)) {
      fromRun(first, request.ensemble().get().schemas());
    } else {
      fromFolders(
          IntStream.range(0, request.models())
              .mapToObj(id -> EnsembleFile.exportOf(first, id))
              .toList());
    }
  }

  private void fromFolders(List<Path> folders) throws IOException {
    VoterProcess process = new VoterProcess(request, input);
    for (Path folder : folders) {
      try {
        if (request.ensemble().isPresent()) {
          checkMember(folder);
        }
        ballots.add(process.run(folder, Files.createTempDirectory(scratch, "model")));
      } catch (UserException e) {
        missing.put(folder.toString(), e.getMessage());
      }
    }
  }

  /** A worker's folder from another ensemble would agree with its own digests. */
  private void checkMember(Path folder) {
    FileDigests.check(
        request.folders().getFirst(),
        List.of(folder.getFileName() + "/" + FileDigests.EXPORTED_WEIGHTS));
  }

  /** The run wrote the one graph of all its models, and a liar chose only weights. */
  private void fromRun(Path dir, List<Schema> schemas) throws IOException {
    List<Optional<StoredModel>> models = StoredModel.readEnsemble(dir, schemas.size());
    SchemaAnnotations annotations = SchemaAnnotations.read(dir.resolve(Schema.FILE_NAME));
    for (int id = 0; id < schemas.size(); id++) {
      String name = "worker " + id;
      Path file = scratch.resolve(name);
      try (TrainedModel model = load(models.get(id), schemas.get(id), annotations)) {
        Supplier<Path> voting = () -> Ballot.write(model, input, request.tableFormat(), file);
        // The notes about the input would be the same for each model
        ballots.add(
            new Ballot(
                name,
                ModelClaims.of(model.schema(), ModelClaims.Origin.UNKNOWN, List.of()),
                ballots.isEmpty() ? voting.get() : Quietly.get(voting)));
      } catch (UserException e) {
        missing.put(name, e.getMessage());
      }
    }
  }

  private TrainedModel load(
      Optional<StoredModel> stored, Schema schema, SchemaAnnotations annotations) {
    InferenceGraph graph =
        stored
            .flatMap(StoredModel::graph)
            .orElseThrow(() -> new UserException("its model failed in training"));
    if (!request.trusted()) {
      graph.checkSafe();
    }
    return TrainedModel.of(schema, annotations, graph, stored.orElseThrow().values());
  }

  /** Makes missing votes of the ballots for which there is a reason. */
  void reject(Function<Ballot, Optional<String>> reason) {
    ballots.forEach(
        ballot -> reason.apply(ballot).ifPresent(why -> missing.put(ballot.model(), why)));
    ballots.removeIf(ballot -> missing.containsKey(ballot.model()));
  }

  /**
   * The ballots so far.
   *
   * @throws UserException unless most models have one; f liars cannot cause that, but a wrong input
   *     does
   */
  List<Ballot> ballots() {
    if (2 * ballots.size() <= request.models()) {
      String reasons =
          Multimaps.index(missing.keySet(), missing::get).asMap().entrySet().stream()
              .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
              .collect(Collectors.joining(". "));
      throw new UserException(
          "only %d of %d models can vote; %s".formatted(ballots.size(), request.models(), reasons));
    }
    return List.copyOf(ballots);
  }

  void nameMissing() {
    missing.forEach(
        (model, why) -> LogManager.getLogger().warn("{} is a missing vote: {}", model, why));
  }
}
