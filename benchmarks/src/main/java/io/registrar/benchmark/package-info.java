/** Internal. The command {@code bin/benchmark}: runs scenarios and prints their results. */
package io.registrar.benchmark;
