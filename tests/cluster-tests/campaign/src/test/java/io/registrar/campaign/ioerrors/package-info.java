/**
 * Fails each file operation of a real elector in turn. {@code Life} takes masters through a {@code
 * Phase}, {@code Disk} lists or fails their calls, and {@code Trial} judges the outcome.
 */
package io.registrar.campaign.ioerrors;
