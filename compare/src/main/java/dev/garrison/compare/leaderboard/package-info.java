/**
 * The fixed benchmark behind {@code garrison reproduce leaderboard}. {@code VersionTwo} leads to
 * the current one, whose runs {@code Protocol} defines. {@code VersionOne} leads to the first,
 * whose runs {@code Benchmark} defines.
 */
package dev.garrison.compare.leaderboard;
