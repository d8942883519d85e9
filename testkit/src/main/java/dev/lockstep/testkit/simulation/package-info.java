/**
 * A deterministic simulation of a replicated log: a whole Raft group on one thread, in virtual
 * time, driven by a seed. This second implementation of {@code dev.lockstep.server.log} finds bugs
 * that real clusters show only rarely.
 *
 * <p><b>Modelled</b>, with probabilities drawn from the seed:
 *
 * <ul>
 *   <li>won and lost elections, partitioned leaders that still believe they lead, and followers of
 *       a former leader
 *   <li>entries lost with their leader, or committed after their proposer was told {@code UNKNOWN}
 *   <li>proposals rejected for a wrong term, a full queue or a stopped member; late failure reports
 *   <li>arbitrary batch boundaries, and entries redelivered after a restart
 *   <li>members that lag, pause, stop or crash (losing data that was not fsynced) and restart
 *   <li>snapshots taken while entries are applied, installed on lagging members, or loaded on start
 *   <li>late or failed read indexes, lost requests and responses, and one-way partitions
 * </ul>
 *
 * <p><b>Not modelled</b>: membership changes, disk corruption or ignored fsyncs, concurrent calls,
 * and message reordering. A request and its response are one event; separating them would add no
 * histories that users of the log can observe.
 *
 * <p>Each run checks Election Safety, Leader Completeness, Log Matching for committed entries and
 * State Machine Safety (Raft thesis, figure 3.2), and that read indexes are linearizable. It also
 * checks that each proposal completes at most once and enters the log at most once, never after
 * being rejected.
 */
package dev.lockstep.testkit.simulation;
