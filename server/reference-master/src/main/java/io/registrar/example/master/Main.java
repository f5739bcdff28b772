package io.registrar.example.master;

/** The name by which units and scripts start {@code reference-master}. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    io.registrar.server.master.Main.main(arguments);
  }
}
