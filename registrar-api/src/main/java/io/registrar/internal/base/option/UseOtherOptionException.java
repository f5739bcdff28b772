package io.registrar.internal.base.option;

import io.registrar.spi.OptionSpelling;

/** Lets the reader of a value, which does not know its caller, recommend another option. */
public final class UseOtherOptionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String template;

  /** The template names options as {@link OptionNames#spell} takes them. */
  public UseOtherOptionException(String template) {
    super(OptionNames.spell(OptionSpelling.KEYS, template));
    this.template = template;
  }

  /** The message, with the options as the caller writes them. */
  public String message(OptionSpelling spelling) {
    return OptionNames.spell(spelling, template);
  }
}
