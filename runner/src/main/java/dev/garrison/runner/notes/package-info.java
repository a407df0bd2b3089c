/** What the parts of a run add to its outcome. */
package dev.garrison.runner.notes;
