/** {@code garrison reproduce leaderboard}: one fixed benchmark that ranks defences. */
package dev.garrison.tools.leaderboard.internal;
