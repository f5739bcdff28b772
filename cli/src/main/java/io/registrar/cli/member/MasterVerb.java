package io.registrar.cli.member;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.VerbGroup;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A group of verbs that send requests to a running master. */
abstract class MasterVerb extends VerbGroup {
  private final String checkCommand;

  @Mixin private final ConnectionFlags master = new ConnectionFlags();

  /** The client that has read the login's files. These may be pipes, which give their text once. */
  private @Nullable MasterClient first;

  /**
   * @param verbs the verbs' names, joined for an error message
   * @param checkCommand the command to suggest for checking an unknown outcome
   */
  MasterVerb(String verbs, String checkCommand) {
    super(verbs);
    this.checkCommand = checkCommand;
  }

  final MasterClient client() throws CannotRunException {
    return client(MasterClient.RESPONSE_TIMEOUT);
  }

  /** The given masters and all they know of. */
  final Cluster cluster(Duration timeLimit) throws CannotRunException, InterruptedException {
    return new ClusterProbe(client(timeLimit)).probe(master.given());
  }

  /** A client with the given response timeout. */
  final MasterClient client(Duration timeLimit) throws CannotRunException {
    if (first == null) {
      first = master.client(commandLine(), checkCommand, timeLimit);
    }
    return first.within(timeLimit);
  }

  /** Refuses a {@code --seconds} that is out of range, as a usage error of the given verb. */
  final void checkSeconds(String verb, int seconds) {
    if (seconds < 1 || seconds > 3600) {
      throw misused(verb, "--seconds must be 1 to 3600; got " + seconds);
    }
  }
}
