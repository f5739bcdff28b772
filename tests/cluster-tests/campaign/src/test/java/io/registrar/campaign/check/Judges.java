package io.registrar.campaign.check;

/** All that the masters' reports go to. */
public record Judges(History history, ExpiryRules expiry, DeposedLeaders deposed, Delays delays) {}
