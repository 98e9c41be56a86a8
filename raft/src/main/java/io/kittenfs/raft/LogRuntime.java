package io.kittenfs.raft;

import io.kittenfs.log.CommitObserver;
import io.kittenfs.tasks.Scheduler;
import java.util.random.RandomGenerator;

/**
 * The system services that a log needs.
 *
 * @param scheduler has the clock of the lease; runs delayed actions, transfers of the whole copy,
 *     and the calls of the listener when leadership begins or ends
 * @param random distinguishes the entries of one log from those of another; thread-safe
 * @param commits is notified of each entry with commands that this node proposed
 */
public record LogRuntime(Scheduler scheduler, RandomGenerator random, CommitObserver commits) {}
