package dev.garrison.sites.member;

import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.sites.SiteHoldout;
import dev.garrison.experiments.validation.ValidationSet;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/**
 * A site's examples, divided as a task asks.
 *
 * @param training without the validation examples
 * @param validation empty if the task asks for none, or the site can spare none
 */
record TaskExamples(Experiment training, Optional<ValidationSet> validation) {
  /** Both parts have to meet the member's limits. Otherwise the site trains on all examples. */
  static TaskExamples of(OfferedTask offer, Experiment all, Consent consent) {
    if (offer.validates()) {
      Task task = offer.task();
      // The seed that a rehearsal's experiment gets
      Seed seed = new Seed(task.getSeed()).derive("experiment");
      try {
        SiteHoldout divided =
            SiteHoldout.ofSeat(
                new Split(all.train(), all.test()),
                task.getSeat(),
                task.getValidationShare(),
                seed);
        Split kept = divided.kept().get(0);
        Dataset heldOut = divided.heldOut().get(0);
        consent.check(offer, kept.train().size(), kept.test().size());
        consent.checkBalancing(offer, kept.train());
        consent.checkValidation(heldOut.size());

        return new TaskExamples(
            offer.recipe().on(kept, all.model()),
            Optional.of(new ValidationSet(heldOut, offer.isBalanced())));
      } catch (UserException e) {
        LogManager.getLogger()
            .warn(
                "this site holds no examples out, and reports no validation loss: {}",
                e.getMessage());
      }
    }
    return new TaskExamples(all, Optional.empty());
  }
}
