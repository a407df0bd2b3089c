/**
 * The fixed benchmark behind {@code garrison reproduce leaderboard}, whose runs {@code Protocol}
 * defines.
 */
package dev.garrison.tools.leaderboard.internal;
