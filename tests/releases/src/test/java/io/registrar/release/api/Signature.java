package io.registrar.release.api;

import java.util.Set;
import java.util.TreeSet;

/**
 * A line of the listing: {@code TYPE DECLARATION [LIMIT...]}.
 *
 * @param type the binary name of the type
 * @param declaration what the type is, extends or has; it must stay as it is
 * @param limits the modifiers that forbid a use, such as {@code final}; they may only be dropped
 */
record Signature(String type, String declaration, Set<String> limits) {
  static Signature parse(String line) {
    String[] typeAndRest = line.split(" ", 2);
    String[] rest = typeAndRest[1].split(" \\[(?=[a-z ]+]$)");
    Set<String> limits =
        rest.length == 1 ? Set.of() : Set.of(rest[1].replace("]", "").split(" ", -1));
    return new Signature(typeAndRest[0], rest[0], limits);
  }

  /** Whether every use that the promise allows is still possible. */
  boolean keeps(Signature promise) {
    return declaration.equals(promise.declaration) && promise.limits.containsAll(limits);
  }

  /** Whether this declares a type that a program may extend or implement. */
  boolean isOpenType() {
    return declaration.matches("is (inner )?(class|interface|annotation).*")
        && !limits.contains("final")
        && !limits.contains("sealed");
  }

  boolean isAbstractMethod() {
    return declaration.startsWith("method ") && limits.contains("abstract");
  }

  @Override
  public String toString() {
    String modifiers = limits.isEmpty() ? "" : " [" + String.join(" ", new TreeSet<>(limits)) + "]";
    return type + " " + declaration + modifiers;
  }
}
