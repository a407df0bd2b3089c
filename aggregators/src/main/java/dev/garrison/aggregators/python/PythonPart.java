package dev.garrison.aggregators.python;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.PluginKind;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginGuard;
import dev.garrison.core.state.ForwardingStateful;
import java.util.Optional;
import java.util.stream.IntStream;

/** A function or object of a defence, which {@code callbacks.py} calls. One call at a time. */
final class PythonPart {
  /** Python's status for a step with too few rows. */
  private static final String SKIPPED = "rows";

  /** Python's status for an exception in a trial of a rate. */
  private static final String FAILED = "failed";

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
    return IntStream.range(0, proposals.count())
        .filter(i -> Vectors.allFinite(proposals.row(i)))
        .toArray();
  }

  /** Calls it with the finite rows, and with an f that is lower by one for each other row. */
  <T> T call(String request, Proposals proposals, int[] finite, PythonCaller.Call<T> answer) {
    if (finite.length == 0) {
      throw new NotEnoughProposalsException(name + ": got no finite row");
    }
    return PythonCaller.current()
        .call(python -> {
          python.writeText(PluginGuard.isInTrial() ? "trial-" + request : request);
          python.writeText(name);
          python.writeLong(proposals.step());
          python.writeLong(seed.derive("python", proposals.step()).value());
          python.writeInts(
              proposals.dimension(), Math.max(0, f - (proposals.count() - finite.length)));
          python.writeList(IntStream.of(finite).map(proposals::worker).toArray());
          memory.send(
              python, IntStream.of(finite).mapToObj(proposals::row).toArray(float[][]::new));
          String status = python.readText();
          while (!status.equals(PythonConnection.OK) && !status.equals(SKIPPED)) {
            if (status.equals(FAILED)) {
              throw new UserException(python.readText());
            } else if (status.equals(PythonNotes.REQUEST)) {
              PythonNotes.receive(python, proposals);
            } else {
              server.orElseThrow().answer(status, python, proposals);
            }
            status = python.readText();
          }
          if (status.equals(SKIPPED)) {
            String reason = python.readText();
            memory.receive(python);
            throw new NotEnoughProposalsException(reason);
          }
          return answer.through(python);
        });
  }
}
