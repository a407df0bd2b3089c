/** A model's scores, those of a constant answer, and the verdict that compares them. Not API. */
package dev.garrison.results.scores;
