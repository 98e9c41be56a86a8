package io.kittenfs.cluster;

import io.kittenfs.tasks.Scheduler;
import java.time.Duration;

/**
 * How requests wait for moving slots and for workers that do not answer.
 *
 * @param length how long a request is tried again
 * @param jitter randomises the pauses between attempts
 */
record RetryPolicy(Duration length, Jitter jitter, Scheduler scheduler) {}
