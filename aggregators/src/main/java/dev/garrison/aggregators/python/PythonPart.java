package dev.garrison.aggregators.python;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.PluginKind;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginGuard;
import dev.garrison.core.state.ForwardingStateful;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A function or object of a defence, which {@code callbacks.py} calls. One call at a time. */
final class PythonPart {
  /** Python's status for a step with too few rows. */
  private static final String SKIPPED = "rows";

  /** Python's status for an exception in a trial of a rate. */
  private static final String FAILED = "failed";

  /** The word before the numbers of the rows that a rule has left out. Python expects no reply. */
  private static final String EXCLUDED = "excluded";

  final PythonMemory memory;
  private final String name;
  private final int f;
  private final Seed seed;
  private Optional<ServerAnswers> server = Optional.empty();

  PythonPart(String name, Cohort cohort, Seed seed) {
    PythonCaller.current();
    this.name = name;
    this.f = cohort.f();
    this.seed = seed;
    memory = new PythonMemory();
  }

  /** Shows a part's memory as a plugin's own. */
  abstract static class Remembering implements ForwardingStateful {
    private final PythonMemory memory;

    Remembering(PythonPart part) {
      memory = part.memory;
    }

    @Override
    public Object memory() {
      return memory;
    }
  }

  /** Lets the function see the server, or refuses it if the context lacks what it asks for. */
  void use(RuleContext context, PluginKind<?> kind) {
    PythonNeeds.of(name).forEach(type -> context.require(type, kind, name));
    server = Optional.of(new ServerAnswers(context));
  }

  /** Whether it is an object whose state this JVM is to keep. */
  boolean remembers() {
    return ask("remembers") != 0;
  }

  /** Python's answer to a question about it. */
  int ask(String question, int... arguments) {
    return PythonCaller.current().ask(question, name, arguments);
  }

  /** The numbers of the rows that are finite, rising. */
  static int[] finite(Proposals proposals) {
    boolean[] finite = proposals.space().finite(proposals.handles());
    return IntStream.range(0, finite.length).filter(i -> finite[i]).toArray();
  }

  /** Reads what an answer has before its rows, and returns the rows that are to get those. */
  interface Targets {
    Row[] read(PythonConnection python) throws IOException;
  }

  /**
   * Calls it with the finite rows, and with an f that is lower by one for each other row.
   *
   * @return the results
   */
  Row[] call(String request, Proposals proposals, int[] finite, Targets targets) {
    if (finite.length == 0) {
      throw new NotEnoughProposalsException(name + ": got no finite row");
    }
    Row[] rows = IntStream.of(finite).mapToObj(proposals::handle).toArray(Row[]::new);
    CarriedRows carried = new CarriedRows(rows, rows.length);
    // An exception within the call would close the connection
    Supplier<Row[]> answer =
        PythonCaller.current()
            .call(python -> {
              carried.begin(python, PluginGuard.isInTrial() ? "trial-" + request : request);
              python.writeText(name);
              python.writeLong(proposals.step());
              python.writeLong(seed.derive("python", proposals.step()).value());
              python.writeInts(
                  proposals.dimension(), Math.max(0, f - (proposals.count() - finite.length)));
              python.writeList(IntStream.of(finite).map(proposals::worker).toArray());
              carried.send(python, memory);
              String status = python.readText();
              while (!status.equals(PythonConnection.OK) && !status.equals(SKIPPED)) {
                if (status.equals(FAILED)) {
                  return throwing(new UserException(python.readText()));
                } else if (status.equals(PythonNotes.REQUEST)) {
                  PythonNotes.receive(python, proposals);
                } else if (status.equals(EXCLUDED)) {
                  IntStream.of(python.readInts()).forEach(row -> proposals.exclude(finite[row]));
                } else {
                  server.orElseThrow().answer(status, python, proposals);
                }
                status = python.readText();
              }
              if (status.equals(SKIPPED)) {
                String reason = python.readText();
                carried.receive(python, memory);
                return throwing(new NotEnoughProposalsException(reason));
              }
              Row[] out = targets.read(python);
              carried.receive(python, memory, out);
              return () -> out;
            });
    return answer.get();
  }

  private static Supplier<Row[]> throwing(RuntimeException refusal) {
    return () -> {
      throw refusal;
    };
  }
}
