/**
 * Who belongs to a federation: its folder, its invitations, and what both ends of a site's calls
 * share.
 */
package dev.garrison.sites.federation;
