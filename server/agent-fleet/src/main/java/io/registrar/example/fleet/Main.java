package io.registrar.example.fleet;

/**
 * [Internal, kept for compatibility] The name by which units and scripts start {@code agent-fleet}.
 */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    io.registrar.server.fleet.Main.main(arguments);
  }
}
