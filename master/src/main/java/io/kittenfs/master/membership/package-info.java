/**
 * The workers that the master knows: registration with probes and grace period, heartbeats and when
 * a worker is down ({@code Liveness}), saved figures, and all of these as facts of one time. Knows
 * no routes, and only those moves that workers report.
 */
package io.kittenfs.master.membership;
