/**
 * The copies of replicated groups on this worker: the worker's vote, the store and the log of each
 * copy, the regular comparison of copies ({@code Scrubs}), and the reports to the master. Uses
 * {@code registration}, the module {@code raft}, and of the common module {@code api}, {@code
 * client}, {@code client.routed}, {@code http}, {@code http.server}, {@code store}, {@code log},
 * {@code leveldb}, {@code tls}, {@code files}, {@code wire}, {@code model}, {@code tasks} and
 * {@code error}.
 */
package io.kittenfs.worker.groups;
