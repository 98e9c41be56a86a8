package io.kittenfs.master.membership;

/**
 * The result of probing an earlier process of a worker.
 *
 * @param url the address of the process
 * @param process its random id
 * @param sign whether it still runs
 */
public record ProbeResult(String url, String process, ProcessProbe.ProcessState sign) {}
