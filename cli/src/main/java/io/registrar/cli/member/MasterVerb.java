package io.registrar.cli.member;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.VerbGroup;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/** Verbs that a live master answers. */
abstract class MasterVerb extends VerbGroup {
  private final String telling;

  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  /**
   * @param verbs all of them, as a sentence names them
   * @param telling the command that tells afterwards whether something was done
   */
  MasterVerb(String verbs, String telling) {
    super(verbs);
    this.telling = telling;
  }

  final MasterClient client() throws CannotRunException {
    return client(MasterClient.PATIENCE);
  }

  /** One that is as patient as this. */
  final MasterClient client(Duration patience) throws CannotRunException {
    return master.client(commandLine(), telling, patience);
  }
}
