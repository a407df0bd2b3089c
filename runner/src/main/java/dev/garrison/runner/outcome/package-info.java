/** What a run concludes, as one value. */
package dev.garrison.runner.outcome;
