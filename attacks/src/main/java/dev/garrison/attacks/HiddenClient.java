package dev.garrison.attacks;

import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Unlisted;
import dev.garrison.core.state.ForwardingStateful;

/**
 * Hides the update of a Python program's hostile client, which is the goal of a {@link GoalSearch}.
 * One call at a time.
 */
@Plugin(
    name = "hidden-client",
    summary = "follows a Python program's hostile client, as far as the defence allows")
@Unlisted
public final class HiddenClient implements RowAttack, ForwardingStateful {
  private final ClientGoal client;
  private final GoalSearch search;
  private final OwnRows own = new OwnRows();

  /** Needs a Python program with such a client. */
  public HiddenClient(KnownModel model, InputEncoding data, @ArgGroup Steering steering) {
    ClientGoal.require(data);
    client = new ClientGoal(model);
    search = new GoalSearch(steering);
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Row goal = own.get(0, forged[0]);
    client.write(view, _ -> {}, goal);
    search.forge(view, goal, forged);
  }

  @Override
  public Object memory() {
    return client;
  }
}
