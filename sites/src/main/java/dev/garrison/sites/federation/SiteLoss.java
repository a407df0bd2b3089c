package dev.garrison.sites.federation;

/**
 * What a site claims as a model's validation loss.
 *
 * @param member the site's number, which lasts across resumes
 * @param connection is another object whenever the site may have read its examples anew
 */
public record SiteLoss(int member, Object connection, double loss) {}
