/** The red team: runs every attack against one defence and reports the results. */
package dev.garrison.compare.redteam;
