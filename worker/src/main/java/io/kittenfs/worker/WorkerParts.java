package io.kittenfs.worker;

import com.google.common.io.Closer;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.files.PrivateDirectory;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.server.Port;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.store.runtime.ClusterBuckets;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.worker.disk.StartCheck;
import io.kittenfs.worker.disk.WorkerDisk;
import io.kittenfs.worker.groups.storage.LogMetrics;
import io.kittenfs.worker.groups.storage.StoreOpener;
import io.kittenfs.worker.registration.CautiousClock;
import io.kittenfs.worker.registration.WorkerClock;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.slf4j.LoggerFactory;

/** The components that a worker needs before it opens a store, wired together. */
final class WorkerParts {
  final WorkerSettings settings;
  final WorkerMachine machine;
  final Port port;
  final Scheduler scheduler;
  final NodeTls tls;
  final AdvertisedUrl url;
  final WorkerClock clock;
  final WorkerIdentity identity;
  final NodeClient client;
  final WorkerDisk disk;
  final StoreOpener stores;

  /**
   * The client through which stores ask the cluster for the usage of a bucket. Set before a store
   * of cluster keys opens.
   */
  volatile ClusterClient keys;

  /**
   * Binds the worker's port, locks its data directory, and creates the components.
   *
   * @param opened receives all that must be closed
   */
  WorkerParts(
      WorkerSettings settings,
      InstantSource wall,
      WorkerMachine machine,
      WorkerServer.Supervision supervision,
      Closer opened)
      throws IOException {
    this.settings = settings;
    this.machine = machine;
    // The port is taken first, so that a node that cannot listen leaves no directory behind.
    port = opened.register(machine.base().listen(settings.http()));
    scheduler = machine.base().scheduler();
    tls = opened.register(new NodeTls(settings.http().tls(), scheduler));
    url = new AdvertisedUrl(settings, port.url().port());
    warnIfCertificateLacksHost();
    // Locked for as long as the process runs, also while the store is closed.
    Path data = opened.register(settings.data().lock()).directory();
    Path onDisk = supervision.original().orElse(data);
    supervision.locked().use(onDisk);
    StartCheck.check(data);
    if (supervision.checksPeers()) {
      WorkerServer.requireSupportedPeers(settings, data, machine);
    }
    if (settings.http().secret().isPresent()) {
      settings.data().all().forEach(PrivateDirectory::restrict);
    }
    Engine engine = machine.base().engine(settings.engine(), data);
    clock = new WorkerClock(wall, scheduler::nanoTime);
    identity = WorkerIdentity.start(data, engine.name(), clock, machine.base()::newUuid);
    if (settings.masters().isEmpty() || identity.index().isEmpty()) {
      // The worker need not wait until a master has compared its clock with the others. Without a
      // master, that never happens. Without an index, the worker has no slots, and gets its first
      // ones only from a master that has made the comparison.
      clock.stopWaitingForComparison();
    }
    client =
        opened.register(
            new NodeClient(
                identity::cluster,
                settings.http().secret(),
                machine.base().connect(tls),
                scheduler));
    CautiousClock cautious =
        opened.register(new CautiousClock(data, () -> clock.checked(true).forDating(), scheduler));
    cautious.start();
    disk =
        new WorkerDisk(
            onDisk,
            machine.fileSystems(),
            settings.capacity(),
            settings.minFree(),
            supervision.health());
    // If the worker writes to an overlay directory instead of its own disk, the free space is the
    // smaller of the two, so that the overlay does not fill the disk that holds it.
    SpaceGuard space =
        new SpaceGuard(
            onDisk.equals(data)
                ? disk::freeBytes
                : () -> Math.min(disk.freeBytes(), machine.fileSystems().freeBytes(data)),
            settings.minFree());
    space.setHealthCheck(supervision.health());
    stores = storeOpener(data, engine, cautious, space);
  }

  private void warnIfCertificateLacksHost() {
    if (!tls.isValidForHost(url.lastFoundUrl().host())
        && !settings.http().tls().trustsOwnCertificateUnchecked()) {
      LoggerFactory.getLogger(WorkerServer.class)
          .warn(
              "The certificate does not name {}, where other servers reach this one, so they"
                  + " will refuse to connect. Create one that does, or set --advertise to a name"
                  + " that it has",
              url.lastFoundUrl().host());
    }
  }

  private StoreOpener storeOpener(
      Path data, Engine engine, CautiousClock cautious, SpaceGuard space) {
    return new StoreOpener(
        data,
        engine.sharedBy(() -> machine.local().diskCount() * Math.max(1, identity.groups().size())),
        settings.fsync(),
        settings.verifyRate(),
        clock,
        cautious,
        space,
        identity::keepDeleted,
        new ClusterBuckets(
            identity::rules, bucket -> keys.usage(bucket, 1), settings.http().s3().maxRetention()),
        UpgradeGate.of(identity::commonFormat),
        new LogMetrics(),
        scheduler,
        machine.base().random());
  }
}
