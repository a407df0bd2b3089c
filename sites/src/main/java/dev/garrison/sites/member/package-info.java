/**
 * A site's side of a federation: it dials the server, checks what it is asked, and computes as a
 * node does.
 */
package dev.garrison.sites.member;
