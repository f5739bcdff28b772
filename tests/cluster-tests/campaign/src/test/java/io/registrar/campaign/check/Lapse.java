package io.registrar.campaign.check;

/**
 * The committed removal of an expired record.
 *
 * @param at when the remover decided it, in microseconds since the campaign's start
 */
public record Lapse(Tenure tenure, String remover, long at) {}
