/** Internal. The scenarios for Registrar and for the engines underneath it. */
package io.registrar.benchmark.scenario;
