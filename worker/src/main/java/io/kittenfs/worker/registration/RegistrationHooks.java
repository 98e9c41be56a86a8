package io.kittenfs.worker.registration;

import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The callbacks by which a worker's registration reaches the rest of the worker. The thread that
 * sends the heartbeats calls them, so they should return soon.
 *
 * @param url returns the URL under which other nodes reach this worker; called before each
 *     heartbeat
 * @param figures returns how much the worker holds; may throw while its store is closed
 * @param report returns the report about its part of the cluster for the next heartbeat
 * @param replied called after each reply that gave or confirmed an index, when {@link
 *     WorkerIdentity#view} is up to date
 * @param mustStop called once, on its own thread, with a message for the operator, when the master
 *     says that this process must stop: it is an old one, its data directory is a copy, or the
 *     worker was removed
 */
public record RegistrationHooks(
    Supplier<NodeUrl> url,
    Supplier<UsageStats> figures,
    Supplier<WorkerReport> report,
    Consumer<HeartbeatReply> replied,
    Consumer<String> mustStop) {}
