/**
 * Internal: how values become JSON and come back whole. It may change in any release.
 *
 * <p>The package is finished: a class that it treats oddly gets a row in the manual's page on
 * records. Its parts are, in reading order:
 *
 * <ol>
 *   <li>The codec: {@code JacksonCodec}, set up by {@code JsonMapping}. {@code UnknownFields} keeps
 *       what a newer program has written.
 *   <li>The fast path for the built-in records: {@code FastJson} and its bindings.
 *   <li>The copies that spare a put its decoding: {@code DecodedCopies} and {@code PlainTypes}.
 *   <li>The checks of puts. {@code RoundTripCheck} refuses what {@code Differences} or {@code
 *       LostSubclass} finds, and {@code HiddenLosses} warns. The last two compare an {@code
 *       Inventory} of each side, which follows the fields that {@code FieldsByClass} lists for its
 *       classes.
 *   <li>The checks of reads: {@code LossyReads}, {@code LossyKeys} and {@code MisnamedFields}.
 * </ol>
 */
package io.registrar.record.internal.json;
