/**
 * Removes the records whose time is up, among them the receipts of requests. {@code Stalls}
 * measures, {@code Expirer} acts, and the parts that are named below decide.
 *
 * <p>A <em>lease</em> is a record of a type with a retention R and a grace G. The type's
 * <em>threshold</em> T is a quarter of the shorter of the two, and at least a second. Expiry works
 * in <em>rounds</em>, a second apart. A round has one or more <em>passes</em>, and each pass queues
 * removals behind the callers' operations and awaits their commit.
 *
 * <h2>Why a living worker keeps its lease</h2>
 *
 * <p>Let R and G be 4 s or more. The worker renews at least once in each T, and repeats a failed
 * renewal at once. Its requests reach the registrar, and it needs less than G to find a new leader.
 *
 * <ol>
 *   <li><b>A lease is due only once its stamp is R old</b> ({@code TimeEvidence}), so a renewal may
 *       be late by 3 T. The writer checks the stamp, the grace and the extension again as it
 *       removes ({@code Removal}), so a renewal that is ahead in the queue wins.
 *   <li><b>While nobody leads</b>, nobody removes. A term removes no lease for its first G ({@code
 *       Grace}), and none once it turns requests away.
 *   <li><b>If writes wait</b> for a paused process or for one operation, commit or callback, a wait
 *       of up to T fits into the margin of step 1. A longer one is a <em>stall</em>, and G begins
 *       anew at its end.
 *   <li><b>If writes fail</b>, those times add up, and fade while writes work ({@code FailureSum}).
 *       A sum below T fits into the margin. A sum of T is a stall, which ends with the next commit.
 *   <li><b>If operations wait in the queue</b> for longer than T, the retention is extended by 16
 *       times that wait ({@code QueueExtension}). A renewal may have to wait for others on the
 *       application's request thread, each of which waits in the queue, and this covers 16 such
 *       waits. <b>This step is no proof:</b> the extension ends one T after the last long wait, and
 *       a renewal that is then still held up outside the registrar can come too late.
 *   <li><b>Expiry's own work</b> starts no further pass once its round has spent the lowest T of
 *       all types on removals. It pauses after each round, at most for as long as it has worked
 *       ({@code RoundWork}). Renewals catch up meanwhile.
 * </ol>
 *
 * <h2>When a dead worker's lease goes, at the latest</h2>
 *
 * <pre>
 * removable = max(last renewal + R + max(4 s, 16 W), last takeover or end of a stall + G)
 * gone      = removable + D + N (1 s + 3 D)
 * </pre>
 *
 * <p>W is 0 if no operation has waited in the queue for longer than T during the last T. Otherwise
 * it is the longest wait since it was last 0. D is the longest round, which without a backlog is
 * one wait in the queue and one commit. N is the number of rounds that this lease and the older due
 * ones of its type need. A round has room for 500 leases or more, unless the storage or the queue
 * is small ({@code PassSize}), so N is 1 unless more have died at once. A new term first reads all
 * leases, 20,000 in each pass, and those rounds count too.
 *
 * <p>R is the true time if another machine's clock has vouched for the stamp. Otherwise it counts
 * only while masters lead, so add any time without a leader, and the end of a term that its leader
 * could not save.
 *
 * <ol start="7">
 *   <li><b>The lease is due</b> within 4 s after R, which allows for the difference between two
 *       clocks that are both right.
 *   <li><b>Only the grace and the extension</b> keep a due lease, by steps 2 to 5. The extension
 *       and those 4 s run side by side, so the longer counts. That gives {@code removable}.
 *   <li><b>The round that is running then</b> may miss the lease, and ends within D.
 *   <li><b>Each further round that removes</b> ends within 1 s + 3 D after the one before: D for
 *       the pause, D for a round that began in the pause and so removes nothing, the second between
 *       rounds, and D for itself. It serves every kind, and takes the oldest leases first.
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
package io.registrar.internal.expiry;
