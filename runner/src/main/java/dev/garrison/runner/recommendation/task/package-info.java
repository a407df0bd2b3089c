/** Chooses the task of a short form: its reading, split, model, optimizer and length. */
package dev.garrison.runner.recommendation.task;
