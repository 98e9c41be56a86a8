package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.app.backups.TroubledBackups;
import io.kittenfs.app.serve.EarlierImport;
import io.kittenfs.cluster.RemoteRules;
import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.fixture.Samples;
import io.kittenfs.fixture.TestAuthority;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.SettingsChange;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.s3.rules.NotificationConfiguration;
import io.kittenfs.simulation.SimulatedDisk.Fault;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.DiskFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The table that says how each type of problem comes about in the simulation. */
final class ProblemCases {
  /** The bucket of the problems that are about one. */
  static final String BUCKET = "inbox";

  private static final Duration LONG = Duration.ofHours(1);
  private static final int GROUP = Scenario.FIRST_GROUP;

  private final Map<ProblemType, Case> table = new EnumMap<>(ProblemType.class);

  /** The cluster that a case begins with. */
  enum Start {
    ONE_WORKER,
    /** Three workers with three copies, and one master. */
    THREE_COPIES,
    /** Three masters and three workers, with one copy. */
    THREE_MACHINES,
    /** One master for three copies, to which the case adds workers. */
    NO_WORKER;

    void play(Path directory, Scenario.Steps steps) throws IOException {
      switch (this) {
        case ONE_WORKER -> Scenario.play(directory, 1, 1, steps);
        case THREE_COPIES -> Scenario.playWithOneGroup(directory, steps);
        case THREE_MACHINES -> Scenario.playOnMachines(directory, 1, steps);
        case NO_WORKER -> Scenario.play(directory, 3, 0, steps);
      }
    }
  }

  /** A row of the table. The problem need not have been noticed when its cause returns. */
  record Case(Start start, Scenario.Steps cause) {}

  private ProblemCases() {}

  static Map<ProblemType, Case> all() {
    ProblemCases cases = new ProblemCases();
    cases.addMasters();
    cases.addWorkers();
    cases.addDisks();
    cases.addCopies();
    cases.addClocks();
    cases.addBuckets();
    cases.addWebhooks();
    return cases.table;
  }

  private void add(ProblemType type, Start start, Scenario.Steps cause) {
    table.put(type, new Case(start, cause));
  }

  private void add(ProblemType type, Scenario.Steps cause) {
    add(type, Start.ONE_WORKER, cause);
  }

  private void addMasters() {
    add(ProblemType.NO_MASTER, Start.THREE_MACHINES, test -> crashMaster(test, 0));
    add(ProblemType.STANDBY_DOWN, Start.THREE_MACHINES, test -> crashMaster(test, 2));
    add(
        ProblemType.FLAGS_DIFFER,
        Start.THREE_MACHINES,
        test ->
            test.cluster()
                .reconfigure(test.cluster().masters().get(2), it -> it.withS3(S3Settings.DEFAULT)));
    add(ProblemType.OTHER_CLUSTER, ProblemCases::foundSecondCluster);
    add(ProblemType.MASTER_CLOSED, test -> test.order("POST", "/close"));
    add(
        ProblemType.MASTER_DISK,
        test -> {
          test.cluster().breakDisk(test.cluster().master(), Fault.READ_ONLY, LONG);
          test.stop(0);
          test.start(0);
        });
    add(
        ProblemType.REGISTRY_LOST,
        test -> {
          Host master = test.cluster().master();
          test.stop(0);
          test.cluster().stop(master);
          delete(master.disk().data().resolve("registry"));
          master.start();
        });
    add(ProblemType.CERTIFICATE_ENDS, ProblemCases::giveEndingCertificate);
    add(ProblemType.IMPORT_UNPROVED, test -> startAfterImport(test, 4));
    add(ProblemType.MINIO_FILES, test -> startAfterImport(test, 1));
    for (ProblemType type : BackupReports.PROBLEM_TYPES) {
      add(
          type,
          test ->
              test.cluster()
                  .reportBackups(new TroubledBackups(type, test.cluster().clock().instant())));
    }
  }

  private void addWorkers() {
    add(ProblemType.NOT_READY, test -> test.kill(0));
    add(ProblemType.OVERLOADED, test -> test.worker(0).beginOverload());
    add(ProblemType.WORKER_DOWN, test -> test.kill(0));
    add(
        ProblemType.WORKER_UNREACHABLE,
        test ->
            test.cluster()
                .network()
                .closePort(test.cluster().master(), test.worker(0).url().port(), LONG));
    add(
        ProblemType.LINK_DOWN,
        Start.THREE_COPIES,
        test ->
            test.cluster().network().closePort(test.worker(0), test.worker(1).raftPort(), LONG));
    add(ProblemType.STORE_CLOSED, test -> succeed(test.ask(0, "POST", "/close")));
    add(ProblemType.VERSIONS_DIFFER, ProblemCases::reportAsEarlierRelease);
  }

  private void addDisks() {
    Map.of(
            ProblemType.DISK_MISSING, Fault.UNMOUNTED,
            ProblemType.DISK_READ_ONLY, Fault.READ_ONLY,
            ProblemType.DISK_FULL, Fault.FULL,
            ProblemType.DISK_NO_INODES, Fault.NO_INODES,
            ProblemType.DISK_FAILED, Fault.READ_ERROR,
            ProblemType.DISK_FROZEN, Fault.FROZEN)
        .forEach((type, fault) -> add(type, test -> breakDisk(test, fault)));
    add(
        ProblemType.DISK_REFUSED,
        test -> test.worker(0).disk().refuseFiles(new AccessDeniedException("file")));
    add(ProblemType.DISK_OPENING, test -> reportFurtherDisk(test, DiskFault.Cause.OPENING));
    add(ProblemType.DISK_REPLACED, test -> reportFurtherDisk(test, DiskFault.Cause.REPLACED));
    add(
        ProblemType.DISK_SLOW,
        Start.THREE_COPIES,
        test -> {
          test.cluster().workers().forEach(worker -> test.cluster().stallLogs(worker, LONG));
          var _ = test.client().put(test.cluster().master(), "key", "value");
        });
    add(
        ProblemType.DISK_NEARLY_FULL,
        test -> test.worker(0).disk().leave(SimulatedDisk.MIN_FREE + 1));
    add(
        ProblemType.SLOTS_LOST,
        test -> {
          test.put("key", "value");
          test.stop(0);
          delete(test.worker(0).disk().data().resolve("cluster"));
          test.journal().allowErrors("parts");
          test.start(0);
        });
    add(
        ProblemType.VALUES_DAMAGED,
        test -> {
          test.journal().allowErrors("damaged");
          test.put("key", Scenario.LARGE);
          FilesBelow.blobs(test.worker(0).disk().data()).forEach(BitRot::flip);
          setClocks(test, Duration.ofMinutes(61));
        });
  }

  private void addCopies() {
    add(ProblemType.COPIES_MISSING, Start.THREE_COPIES, test -> test.kill(0));
    add(
        ProblemType.COPIES_STOPPED,
        Start.THREE_COPIES,
        test -> {
          test.journal().allowErrors("cannot be opened");
          test.stop(0);
          Path database = test.worker(0).disk().copy(GROUP).resolve("db");
          delete(database);
          Files.createFile(database);
          test.start(0);
        });
    add(
        ProblemType.COPIES_STALLED,
        Start.THREE_COPIES,
        test -> {
          test.cluster().network().partition(test.worker(0), test.worker(1), LONG);
          test.cluster().network().partition(test.worker(0), test.worker(2), LONG);
          test.pause(Duration.ofSeconds(10));
          test.put("key", "value");
        });
    add(
        ProblemType.COPIES_DIFFER,
        Start.THREE_COPIES,
        test -> {
          test.journal().allowErrors("is wrong: it differs", "is being replaced");
          test.fill("value");
          test.awaitRest();
          test.stop(2);
          DamagedCopyIT.changeRecord(test, test.worker(2).disk());
          test.start(2);
          test.awaitRest();
          test.order("POST", "/groups/" + GROUP + "/scrub");
        });
    add(
        ProblemType.COPY_DIVERGED,
        Start.THREE_COPIES,
        test -> DivergedCopyIT.loseFiveObjects(test, DivergedCopyIT.Terms.EARLIER));
    add(
        ProblemType.COPIES_SHARE_ZONE,
        Start.NO_WORKER,
        test -> {
          for (String zone : List.of("a", "a", "b")) {
            test.addWorker(Map.of("KITTEN_ZONE", zone), test.cluster().emptyDisk());
          }
        });
  }

  private void addClocks() {
    add(
        ProblemType.CLOCK_APART,
        Start.THREE_COPIES,
        test -> test.worker(1).setClockError(Duration.ofSeconds(-5)));
    add(ProblemType.CLOCK_WENT_AHEAD, test -> writeAcrossJump(test, Duration.ofDays(400)));
    add(ProblemType.CLOCK_WENT_BACK, test -> writeAcrossJump(test, Duration.ofDays(-5)));
    add(
        ProblemType.CLOCK_JUMPED,
        test -> {
          writeAcrossJump(test, Duration.ofDays(400));
          setClocks(test, Duration.ZERO);
        });
    add(
        ProblemType.TIME_UNCONFIRMED,
        test -> {
          createBucket(test, "lock_days=1");
          test.stop(0);
          setClocks(test, Duration.ofDays(32));
          test.start(0);
        });
  }

  private void addBuckets() {
    add(
        ProblemType.BUCKET_NEARLY_FULL,
        test -> {
          createBucket(test, "quota_objects=1");
          test.put(BUCKET + "/a", "value");
        });
    add(ProblemType.LOCK_WITHOUT_QUOTA, test -> createBucket(test, "lock_days=1"));
    List<String> whole = List.of(BUCKET + "/");
    PublicPrefixes uploads = new PublicPrefixes(List.of(), List.of(), whole, List.of());
    add(
        ProblemType.PUBLIC_UPLOADS,
        test -> change(test, SettingsChange.of(BUCKET).set(Setting.PUBLIC_FOLDERS, uploads)));
    String reads = "<Event>s3:ObjectAccessed:*</Event><Queue>";
    add(
        ProblemType.NO_READ_EVENTS,
        test -> setRule(test, SimulatedReceiver.RULE.replace("<Queue>", reads)));
  }

  private void addWebhooks() {
    add(ProblemType.EVENTS_STUCK, ProblemCases::deleteWhileReceiverIsDown);
    add(
        ProblemType.EVENTS_LOST,
        test -> {
          // A master reads the limit when it starts.
          test.cluster().network().receiver().setMaxWaiting(0);
          crashMaster(test, 0);
          test.cluster().master().start();
          test.awaitReady();
          deleteWhileReceiverIsDown(test);
        });
  }

  private static void deleteWhileReceiverIsDown(Scenario test) {
    setRule(test, SimulatedReceiver.RULE);
    test.put(BUCKET + "/a", "value");
    test.cluster().network().receiver().setDownFor(LONG);
    succeed(test.ask("DELETE", "/kv/" + BUCKET + "/a"));
  }

  private static void setRule(Scenario test, String xml) {
    List<EventRule> rules = NotificationConfiguration.parse(xml.getBytes(StandardCharsets.UTF_8));
    change(test, SettingsChange.of(BUCKET).set(Setting.EVENTS, rules));
  }

  private static void change(Scenario test, SettingsChange change) {
    succeed(test.client().post(test.cluster().master(), RemoteRules.PATH, WireJson.text(change)));
  }

  private static void succeed(Reply reply) {
    assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
  }

  private static void createBucket(Scenario test, String query) {
    succeed(test.ask("POST", "/kv:buckets/" + BUCKET + "?" + query));
  }

  private static void delete(Path directory) throws IOException {
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  private static void crashMaster(Scenario test, int number) {
    test.cluster().crash(test.cluster().masters().get(number), false);
  }

  private static void foundSecondCluster(Scenario test) {
    test.kill(0);
    crashMaster(test, 0);
    test.cluster().master().replaceDisk(test.cluster().emptyDisk());
    test.cluster().master().start();
    test.cluster().addWorker();
    test.awaitRest();
    test.start(0);
  }

  /** A new directory beside the master's. */
  private static Path newDirectory(Scenario test) throws IOException {
    return Files.createDirectory(test.cluster().master().disk().data().resolveSibling("files"));
  }

  private static void giveEndingCertificate(Scenario test) throws IOException {
    Instant now = test.cluster().clock().instant();
    TlsFiles.Identity issued =
        new TestAuthority()
            .issue(
                newDirectory(test),
                now.minus(Duration.ofDays(360)),
                now.plus(Duration.ofDays(5)),
                "127.0.0.1");
    TlsFiles files = new TlsFiles(Optional.of(issued), Optional.empty());
    test.cluster().reconfigure(test.cluster().master(), it -> it.withTls(files));
  }

  private static void startAfterImport(Scenario test, int drives) throws IOException {
    ImportState state = EarlierImport.of(newDirectory(test), drives);
    test.cluster().reconfigure(test.cluster().master(), it -> it.withImporting(state));
  }

  /** All simulated nodes have one version, so the test sends the heartbeat of a further worker. */
  private static void reportAsEarlierRelease(Scenario test) throws IOException {
    ObjectNode heartbeat =
        WireJson.read(
            WireJson.write(
                Samples.heartbeat(
                    new UUID(1, 1),
                    "earlier",
                    1,
                    null,
                    "http://127.0.0.1:2000",
                    test.cluster().clock().instant(),
                    new UsageStats(0, 0, 0, 0, 0),
                    ClusterView.EMPTY,
                    null,
                    null,
                    null)),
            ObjectNode.class);
    String text = heartbeat.put("version", "1.2.0+earlier").toString();
    succeed(test.client().post(test.cluster().master(), "/heartbeat", text));
  }

  private static void breakDisk(Scenario test, Fault fault) {
    test.cluster().breakDisk(test.worker(0), fault, LONG);
    var _ = test.client().put(test.cluster().master(), "key", "value");
  }

  private static void reportFurtherDisk(Scenario test, DiskFault.Cause cause) {
    test.addWorker();
    test.awaitRest();
    test.kill(1);
    test.cluster().reportFurtherDisk(new DiskFault(1, "/mnt/two", cause, "", true));
  }

  private static void setClocks(Scenario test, Duration error) {
    test.cluster().nodes().forEach(node -> node.setClockError(error));
  }

  private static void writeAcrossJump(Scenario test, Duration error) {
    test.put("key", "before");
    setClocks(test, error);
    test.pause(Duration.ofSeconds(3));
    test.put("key", "after");
  }
}
