/**
 * Removes the records whose time is up, among them the receipts of requests. {@code Stalls}
 * measures how long writes are held up, {@code Expirer} submits the removals, and the other classes
 * named below decide which records may be removed, and when.
 *
 * <p>A <em>lease</em> is a record of a type with a retention R and a grace G. The type's
 * <em>threshold</em> T is a quarter of the shorter of the two, and at least a second. Expiry works
 * in <em>rounds</em>, a second apart. A round has one or more <em>passes</em>, and each pass queues
 * removals behind the callers' operations and awaits their commit.
 *
 * <h2>Why a living worker keeps its lease</h2>
 *
 * <p>Let R and G be 4 s or more. A <em>turn</em> is one request's wait in the queue. A renewal
 * needs a turn of its own, and one for each request that must finish before it: the worker's other
 * renewals, and those ahead of it on the application's request thread. A living worker keeps its
 * lease under these conditions:
 *
 * <ul>
 *   <li>At most 8 turns lie between two renewals of a lease.
 *   <li>All other time between them is at most 2 T. That is T for the worker's pause between
 *       renewals, and another T for the network, the commits of those turns, and the delays and
 *       failures that are too short to count as a stall (steps 3 and 4).
 *   <li>After a takeover or a stall, the worker renews each lease within G.
 * </ul>
 *
 * <ol>
 *   <li><b>A lease is due only once its stamp is R old</b> ({@code TimeEvidence}), so a renewal may
 *       be late by 3 T. The writer checks the stamp, the grace and the extension (step 5) again as
 *       it removes the lease ({@code Removal}), so a renewal that is ahead in the queue wins.
 *   <li><b>While nobody leads</b>, nobody removes. A term removes no lease for its first G ({@code
 *       Grace}), and none once the term is ending and rejects requests.
 *   <li><b>If writes wait</b> for a paused process or for one operation, commit or callback, a wait
 *       of up to T fits into the margin of step 1. A longer one is a <em>stall</em>, and G begins
 *       anew at its end.
 *   <li><b>If writes fail</b>, the periods of failure are added up, and the sum shrinks while
 *       writes work ({@code FailedWriteTime}). A sum below T fits into the margin. A sum of T is a
 *       stall, which ends with the next commit.
 *   <li><b>If operations wait in the queue</b>, let W be the longest turn since the last renewal.
 *       With n turns, the lease is at most 2 T + n W old. While W is at most T/4, 8 turns fit into
 *       R, and 12 turns would fit if their commits took no time. A longer wait extends the
 *       retention by 16 W, which covers 16 turns ({@code QueueExtension}). That extension lasts
 *       long enough: if V is the longest wait after W, the renewal comes within 2 T + 16 V, and
 *       only then is W forgotten. The extension also begins early enough: a removal judges a lease
 *       as of the moment when the removal was queued. Every operation that was waiting by then is
 *       ahead of the removal in the queue, so its wait is known when the removal runs.
 *   <li><b>Expiry's own work</b> starts no further pass once its round has spent the lowest T of
 *       all types on removals. It pauses after each round, at most for as long as it has worked
 *       ({@code RoundDuration}). Renewals catch up meanwhile. Expiry's passes make callers wait
 *       too, which can prolong the extension. So while only the extension keeps a due lease, the
 *       removal of a backlog pauses for up to 2 T + 2 s.
 * </ol>
 *
 * <h2>When a dead worker's lease goes, at the latest</h2>
 *
 * <pre>
 * removable = max(last renewal + R + max(4 s, 16 W), last takeover or end of a stall + G)
 * gone      = removable + D + N (1 s + 3 D) + L
 * </pre>
 *
 * <p>W is the longest wait in the queue that step 5 has not forgotten, or 0 if that is at most T/4.
 * So W is 0 once 2 T have passed without any wait, or once 6 T have passed without a wait longer
 * than T/4; add 0.1 s for rounding. D is the longest round, which without a backlog is one wait in
 * the queue and one commit. N is the number of rounds that this lease and the older due ones of its
 * type need. A round has room for 500 leases or more, unless the storage or the queue is small
 * ({@code RemovalLimit}), so N is 1 unless more have died at once. A new term first reads all
 * leases, 20,000 in each pass, and those rounds count too. With several types of lease and a
 * backlog, each round may also follow the pause of step 6 for another type.
 *
 * <p>R passes in real time if a second clock, such as another machine's, has shown that the stamp
 * was not behind the true time. Otherwise only measured time counts towards R: that in which a
 * master leads, and the time between two terms on one machine that was not rebooted. In that case
 * add any other time without a leader, and any time at the end of a term that its leader measured
 * but could not save.
 *
 * <ol start="7">
 *   <li><b>The lease is due</b> within 4 s after R, which allows for the difference between two
 *       clocks that are both right.
 *   <li><b>Only the grace and the extension</b> keep a due lease, by steps 2 to 5. The extension
 *       and those 4 s run side by side, so the longer counts. That gives {@code removable}.
 *   <li><b>The round that is running then</b> may miss the lease, and ends within D.
 *   <li><b>Each further round that removes</b> ends within 1 s + 3 D after the one before: D for
 *       the pause, D for a round that began in the pause and so removes nothing, the second between
 *       rounds, and D for itself. Each such round serves every kind, and takes the oldest leases
 *       first.
 *   <li><b>A wait or failure that is too short for a stall</b> can still hold up the rounds. L is
 *       the time that they lose after {@code removable}: the time by which a paused process begins
 *       a round late, and up to 1 s + D for each round whose commit fails.
 * </ol>
 *
 * <p>So on a leader that is not busy, a lease is gone about 5 s after its retention at the latest.
 * If R is 5 s and operations wait 3 s in the queue, it is gone 5 + 48 + 3 + 10 = 66 s after its
 * last renewal at the latest. The simulation asserts this bound in {@code LeaseDeadline}.
 *
 * <p><b>There is no bound</b> for as long as one of these lasts:
 *
 * <ul>
 *   <li>Nobody leads, or each takeover or stall follows the last before a round has run outside the
 *       grace.
 *   <li>The wait in the queue keeps growing, by a sixteenth of the passing time or more.
 *   <li>A clock is wrong, or the stamp cannot be read.
 *   <li>The removal fails, as when the type's operation refuses. It is retried at least once a
 *       minute.
 * </ul>
 */
package io.registrar.internal.registrar.expiry;
