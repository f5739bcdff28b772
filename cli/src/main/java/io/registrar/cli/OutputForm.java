package io.registrar.cli;

/** [Internal] A verb's output format. */
public enum OutputForm {
  /** For people. */
  TABLE,
  /** For programs. */
  JSON
}
