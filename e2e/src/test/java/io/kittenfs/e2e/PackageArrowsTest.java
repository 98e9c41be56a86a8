package io.kittenfs.e2e;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Command;
import io.kittenfs.log.LocalLog;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

/** Which packages and libraries each package may use. */
class PackageArrowsTest {
  private static final JavaClasses CLASSES = PackageArrows.classesOf("io.kittenfs");

  @Test
  void arrowsPointDownwards() {
    new PackageArrows()
        .from("api")
        .from("api.internal")
        .from("client", "client.internal")
        .from("client.internal", "client")
        .from("error")
        .from("junit", "client")
        .from("model", "error")
        .from("wire", "model", "error")
        .from("tasks", "error")
        .from("files", "tasks", "error")
        .from("tls", "files", "tasks", "error")
        .from("leveldb", "files", "tasks", "error")
        .from("log", "leveldb", "tasks", "error")
        .from("store.record", "leveldb", "wire", "model", "error")
        .from("store.database", "store.record", "log", "leveldb", "files", "model", "error")
        .from(
            "store.runtime",
            "store.command",
            "store.record",
            "log",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "store.blob",
            "store.runtime",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "files",
            "tasks",
            "model",
            "error")
        .from("store.command", "store.record", "log", "wire", "model", "error")
        .from(
            "store.feed",
            "store.command",
            "store.runtime",
            "store.record",
            "log",
            "leveldb",
            "tasks",
            "wire",
            "store.database",
            "model",
            "error")
        .from(
            "store.maintenance",
            "store.feed",
            "store.command",
            "store.blob",
            "store.runtime",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "store.transfer",
            "store.maintenance",
            "store.command",
            "store.blob",
            "store.runtime",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "files",
            "tasks",
            "model",
            "error")
        .from(
            "store",
            "keys",
            "store.feed",
            "store.transfer",
            "store.maintenance",
            "store.command",
            "store.blob",
            "store.runtime",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from("http", "files", "tasks", "wire", "model", "error")
        .from("http.request", "http", "model", "error")
        .from("http.access", "http.request", "http", "wire", "model", "error")
        .from("metrics")
        .from(
            "http.server",
            "metrics",
            "http.access",
            "http.request",
            "http",
            "tls",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from("transport", "tls", "tasks", "wire", "model", "error", "http")
        .from("keys", "http.request", "http", "wire", "model", "error")
        .from(
            "cluster",
            "keys",
            "http",
            "transport",
            "http.request",
            "tls",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "cli",
            "http.server",
            "http.access",
            "log",
            "leveldb",
            "tls",
            "files",
            "model",
            "error",
            "tasks")
        .from("machine", "transport", "http.server", "leveldb", "tls", "tasks", "model", "files")
        .from("raft", "log", "leveldb", "files", "tasks", "model", "error")
        .from("raft.ratis", "raft", "log", "tls", "files", "tasks", "model")
        .from(
            "kv.watch",
            "keys",
            "http.server",
            "http.access",
            "http.request",
            "http",
            "tasks",
            "wire",
            "model",
            "error",
            "feed")
        .from(
            "kv",
            "kv.zip",
            "kv.watch",
            "cluster",
            "keys",
            "http.server",
            "http.access",
            "http.request",
            "http",
            "tasks",
            "wire",
            "model",
            "error",
            "feed")
        .from(
            "s3",
            "s3.operations",
            "s3.protocol",
            "s3.rules",
            "s3.signature",
            "s3.uploads",
            "keys",
            "http.server",
            "http.access",
            "http.request",
            "http",
            "tasks",
            "wire",
            "model",
            "error",
            "s3.admin",
            "s3.sessions",
            "s3.events",
            "feed")
        .from("launch")
        .from(
            "worker.registration",
            "cluster",
            "transport",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "store.keys",
            "keys",
            "http.request",
            "http",
            "store",
            "store.transfer",
            "store.blob",
            "store.record",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker.groups.storage",
            "store.keys",
            "worker.registration",
            "raft.ratis",
            "raft",
            "metrics",
            "store",
            "store.transfer",
            "store.command",
            "store.blob",
            "store.runtime",
            "store.record",
            "log",
            "leveldb",
            "tls",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker.groups",
            "worker.groups.storage",
            "store.keys",
            "worker.registration",
            "store",
            "store.transfer",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker.groups.lifecycle",
            "worker.groups",
            "worker.groups.storage",
            "store.keys",
            "worker.registration",
            "raft",
            "store",
            "store.transfer",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker.links",
            "worker.groups",
            "store",
            "log",
            "worker.groups.lifecycle",
            "worker.registration",
            "transport",
            "http",
            "http.server",
            "tasks",
            "wire",
            "model",
            "error",
            "cluster")
        .from(
            "worker.groups.scrub",
            "worker.links",
            "worker.groups.lifecycle",
            "worker.groups",
            "worker.registration",
            "transport",
            "store",
            "store.record",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker.moves",
            "store.maintenance",
            "store.keys",
            "kv",
            "cluster",
            "transport",
            "http.server",
            "http",
            "store",
            "store.transfer",
            "store.database",
            "store.record",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "worker",
            "store.database",
            "store.runtime",
            "worker.cache",
            "store.feed",
            "worker.moves",
            "worker.links",
            "worker.groups.scrub",
            "worker.groups.lifecycle",
            "worker.groups",
            "worker.groups.storage",
            "store.keys",
            "worker.registration",
            "launch",
            "s3",
            "kv",
            "machine",
            "cli",
            "cluster",
            "keys",
            "transport",
            "http.server",
            "http.access",
            "http.request",
            "http",
            "store",
            "store.transfer",
            "store.blob",
            "store.database",
            "store.record",
            "log",
            "leveldb",
            "tls",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from("master.plan", "model")
        .from(
            "master.registry",
            "master.plan",
            "log",
            "leveldb",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "master.membership", "master.registry", "transport", "tasks", "wire", "model", "error")
        .from(
            "master.rebalance",
            "master.membership",
            "master.registry",
            "master.plan",
            "transport",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "master.standby",
            "master.membership",
            "master.registry",
            "machine",
            "transport",
            "log",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "master",
            "master.events",
            "master.health",
            "master.node",
            "master.routes",
            "master.standby",
            "master.rebalance",
            "master.membership",
            "master.registry",
            "master.plan",
            "launch",
            "s3",
            "kv",
            "machine",
            "cli",
            "cluster",
            "keys",
            "transport",
            "http.server",
            "metrics",
            "http.access",
            "http.request",
            "http",
            "log",
            "leveldb",
            "tls",
            "files",
            "tasks",
            "wire",
            "model",
            "error",
            "master.notify")
        .from("app.home", "worker.registration", "cli", "files", "tasks", "model")
        .from(
            "app.disks",
            "app.client",
            "leveldb",
            "app.home",
            "worker",
            "worker.registration",
            "files",
            "tasks",
            "wire",
            "model",
            "error")
        .from(
            "app.client",
            "master.health",
            "master.routes",
            "client",
            "client.internal",
            "master.registry",
            "master.rebalance",
            "master.membership",
            "keys",
            "master",
            "app.home",
            "cli",
            "http.request",
            "tls",
            "files",
            "wire",
            "model",
            "error",
            "http.server",
            "http")
        .from(
            "app.background",
            "master.routes",
            "client",
            "client.internal",
            "master.rebalance",
            "worker.registration",
            "wire",
            "app.client",
            "app.home",
            "cli",
            "master",
            "http.server",
            "http",
            "files",
            "model",
            "error")
        .from(
            "app.backup",
            "client",
            "client.internal",
            "master.registry",
            "app.client",
            "files",
            "wire",
            "app.home",
            "model",
            "error",
            "app.minio")
        .from("app.cp", "client", "client.internal", "app.client", "keys", "model", "error")
        .from(
            "app.mirror",
            "client",
            "client.internal",
            "app.cp",
            "app.client",
            "keys",
            "files",
            "wire",
            "model",
            "error",
            "transport")
        .from(
            "app.serve",
            "leveldb",
            "cluster",
            "app.disks",
            "worker.registration",
            "http.server",
            "master.node",
            "client",
            "client.internal",
            "app.client",
            "app.home",
            "master",
            "master.standby",
            "master.membership",
            "worker",
            "worker.groups.storage",
            "machine",
            "cli",
            "http.server",
            "tasks",
            "files",
            "wire",
            "model",
            "error",
            "app.minio")
        .from(
            "app",
            "tls",
            "app.mirror",
            "app.minio",
            "app.serve",
            "app.disks",
            "app.cp",
            "app.backup",
            "app.background",
            "app.client",
            "app.home",
            "master",
            "worker",
            "launch",
            "cli")
        .from("s3.body", "error", "http", "http.request", "keys", "model", "s3.protocol")
        .from(
            "s3.operations",
            "error",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "keys",
            "model",
            "s3.body",
            "s3.protocol",
            "s3.rules",
            "tasks",
            "wire")
        .from(
            "app.minio",
            "model",
            "app.client",
            "wire",
            "client.internal",
            "client",
            "error",
            "s3.protocol",
            "s3.rules",
            "s3.operations",
            "http.request",
            "master.registry")
        .from(
            "s3.admin",
            "keys",
            "model",
            "s3.protocol",
            "wire",
            "http.access",
            "http",
            "s3.body",
            "http.request",
            "error",
            "tasks",
            "s3.rules")
        .from(
            "s3.sessions",
            "keys",
            "tasks",
            "http.access",
            "http",
            "http.server",
            "model",
            "error",
            "wire",
            "s3.signature",
            "s3.protocol")
        .from("feed", "keys", "http", "tasks", "error", "wire", "model")
        .from(
            "master.notify",
            "keys",
            "model",
            "feed",
            "error",
            "http.request",
            "http",
            "tasks",
            "s3.events",
            "wire",
            "transport",
            "master.node",
            "master.events",
            "master.registry")
        .from(
            "s3.events",
            "http",
            "http.access",
            "s3.protocol",
            "model",
            "feed",
            "keys",
            "error",
            "wire",
            "s3.operations",
            "s3.rules")
        .from("s3.protocol", "error", "http", "http.server", "keys", "model", "tasks")
        .from(
            "s3.rules",
            "http.request",
            "error",
            "http",
            "http.access",
            "keys",
            "model",
            "s3.body",
            "s3.protocol",
            "wire")
        .from("s3.signature", "error", "http", "http.access", "model", "s3.body", "s3.protocol")
        .from(
            "s3.uploads",
            "error",
            "http",
            "http.access",
            "http.request",
            "keys",
            "model",
            "s3.body",
            "s3.operations",
            "s3.protocol",
            "s3.signature",
            "tasks",
            "wire")
        .from(
            "master.events",
            "error",
            "master.health",
            "master.membership",
            "master.rebalance",
            "master.registry",
            "master.standby",
            "metrics",
            "model",
            "wire")
        .from(
            "master.health",
            "cli",
            "error",
            "http",
            "http.access",
            "keys",
            "master.membership",
            "master.rebalance",
            "master.registry",
            "master.standby",
            "model",
            "tasks",
            "tls",
            "transport",
            "wire")
        .from(
            "master.node",
            "error",
            "files",
            "http",
            "http.server",
            "keys",
            "leveldb",
            "log",
            "master.events",
            "master.health",
            "master.membership",
            "master.rebalance",
            "master.registry",
            "master.standby",
            "model",
            "tasks",
            "transport",
            "wire",
            "machine")
        .from(
            "master.routes",
            "cli",
            "cluster",
            "error",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "keys",
            "kv",
            "master.events",
            "master.health",
            "master.membership",
            "master.node",
            "master.plan",
            "master.rebalance",
            "master.registry",
            "master.standby",
            "model",
            "tasks",
            "tls",
            "transport",
            "wire",
            "master.notify")
        .from(
            "worker.cache",
            "files",
            "http",
            "http.request",
            "store.blob",
            "store.record",
            "tasks",
            "wire",
            "error",
            "keys",
            "model")
        .from("kv.zip", "http", "http.access", "http.server", "wire", "error", "keys", "model")
        .check(CLASSES);
  }

  /** Only the class that wires the protocols may know how the owner of a key is reached. */
  @Test
  void usersOfKeysDoNotKnowTheHttpClient() {
    noClasses()
        .that()
        .haveNameMatching("io\\.kittenfs\\.((kv|s3|keys)\\.|worker\\.Adoption).*")
        .and()
        .haveNameNotMatching(".*\\.KeyProtocols\\b.*")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.kittenfs.transport", "io.kittenfs.cluster", "org.eclipse.jetty.client..")
        .check(CLASSES);
  }

  @Test
  void thereAreNoCycles() {
    slices()
        .matching("io.kittenfs.(**)")
        .should()
        .beFreeOfCycles()
        // The public and the hidden half of one library.
        .ignoreDependency(
            resideInAPackage("io.kittenfs.client.internal"), resideInAPackage("io.kittenfs.client"))
        .check(CLASSES);
  }

  @Test
  void commandsReadAnswersAsRecords() {
    noClasses()
        .that()
        // It reads the files of another program.
        .resideOutsideOfPackage("io.kittenfs.app.minio")
        .and()
        .resideInAPackage("io.kittenfs.app..")
        .should()
        .dependOnClassesThat()
        .areAssignableTo(JsonNode.class)
        .check(CLASSES);
  }

  @Test
  void onlyItsPackageSeesRatis() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.kittenfs.raft.ratis")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.ratis..")
        .check(CLASSES);
  }

  @Test
  void onlyTheLevelDbPackageTouchesLevelDb() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.kittenfs.leveldb")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.iq80.leveldb..", "org.fusesource..")
        .check(CLASSES);
  }

  /** Except for Jetty's threads, hooks for the JVM, and the Java client, which has no scheduler. */
  @Test
  void onlyTheSchedulerCreatesThreads() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.kittenfs.tasks", "io.kittenfs.app..")
        .and()
        .haveNameNotMatching(
            ".*\\.(RequestThread|JettyConnections|NodeProcess).*|.*\\.client\\.Lock")
        .should()
        .callConstructorWhere(
            target(owner(assignableTo(Thread.class).or(assignableTo(ThreadPoolExecutor.class)))))
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(Executors.class)
        .check(CLASSES);
  }

  /** Otherwise the simulation would wait in real time. Jetty and Ratis are not simulated. */
  @Test
  void nodesSleepAndMeasureTimeThroughTheirScheduler() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.kittenfs.tasks",
            "io.kittenfs.app..",
            "io.kittenfs.client",
            "io.kittenfs.http.server",
            "io.kittenfs.raft.ratis")
        .and()
        .haveNameNotMatching(".*\\.ClassArchiveWarmUp.*")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(Object.class, "wait", long.class)
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(Uninterruptibles.class)
        .check(CLASSES);
  }

  @Test
  void theStoreDoesNotKnowWhichLogFeedsIt() {
    noClasses()
        .that()
        .resideInAPackage("io.kittenfs.store..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(LocalLog.class)
        .check(CLASSES);
  }

  @Test
  void noSnapshotIsEverTaken() {
    noClasses().should().callMethod(org.iq80.leveldb.DB.class, "getSnapshot").check(CLASSES);
  }

  @Test
  void commandsRefuseWithARefusal() {
    noClasses()
        .that()
        .areAssignableTo(Command.class)
        .should()
        .callConstructorWhere(
            target(owner(equivalentTo(KittenException.class)))
                .as("makes a KittenException, by which a log takes it for a failure of the node"))
        .orShould()
        .callMethod(KittenException.class, "invalid", String.class)
        .check(CLASSES);
  }
}
