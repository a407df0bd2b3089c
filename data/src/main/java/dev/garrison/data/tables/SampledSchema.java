package dev.garrison.data.tables;

import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.inference.KindVote;
import dev.garrison.data.tables.inference.SchemaFit;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.ImposedSchema;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.RowSample;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.Treatment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Makes the schema of a table that does not fit in memory. */
public final class SampledSchema {
  private final TableRequest request;
  private final TableOptions options;
  private final Path root;
  private final List<Path> files;
  private final Map<Path, Set<Long>> totals = new HashMap<>();
  private Optional<Set<String>> accepted = Optional.empty();

  /** Takes at least one file below the root. */
  public SampledSchema(TableRequest request, TableOptions options, Path root, List<Path> files) {
    this.request = request;
    this.options = options;
    this.root = root;
    this.files = files;
  }

  /** Takes the columns that a program's user has confirmed. See {@link Questions}. */
  public SampledSchema accepting(Optional<Set<String>> columns) {
    accepted = columns;
    return this;
  }

  /** Finds the files' lines of totals, which the sample then lacks. */
  public Map<Path, Set<Long>> findTotals(SchemaAnnotations annotations) {
    if (options.isLossless()
        && !options.isolated()
        && options.totals() != Treatment.Totals.KEEP
        && !annotations.treatment().keepsTotals()) {
      String label = request.schema().map(schema -> schema.label().name()).orElse(request.label());
      for (Path path : files) {
        try (TableFile file =
            request
                .schema()
                .map(schema ->
                    StreamedTable.open(root, path, request.format(), schema, Notes.unlogged(path)))
                .orElseGet(() -> open(path))) {
          totals.put(path, TotalLines.inShard(file, label, new Notes(path)));
        }
      }
    }
    return totals;
  }

  /**
   * The text of the request's schema, or else of one that is learnt from a {@link RowSample} of the
   * files that a {@link KindVote} accepts.
   *
   * @param annotations of the request's schema
   */
  public String of(SchemaAnnotations annotations, Vote vote, ShardOrigin origin) {

    Notes notes = new Notes(request.file());
    if (request.schema().isPresent()) {
      Schema schema = ImposedSchema.of(request, options, notes);
      Notes quiet = Notes.unlogged(files.get(0));
      try (TableFile file =
          StreamedTable.open(root, files.get(0), request.format(), schema, quiet)) {
        ImposedSchema.checkColumns(
            request, file, new Matching(file, schema, annotations).fields(true));
      }
      return annotations.withConstantWords(Set.of()).toJson(schema);
    }
    return fromSample(
        vote,
        origin,
        false,
        (review, cleaned) -> {
          review.ofUnsplit(cleaned);
          if (origin == ShardOrigin.TYPED_TABLE && !options.guessesCodes()) {
            review.askAboutCodes();
          }
          SchemaFit fit = cleaned.withMarks().fit(cleaned.rows(), true);
          Schema schema = fit.schema();
          return fit.annotations()
              .withConstantWords(Set.of())
              .withTreatment(cleaned.treatment())
              .toJson(schema);
        });
  }

  /** The summary of such a sample, which may be of one class. */
  public TableSummary summary(Vote vote) {
    return fromSample(
        vote, ShardOrigin.FILES, true, (review, cleaned) -> review.summary(cleaned, 1));
  }

  private <T> T fromSample(
      Vote vote, ShardOrigin origin, boolean summarizes, BiFunction<TableReview, Cleaning, T> fit) {
    Notes notes = new Notes(request.file());
    if (request.label().equals(TableRequest.SCHEMAS_LABEL)) {
      throw notes.refusal(
          "argument label is missing; name the column to predict with label:NAME, or give schema:FILE");
    }
    KindVote kinds;
    try (TableFile first = open(files.get(0))) {
      kinds = new KindVote(first.names(), request, vote, vote.f(files.size()));
    }
    // Where shards can be outvoted, each is a source with its own notation
    boolean byShard = options.readsBySource() && vote.f(files.size()) > 0;
    RowSample sample = sample(files, byShard, Optional.of(kinds));
    TableRequest settled = kinds.decide();
    List<Path> agreeing = files.stream().filter(kinds::accepts).toList();
    if (agreeing.isEmpty()) {
      throw notes.refusal(
          "every file disagrees with the others in some column; correct them, or give --f 0");
    } else if (agreeing.size() < files.size()) {
      sample = sample(agreeing, byShard, Optional.empty());
    }
    if (origin != ShardOrigin.FILES) {
      sample.takeCategoriesForStrings();
    }
    // Both passes are open together, so that their notes are logged in one order
    try (TableFile surveyed = TableFile.of(sample.rows(), request.format(), notes);
        TableFile file = TableFile.of(sample.rows(), request.format(), notes)) {
      if (byShard) {
        surveyed.sources().readFromRows();
      }
      Inference inference = new Inference(surveyed, settled, options, summarizes).ofShards(origin);
      Fields fields = inference.fields();
      Questions questions = new Questions(notes, accepted);
      if (origin == ShardOrigin.TYPED_TABLE && options.isLossless()) {
        inference.ignoredKeys().stream()
            .filter(key -> key.name() == KeyName.NONE && key.looksPersonal())
            .forEach(questions::askAboutKey);
      }
      TableReview review = new TableReview(request, options, questions);
      review.ofKeys(inference.ignoredKeys(), true);
      fields.checkConversions(file);
      Rows rows =
          new RawRows(file, fields, request.missing())
              .readable(SourceColumn.of(file, options, row -> false));
      PlaceholderVote placeholders =
          new PlaceholderVote(agreeing, this::open, vote.f(files.size()));
      // Totals that span several shards stay
      Cleaning cleaned = review.clean(file, fields, rows, Treatment.NONE, false);

      cleaned.ofPlaceholders(request.missing(), placeholders::confirm);
      review.ofLabel(cleaned, inference);
      return fit.apply(review, origin == ShardOrigin.FILES ? cleaned : cleaned.ofOutliers());
    }
  }

  private RowSample sample(List<Path> files, boolean byShard, Optional<KindVote> kinds) {
    RowSample sample = null;
    for (Path path : files) {
      try (TableFile file = open(path)) {
        sample = sample == null ? new RowSample(file, request) : sample;
        sample.continueWith(byShard ? root.relativize(path).toString() : "");
        if (kinds.isPresent()) {
          kinds.get().add(path, file, sample);
        } else {
          sample.add(file, row -> {});
        }
      }
    }
    return sample;
  }

  private TableFile open(Path path) {
    Notes quiet = Notes.unlogged(path);
    return StreamedTable.part(root, path, request.format(), quiet)
        .orElseGet(() ->
            TableFile.open(
                path, request.format(), List.of(request.label()), true, Mapping.NONE, quiet))
        .without(totals.getOrDefault(path, Set.of()));
  }
}
