/**
 * {@code bin/garrison-task}: the processes of a run that an engine starts, each of which finds its
 * role in its environment.
 */
package dev.garrison.deploy.task;
