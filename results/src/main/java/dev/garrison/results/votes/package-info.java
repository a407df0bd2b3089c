/** Votes among separately trained models, and their certificates. */
package dev.garrison.results.votes;
