package io.registrar.spi.internal;

import java.util.function.UnaryOperator;

/** Lets the reader of a value, which does not know its caller, recommend another option. */
public final class UseOtherOptionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String before;
  private final String option;
  private final String after;

  /** The message is the three texts in a row. */
  public UseOtherOptionException(String before, String option, String after) {
    super(before + option + after);
    this.before = before;
    this.option = option;
    this.after = after;
  }

  /** The message, with the option as the caller writes it. */
  public String message(UnaryOperator<String> spelling) {
    return before + spelling.apply(option) + after;
  }
}
