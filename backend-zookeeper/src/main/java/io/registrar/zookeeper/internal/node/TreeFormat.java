package io.registrar.zookeeper.internal.node;

import java.util.List;
import java.util.Set;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;

/**
 * A format of a registry's nodes, and the migration from the previous one. Masters read and write
 * during the migration, so the nodes that their sessions use stay unchanged.
 *
 * @param number as stored in the root's data
 * @param level the feature level of the registry that allows it
 * @param children of the root
 * @param step the migration; sent in the same request as the new number
 */
public record TreeFormat(int number, int level, Set<String> children, Step step) {
  /** All supported formats, oldest first. Registries are created in the oldest. */
  public static final List<TreeFormat> ALL =
      List.of(
          new TreeFormat(
              2,
              1,
              Set.of("fence", "head", "journal", "election", "records"),
              (layout, access) -> List.of()));

  /** What a step does to the nodes of a registry. */
  public interface Step {
    List<Op> of(Layout layout, List<ACL> access);
  }
}
