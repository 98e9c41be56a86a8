package io.kittenfs.commands.restic;

import io.kittenfs.commands.TempFiles;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * What the work on a repository gets from its process.
 *
 * @param random must be unpredictable
 * @param scheduler sends packs, and refreshes locks
 * @param host the name of this machine, for locks
 * @param packBytes the size at which a pack is full
 * @param scryptCost of the key file of a new repository
 */
@RecordBuilder
public record Surroundings(
    TempFiles tempFiles,
    InstantSource clock,
    RandomGenerator random,
    Scheduler scheduler,
    String host,
    int packBytes,
    int scryptCost)
    implements SurroundingsBuilder.With {

  /** The size that restic uses, too. */
  private static final int DEFAULT_PACK_BYTES = 16 << 20;

  /** Those of this process. */
  public static Surroundings ofProcess(TempFiles tempFiles, InstantSource clock) {
    return new Surroundings(
        tempFiles,
        clock,
        new SecureRandom(),
        new SystemScheduler(),
        hostName(),
        DEFAULT_PACK_BYTES,
        KeyFile.DEFAULT_COST);
  }

  /** Empty text if it is unknown. */
  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "";
    }
  }

  byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
