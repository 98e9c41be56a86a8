/**
 * The copies of groups on this worker, solo and replicated: the store and the log of each ({@code
 * Copy}), its states and upkeep, the worker's vote, the regular comparison of copies ({@code
 * Scrubs}), and the reports to the master. Uses {@code registration}, {@code values}, the module
 * {@code raft}, and of the common modules {@code kv}, {@code client}, {@code store}, {@code log},
 * {@code leveldb}, {@code metrics}, {@code tls}, {@code files}, {@code wire}, {@code model}, {@code
 * tasks} and {@code error}.
 */
package io.kittenfs.worker.groups;
