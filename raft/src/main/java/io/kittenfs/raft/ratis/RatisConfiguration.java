package io.kittenfs.raft.ratis;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.RetryCache;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The configuration of Ratis; everything else has its default. */
final class RatisConfiguration {
  /**
   * The maximum size of an entry: the bytes of KittenFS and, with a wide margin, those that Ratis
   * adds.
   */
  static final int MAX_ENTRY_BYTES = 1 << 20;

  private RatisConfiguration() {}

  static RaftProperties settings(RatisSettings settings) {
    RaftProperties properties = new RaftProperties();
    configureNetwork(properties, settings);
    configureElections(properties, settings);
    configureLog(properties, settings.compaction());
    return properties;
  }

  /** Sets the directory of logs that are opened from now on. */
  static void setDirectory(RaftProperties properties, Path directory) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
  }

  private static void configureNetwork(RaftProperties properties, RatisSettings settings) {
    GrpcConfigKeys.Server.setHost(properties, settings.host());
    GrpcConfigKeys.Server.setPort(properties, settings.port());
    // Must exceed the buffer of an appender by one mebibyte.
    GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(8L << 20));
    Rpc.setRequestTimeout(properties, toRatisDuration(Duration.ofSeconds(3)));
    Rpc.setSlownessTimeout(properties, toRatisDuration(Duration.ofSeconds(60)));
  }

  private static void configureElections(RaftProperties properties, RatisSettings settings) {
    Rpc.setTimeoutMin(properties, toRatisDuration(settings.electionMin()));
    Rpc.setTimeoutMax(properties, toRatisDuration(settings.electionMax()));
    // The first election after a start has shorter timeouts, because this member has no known
    // leader to wait for.
    Rpc.setFirstElectionTimeoutMin(
        properties, toRatisDuration(settings.electionMin().dividedBy(2)));
    Rpc.setFirstElectionTimeoutMax(
        properties, toRatisDuration(settings.electionMax().multipliedBy(3).dividedBy(4)));
    LeaderElection.setPreVote(properties, true);
    LeaderElection.setMemberMajorityAdd(properties, false);
    // A process that was suspended for a long time should return, not give up.
    RaftServerConfigKeys.setCloseThreshold(properties, toRatisDuration(Duration.ofDays(1)));
    // A follower that wakes up later than this restarts its wait for the leader, which happens
    // often on a busy machine. The pre-vote before each election shows whether the leader is alive.
    RaftServerConfigKeys.setSleepDeviationThreshold(
        properties, toRatisDuration(settings.electionMin().multipliedBy(2).dividedBy(3)));
    // How long a leader that lost its majority does not stand for election again. With the default
    // of ten seconds there would be no leader if the others cannot lead.
    LeaderElection.setLeaderStepDownWaitTime(
        properties, toRatisDuration(settings.electionMax().multipliedBy(3).dividedBy(2)));
    RaftServerConfigKeys.setStagingTimeout(properties, toRatisDuration(Duration.ofSeconds(60)));
    // How many entries a new member may lag and still count as caught up. A member that lags by
    // this much still has the entry that names the current members.
    RaftServerConfigKeys.setStagingCatchupGap(properties, 1000);
    // The cache of retries can be short, because an entry is never proposed twice.
    RetryCache.setExpiryTime(properties, toRatisDuration(Duration.ofSeconds(1)));
  }

  private static void configureLog(RaftProperties properties, RatisSettings.Compaction compaction) {
    Log.setUseMemory(properties, false);
    Log.setUnsafeFlushEnabled(properties, false);
    Log.setAsyncFlushEnabled(properties, false);
    // Otherwise Ratis writes a separate entry for each advance of the commit index.
    Log.setLogMetadataEnabled(properties, false);
    Log.setCorruptionPolicy(properties, Log.CorruptionPolicy.EXCEPTION);
    // Otherwise a follower may acknowledge an entry that it has not even begun to write.
    Log.setAppendEntriesComposeEnabled(properties, false);
    Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(compaction.segmentBytes()));
    Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64KB"));
    Log.setWriteBufferSize(properties, SizeInBytes.valueOf(2L * MAX_ENTRY_BYTES));
    Log.setQueueByteLimit(properties, SizeInBytes.valueOf("16MB"));
    Log.setSegmentCacheNumMax(properties, 2);
    Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("16MB"));
    // This is also the maximum size of an entry that can be read.
    Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
    // How long and how often a leader waits before it tries an unresponsive member again. The
    // default is up to five seconds, and no pause after a thousand attempts.
    Log.Appender.setRetryPolicy(properties, "20ms,20, 250ms,1000000000");
    // The database is the snapshot; KittenFS itself transfers copies of it.
    Log.Appender.setInstallSnapshotEnabled(properties, false);
    Snapshot.setAutoTriggerEnabled(properties, false);
    // Only LogCompaction decides what is removed.
    Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Write.setElementLimit(properties, 256);
    RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("16MB"));
  }

  private static TimeDuration toRatisDuration(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
