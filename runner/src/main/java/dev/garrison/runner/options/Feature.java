package dev.garrison.runner.options;

import dev.garrison.core.marks.Internal;

/**
 * Something that only some trainers or transports can do, see {@link Supports}. New features go at
 * the end, so that no class has them without saying so.
 */
public enum Feature {
  /** Servers aggregate proposals by a rule, and apply an optimizer. */
  SERVER_RULE(Of.TRAINER),
  /** Proposals are transformed before the rule. */
  PRE_AGGREGATORS(Of.TRAINER),
  /** The running averages of batch normalization are aggregated. */
  MODEL_STATE(Of.TRAINER),
  /** Rules get trusted workers or trusted examples. */
  TRUST(Of.TRAINER),
  /** Workers count by their numbers of examples. */
  WEIGHTS(Of.TRAINER),
  /** Workers make SGD steps of their own between two messages. */
  LOCAL_STEPS(Of.TRAINER),
  /** The workers of a step, or its Byzantine ones, are drawn anew. */
  SAMPLING(Of.TRAINER),
  /** Several workers compute one batch. */
  REDUNDANCY(Of.TRAINER),
  /** Messages are encoded. */
  CODECS(Of.TRAINER),
  /** A step waits a limited time for certain workers. */
  STEP_TIMEOUT(Of.TRAINER),
  /** A transport provides the workers. */
  REMOTE_WORKERS(Of.TRAINER),
  /** Nodes in processes of their own train without a server. */
  PEERS(Of.BOTH),
  /** Proposals travel by UDP. */
  DATAGRAMS(Of.BOTH),
  /** Nodes keep the parameters, and get only their changes. */
  RESYNC(Of.BOTH),
  /** Nodes prove who they are. */
  CREDENTIALS(Of.TRANSPORT),
  /** Nodes choose their own ports. */
  ADDRESS_BOOK(Of.TRANSPORT),
  /** A step takes the first proposals that arrive. A trainer with this always does so. */
  BUFFERING(Of.BOTH),
  /** A single server gets all proposals, so they can be recorded. */
  ONE_SERVER(Of.TRAINER),
  /** Workers clip their gradients. */
  WORKER_CLIP(Of.TRAINER),
  /** Messages may hold only some coordinates. */
  SPARSE_CODECS(Of.TRAINER),
  /** Sites with their own data dial the server. */
  SITES(Of.BOTH),
  /** Workers release nothing but differentially private gradients, at most one per local step. */
  PRIVACY(Of.BOTH),
  /** Nodes can read their own copy of the data, so that the server need not send any. */
  NODE_DATA(Of.TRANSPORT),
  /** Each worker trains a model alone, and the models vote. */
  @Internal
  ENSEMBLE(Of.TRAINER);

  private enum Of {
    TRAINER,
    TRANSPORT,
    BOTH
  }

  private final Of of;

  Feature(Of of) {
    this.of = of;
  }

  /** Whether a run that uses this needs its trainer to support it. */
  public boolean concernsTrainers() {
    return of != Of.TRANSPORT;
  }

  /** Whether a run that uses this needs its transport to support it. */
  public boolean concernsTransports() {
    return of != Of.TRAINER;
  }
}
