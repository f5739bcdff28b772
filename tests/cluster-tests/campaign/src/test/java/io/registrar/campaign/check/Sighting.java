package io.registrar.campaign.check;

/**
 * A state that was shown.
 *
 * @param by the reader, listener or backup; each must only move forward
 * @param at in microseconds since the campaign's start
 */
public record Sighting(String by, long at, State state) {}
