/**
 * How values become JSON and come back whole.
 *
 * <p>Its parts are, in reading order:
 *
 * <ol>
 *   <li>The codec: {@code JacksonCodec}, set up by {@code JsonMapping}. {@code SortingGenerator}
 *       gives equal values equal bytes, and {@code UnknownFields} keeps what a newer program has
 *       written.
 *   <li>The path without Jackson for plain records: {@code PlainTypes} and {@code Marks} judge a
 *       class, and {@code PlainJson} runs its bindings. It declines whatever is unusual, and
 *       Jackson then gives the verdict.
 *   <li>The check of a put: {@code ValueComparison} compares the value with what its bytes decode
 *       to, by the fields that {@code Shapes} lists.
 *   <li>The checks of reads: {@code LossyReads} and {@code MisnamedFields}.
 * </ol>
 */
package io.registrar.internal.records.json;
