package io.kittenfs.master.membership;

import java.util.UUID;

/** Checks whether a process of a worker still runs. */
public interface ProcessProbe {
  /** The result of a probe. */
  enum ProcessState {
    /** The process answers. */
    LIVES,
    /** Nothing listens at the address, or another process does. */
    GONE,
    /** No answer within the time limit: the process may be gone, busy or unreachable. */
    NONE
  }

  /** Asks at this address for this process of this worker. May take a second. */
  ProcessState poll(String url, UUID worker, String processId);
}
