package dev.garrison.sites.server;

import dev.garrison.cluster.pools.InboundRoute;

/** The pool's way to whoever has a seat. */
final class SeatRoute implements InboundRoute {
  private final int seat;
  private final Seats seats;
  private final boolean needsAverages;
  private InboundRoute.Link link;

  SeatRoute(int seat, Seats seats, boolean needsAverages) {
    this.seat = seat;
    this.seats = seats;
    this.needsAverages = needsAverages;
  }

  /** Seats a site, and hands its call to the pool. */
  void attach(SiteSession session, long examples) {
    session.call.claimsTo(later -> seats.claim(seat, session.member, saturated(later)));
    link.attach(
        session.call,
        session.call.account(),
        seats.take(seat, session.member, saturated(examples)));
  }

  private static long saturated(long unsigned) {
    return unsigned < 0 ? Long.MAX_VALUE : unsigned;
  }

  @Override
  public void bind(InboundRoute.Link link) {
    this.link = link;
  }

  @Override
  public boolean needsAverages() {
    return needsAverages;
  }

  @Override
  public String toString() {
    return seats.describe(seat) + seats.whyAbsent(seat);
  }
}
