package io.kittenfs.e2e;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Command;
import io.kittenfs.log.LocalLog;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

/** The arrows between packages, as each package's package-info states them. */
class PackageArrowsTest {
  private static final JavaClasses CLASSES = PackageArrows.classesOf("io.kittenfs");

  @Test
  void arrowsPointDownwards() {
    new PackageArrows()
        .from("error")
        .from("launch")
        .from("model", "error")
        .from("wire", "model", "error")
        .from("files", "tasks", "error")
        .from("tasks", "error")
        .from("leveldb", "files", "tasks", "error")
        .from("log", "leveldb", "tasks", "error")
        .from("metrics")
        .from("store.record", "leveldb", "model", "error")
        .from("store.blob", "store.record", "leveldb", "files", "model", "error")
        .from("store.command", "store.record", "log", "model", "error")
        .from(
            "store",
            "store.blob",
            "store.command",
            "store.record",
            "log",
            "leveldb",
            "files",
            "model",
            "tasks",
            "error")
        .from("tls", "files", "tasks", "error")
        .from("client", "tls", "wire", "model", "tasks", "error")
        .from("keys", "http", "http.request", "wire", "model", "error")
        .from(
            "cluster", "keys", "http", "http.request", "client", "wire", "model", "tasks", "error")
        .from("http", "wire", "model", "error")
        .from("http.request", "http", "model", "error")
        .from("http.access", "http", "http.request", "model", "error")
        .from(
            "http.server",
            "http",
            "http.access",
            "http.request",
            "metrics",
            "tls",
            "files",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "kv",
            "client",
            "cluster",
            "keys",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "wire",
            "model",
            "tasks",
            "error")
        .from("cli", "http.server", "tls", "leveldb", "log", "files", "model", "error")
        .from("machine", "client", "http.server", "leveldb", "tls", "tasks")
        .from("raft", "log", "leveldb", "files", "model", "tasks", "error")
        .from("raft.ratis", "raft", "log", "tls", "files", "model", "tasks", "error")
        .from(
            "s3",
            "keys",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "wire",
            "model",
            "error")
        .from(
            "worker.values",
            "kv",
            "keys",
            "tasks",
            "http",
            "http.request",
            "store",
            "store.blob",
            "store.record",
            "wire",
            "model",
            "error")
        .from(
            "worker.moves",
            "worker.values",
            "kv",
            "client",
            "cluster",
            "keys",
            "http",
            "http.server",
            "store",
            "store.record",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "worker.registration",
            "client",
            "cluster",
            "keys",
            "files",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "worker.groups",
            "worker.registration",
            "worker.values",
            "raft",
            "raft.ratis",
            "kv",
            "client",
            "metrics",
            "store",
            "store.blob",
            "store.command",
            "store.record",
            "log",
            "leveldb",
            "tls",
            "files",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "worker",
            "worker.groups",
            "worker.moves",
            "worker.registration",
            "worker.values",
            "s3",
            "cli",
            "machine",
            "kv",
            "client",
            "cluster",
            "keys",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "launch",
            "leveldb",
            "log",
            "metrics",
            "store",
            "store.blob",
            "store.record",
            "tls",
            "files",
            "wire",
            "model",
            "tasks",
            "error")
        .from("master.plan", "model")
        .from("master.registry", "master.plan", "log", "leveldb", "files", "wire", "model", "error")
        .from("master.membership", "master.registry", "client", "wire", "model", "tasks", "error")
        .from(
            "master.rebalance",
            "master.membership",
            "master.registry",
            "master.plan",
            "client",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "master",
            "master.membership",
            "master.rebalance",
            "master.plan",
            "master.registry",
            "s3",
            "cli",
            "machine",
            "kv",
            "client",
            "cluster",
            "keys",
            "http",
            "http.access",
            "http.request",
            "http.server",
            "launch",
            "leveldb",
            "log",
            "metrics",
            "tls",
            "files",
            "wire",
            "model",
            "tasks",
            "error")
        .from(
            "app",
            "cluster",
            "kv",
            "machine",
            "master",
            "master.membership",
            "worker",
            "worker.groups",
            "cli",
            "http",
            "http.request",
            "http.server",
            "wire",
            "launch",
            "tls",
            "files",
            "model",
            "error")
        .check(CLASSES);
  }

  /** Only what passes requests on, or reports where a key is, may know how its owner is reached. */
  @Test
  void usersOfKeysDoNotKnowTheHttpClient() {
    noClasses()
        .that()
        .haveNameMatching("io\\.kittenfs\\.((kv|s3|keys)\\.|worker\\.Adoption).*")
        .and()
        .haveNameNotMatching(".*\\.(KvRoutes|KeysHere|RequestProxy|Explanation)\\b.*")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.kittenfs.client", "io.kittenfs.cluster", "org.eclipse.jetty.client..")
        .check(CLASSES);
  }

  @Test
  void thereAreNoCycles() {
    slices().matching("io.kittenfs.(**)").should().beFreeOfCycles().check(CLASSES);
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

  /** Except for Jetty's threads, hooks for the JVM, and work that is interrupted. */
  @Test
  void onlyTheSchedulerCreatesThreads() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.kittenfs.tasks", "io.kittenfs.app")
        .and()
        .haveNameNotMatching(".*\\.(RequestThread|JettyConnections|NodeProcess|SlowAnswer).*")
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
            "io.kittenfs.app",
            "io.kittenfs.http.server",
            "io.kittenfs.raft.ratis")
        .and()
        .haveNameNotMatching(".*\\.(Rehearsal|SlowAnswer).*")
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
