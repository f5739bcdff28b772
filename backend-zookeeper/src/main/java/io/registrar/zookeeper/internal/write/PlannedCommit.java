package io.registrar.zookeeper.internal.write;

import io.registrar.zookeeper.internal.node.HeadNode;
import java.util.List;
import org.apache.zookeeper.Op;

/**
 * The request that commits a batch.
 *
 * @param request its operations; all take effect, or none
 * @param headAt the index of the operation whose result has the head's stat
 * @param next the new head
 * @param effect updates the known nodes once the commit has taken effect
 */
record PlannedCommit(List<Op> request, int headAt, HeadNode next, Runnable effect) {}
