package io.registrar.zookeeper;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.TreeFormat;
import io.registrar.zookeeper.internal.read.HeadReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/** Creates, validates and upgrades the nodes that every registry has. */
final class RegistryTree {
  private static final byte[] EMPTY = new byte[0];

  private final EnsembleClient ensemble;
  private final Layout layout;
  private final RegistryName registry;
  private final List<TreeFormat> formats;
  private final ZooKeeperFailures failures;

  /**
   * @param formats the known formats, oldest first
   */
  RegistryTree(
      EnsembleClient ensemble, Layout layout, RegistryName registry, List<TreeFormat> formats) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.registry = registry;
    this.formats = formats;
    this.failures = new ZooKeeperFailures(ensemble);
  }

  /**
   * Returns once there is a registry of a format that this program knows.
   *
   * @throws IncompatibleException if something else is there, or we may not create or read it
   * @throws DamagedException if parts of it are missing
   */
  void open(Deadline deadline) throws StorageException, NoAnswerException {
    while (!exists(deadline)) {
      for (String above : layout.ancestors()) {
        while (isMissing(above, deadline)) { // a create without an answer may have been lost
          create(List.of(node(above, EMPTY)), deadline);
        }
      }
      create(wholeTree(), deadline);
    }
  }

  /**
   * Upgrades the registry step by step to the newest format that its feature level allows. Each
   * step is one request, conditional on the root being unchanged, so only one of several concurrent
   * callers applies it and the others find it applied.
   */
  void upgrade(int level, Deadline deadline) throws StorageException, NoAnswerException {
    for (TreeFormat next : formats.subList(1, formats.size())) {
      boolean done = next.level() > level;
      while (!done) {
        done = tryUpgrade(next, deadline);
      }
    }
  }

  /** False if the root must be reread: another client was faster, or no response arrived. */
  private boolean tryUpgrade(TreeFormat next, Deadline deadline)
      throws StorageException, NoAnswerException {
    MultiResponse read = ensemble.callWithRetries(List.of(Op.getData(layout.root())), deadline);
    OpResult.GetDataResult root = root(read);
    if (requireFormat(root.getData()).number() >= next.number()) {
      return true;
    }
    List<Op> step = new ArrayList<>();
    step.add(Op.setData(layout.root(), rootData(next), root.getStat().getVersion()));
    step.addAll(next.step().of(layout, ensemble.connection().access().list()));
    try {
      Optional<MultiResponse.Failure> failure = ensemble.call(step, deadline).failure();
      if (failure.isPresent() && failure.get().code() != Code.BADVERSION) {
        throw failures.refused(
            "upgrading the registry to format " + next.number(),
            step.get(failure.get().index()).getPath(),
            failure.get().code());
      }
      return failure.isEmpty();
    } catch (NoAnswerException e) {
      ensemble.backOff(deadline, e);
      return false;
    }
  }

  private OpResult.GetDataResult root(MultiResponse multiResponse) throws StorageException {
    Optional<OpResult.GetDataResult> root = multiResponse.data(0);
    if (root.isEmpty()) {
      throw failures.refused(
          "opening the registry", layout.root(), multiResponse.error(0).orElse(Code.SYSTEMERROR));
    }
    return root.get();
  }

  private String describe(TreeFormat format) {
    return Layout.FORMAT + format.number() + ", named " + registry;
  }

  private byte[] rootData(TreeFormat format) {
    return (describe(format) + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /** Attempting to create an existing node needs permissions that we may lack. */
  private boolean isMissing(String path, Deadline deadline) throws NoAnswerException {
    return ensemble
        .callWithRetries(List.of(Op.getData(path)), deadline)
        .error(0)
        .equals(Optional.of(Code.NONODE));
  }

  /** Creates the nodes atomically, unless another client has already done so. */
  private void create(List<Op> nodes, Deadline deadline)
      throws StorageException, NoAnswerException {
    try {
      Optional<MultiResponse.Failure> failure = ensemble.call(nodes, deadline).failure();
      if (failure.isPresent() && failure.get().code() != Code.NODEEXISTS) {
        throw failures.refused(
            "creating the registry",
            nodes.get(failure.get().index()).getPath(),
            failure.get().code());
      }
    } catch (NoAnswerException e) {
      // The next read of the tree shows whether they were created.
      ensemble.backOff(deadline, e);
    }
  }

  private List<Op> wholeTree() {
    List<Op> nodes = new ArrayList<>();
    nodes.add(node(layout.root(), rootData(formats.get(0))));
    nodes.add(node(layout.fence(), FenceNode.OF_NEW_REGISTRY.encode()));
    nodes.add(node(layout.head(), HeadNode.OF_NEW_REGISTRY.encode()));
    for (String parent : List.of(layout.journal(), layout.election(), layout.records())) {
      nodes.add(node(parent, EMPTY));
    }
    layout.buckets().forEach(bucket -> nodes.add(node(bucket, EMPTY)));
    return nodes;
  }

  private Op node(String path, byte[] data) {
    return Op.create(path, data, ensemble.connection().access().list(), CreateMode.PERSISTENT);
  }

  /** Whether the registry is there; validates it as {@link #open} does, and creates nothing. */
  boolean exists(Deadline deadline) throws StorageException, NoAnswerException {
    MultiResponse multiResponse =
        ensemble.callWithRetries(
            List.of(
                Op.getData(layout.root()),
                Op.getChildren(layout.root()),
                Op.getChildren(layout.records()),
                Op.getData(layout.fence()),
                Op.getData(layout.head())),
            deadline);
    if (multiResponse.error(0).equals(Optional.of(Code.NONODE))) {
      return false;
    }
    TreeFormat format = requireFormat(root(multiResponse).getData());
    requireChildren(multiResponse, 1, layout.root(), format.children());
    Set<String> buckets = new HashSet<>();
    layout.buckets().forEach(path -> buckets.add(path.substring(path.lastIndexOf('/') + 1)));
    requireChildren(multiResponse, 2, layout.records(), buckets);
    new HeadReader(ensemble, layout).in(multiResponse, 3);
    return true;
  }

  private TreeFormat requireFormat(byte[] data) throws IncompatibleException {
    byte[] first = java.util.Arrays.copyOf(data, Math.min(data.length, 160));
    String text = new String(first, StandardCharsets.UTF_8).strip();
    if (!text.startsWith(Layout.FORMAT)) {
      throw new IncompatibleException(
          "the ZooKeeper node "
              + layout.root()
              + " is not a registry: it holds '"
              + text.replaceAll("\\p{Cntrl}", "?")
              + "'; choose another path or name");
    }
    return formats.stream()
        .filter(format -> text.equals(describe(format)))
        .findFirst()
        .orElseThrow(
            () ->
                new IncompatibleException(
                    "the ZooKeeper node "
                        + layout.root()
                        + " is a '"
                        + text
                        + "', and not the '"
                        + describe(formats.get(formats.size() - 1))
                        + "' that this program expects: use the release that created it, or"
                        + " another name"));
  }

  private void requireChildren(
      MultiResponse multiResponse, int index, String parent, Set<String> wanted)
      throws StorageException {
    Optional<Code> error = multiResponse.error(index);
    if (error.isPresent()) {
      throw failures.refused("opening the registry", parent, error.get());
    }
    List<String> found =
        ((OpResult.GetChildrenResult) multiResponse.results().get(index)).getChildren();
    for (String child : wanted) {
      if (!found.contains(child)) {
        String node = parent + "/" + child;
        String missing = "the ZooKeeper node " + node + " is missing from the registry";
        throw new DamagedException(
            node.equals(layout.head()) || node.equals(layout.fence())
                ? DamageAdvice.backup(missing)
                : missing
                    + "; create it again, empty and with its parent's ACL, and stop no master that leads");
      }
    }
    for (String child : found) {
      if (!wanted.contains(child)) {
        throw new DamagedException(
            "the ZooKeeper node "
                + parent
                + "/"
                + child
                + " does not belong to the registry; if another registry or program keeps its"
                + " data there, move that to another path first; then delete it");
      }
    }
  }
}
