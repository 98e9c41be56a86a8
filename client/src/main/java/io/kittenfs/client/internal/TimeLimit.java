package io.kittenfs.client.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * How long a call may go without progress, over all nodes and attempts.
 *
 * @param timeout empty to give each node a minute
 * @param nanoTime a steady clock
 */
public record TimeLimit(Optional<Duration> timeout, LongSupplier nanoTime) {}
