package io.kittenfs.worker;

import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Fsync;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.worker.disk.DataDirectory;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The settings of a worker.
 *
 * @param http where the worker listens
 * @param data the directory for all its data
 * @param masters the URLs of the masters that it asks first; empty without a cluster
 * @param advertise the URL under which other nodes reach it; determined automatically when empty
 * @param engine the implementation of LevelDB
 * @param fsync when writes reach the disk
 * @param minFree free bytes on the disk below which writes are refused
 * @param capacity how much of the disk it may use, in bytes; empty for all
 * @param bodies how the body of a PUT is read, and how large it may be
 * @param moveRate maximum bytes per second that moves copy
 * @param movePause pause of moves after each slot with keys while requests arrive; 0 for none
 * @param raftPort port for the other members of its groups; 0 for any free one, which it keeps
 * @param logKept maximum bytes of a group's log that are kept for members that are away
 * @param verifyRate maximum bytes per second that each store reads to verify its data on the disk;
 *     0 for none
 * @param cacheSize maximum bytes of the cache for large values of other machines
 * @param startWithoutMaster whether it takes part in its groups before a master accepted this start
 * @param trustsNetwork whether its copies may talk to others without TLS beyond loopback
 * @param heartbeat interval between heartbeats: one second, except in tests
 * @param zone the name of what fails together with it; empty for its host
 */
@RecordBuilder
public record WorkerSettings(
    HttpSettings http,
    DataDirectory data,
    List<NodeUrl> masters,
    Optional<NodeUrl> advertise,
    EngineChoice engine,
    Fsync fsync,
    long minFree,
    OptionalLong capacity,
    BodyRules bodies,
    long moveRate,
    Duration movePause,
    int raftPort,
    long logKept,
    long verifyRate,
    long cacheSize,
    boolean startWithoutMaster,
    boolean trustsNetwork,
    Duration heartbeat,
    Optional<String> zone)
    implements WorkerSettingsBuilder.With {
  /** The same settings, with a master that the worker asks before the others. */
  public WorkerSettings withFirstMaster(NodeUrl first) {
    return withMasters(Stream.concat(Stream.of(first), masters.stream()).toList());
  }

  /** The same settings in another directory. */
  WorkerSettings withData(Path directory) {
    return withData(new DataDirectory.OneDirectory(directory));
  }
}
