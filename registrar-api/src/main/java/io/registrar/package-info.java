/**
 * The registrar: a cluster master's official records, durable, in one agreed order, and fenced.
 *
 * <p>Start at {@link io.registrar.leader.LeaderElector}, for one instance as for several:
 *
 * <pre>{@code
 * record Flag(String name, String value) {
 *   static final RecordType<Flag> TYPE = RecordType.json("flag", Flag.class, Flag::name);
 * }
 *
 * try (LeaderElector elector =
 *     LeaderElector.on("leveldb", workDirectory, Map.of()).types(Flag.TYPE).start()) {
 *   Registrar registrar = elector.awaitLead(Duration.ofSeconds(30));
 *   registrar.applyAndWait(edit -> {
 *     edit.put(Flag.TYPE, new Flag("colour", "blue"));
 *     return true;
 *   }).result();
 * }
 * }</pre>
 *
 * <p>This package has what a leader writes with: {@link io.registrar.Registrar}, {@link
 * io.registrar.Operation} and {@link io.registrar.Outcome}. Related packages:
 *
 * <ul>
 *   <li>{@code io.registrar.leader}: the elector, which opens the storage, stands by and leads
 *   <li>{@code io.registrar.record}: types of records, and the immutable view of them
 *   <li>{@code io.registrar.watch}: changes, as listeners get them
 *   <li>{@code io.registrar.operation}: operations on the built-in agents, machines and quotas
 *   <li>{@code io.registrar.snapshot}: a whole registry in one file
 *   <li>{@code io.registrar.spi}: the contract that a storage backend implements
 * </ul>
 */
package io.registrar;
