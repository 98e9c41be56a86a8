package io.kittenfs.e2e;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.Command;
import io.kittenfs.log.LocalLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which packages and libraries each package may use. */
class LayersTest {
  private static final String ROOT = "io.kittenfs.";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.kittenfs");

  /** All packages from the bottom up, module by module. The poms keep the modules apart. */
  private static final List<String> LAYERS =
      Splitter.on(CharMatcher.whitespace())
          .omitEmptyStrings()
          .splitToList(
              """
              api
              client
              error tasks text access files model.cluster model model.history model.event
                model.bucket legacy tls wire wire.feed wire.cluster access.policy wire.backup
              leveldb log
              http metrics http.request transport access.http http.settings http.body http.jetty
                http.server
              keys keys.folders cluster.local cluster.map cluster feed
              cli launch machine
              store.value store.record store.command store.database store.legacy store.runtime
                store.blob store.feed store.maintenance store.transfer store store.keys
              raft raft.ratis
              kv.watch kv.past kv.request kv.zip kv.move kv
              s3.protocol s3.body s3.rules s3.signature access.admin access.signon s3.operations
                s3.events s3.uploads s3
              worker.cache worker.moves worker.registration worker.groups.storage worker.groups
                worker.groups.lifecycle worker.links worker.groups.scrub worker.disk worker.blobs
                worker
              master.plan master.registry master.registry.settings master.registry.placement
                master.membership master.rebalance master.standby master.health master.events
                master.node access.routes master.notify.source master.legacy master.notify
                master.routes master
              commands commands.legacy commands.cluster commands.selection commands.objects
                commands.changes commands.buckets commands.accounts commands.cp commands.restic
                commands.targets commands.snapshots commands.readahead
                commands.backup commands.mirror
                commands.foreign commands.diff
              app.home app.background app.disks app.imports app.minio.drives app.minio app.legacy
                app.s3import app.backups app.serve app
              junit
              """);

  /** {@code XlMeta} reads the formats of MinIO. */
  private static final Pattern MAY_NAME_FORMATS =
      Pattern.compile(".*/(legacy/[^/]+|(wire/Releases|wire/UpgradeGate|drives/XlMeta)\\.java)");

  private static final Pattern FORMAT_OR_RELEASE =
      Pattern.compile(
          String.join(
              "|",
              "(?i:formats?[ _]?\\d+)",
              "Releases\\.\\w*FORMAT",
              "[fF]ormat(Version)?(\\(\\))?(\\.getAsInt\\(\\))? [<>=!]=? \\d",
              "(?<![\\d.])[012]\\.\\d\\.\\d(?!\\.?\\d)",
              "(?i:\\b(earlier|older|old|previous|former|last|all) releases?)"));

  private static int layerOf(JavaClass type) {
    // The public and the hidden half of the Java client use each other.
    return LAYERS.indexOf(type.getPackageName().replace(ROOT, "").replace(".internal", ""));
  }

  @Test
  void aPackageUsesOnlyThoseBelowIt() {
    assertThat(CLASSES).filteredOn(type -> layerOf(type) < 0).as("without a layer").isEmpty();
    assertThat(CLASSES.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
        .filteredOn(use -> layerOf(use.getTargetClass()) > layerOf(use.getOriginClass()))
        .map(Dependency::getDescription)
        .isEmpty();
  }

  /** Comments and messages are included, so this reads the sources. */
  @Test
  void onlyLegacyPackagesAndTheGateNameAFormatOrARelease() throws Exception {
    List<String> mentions = new ArrayList<>();
    for (Path file : Repository.mainSources()) {
      if (!MAY_NAME_FORMATS.matcher(file.toString().replace('\\', '/')).matches()) {
        String text =
            Files.readString(Repository.ROOT.resolve(file))
                .replaceAll("\\s*\\n\\s*(\\*|//)?\\s*", " ");
        FORMAT_OR_RELEASE
            .matcher(text)
            .results()
            .forEach(it -> mentions.add(file + ": " + it.group()));
      }
    }
    assertThat(mentions).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "view.hasFormat6()",
        "FORMAT_7",
        "since data format 8",
        "Releases.FORMAT",
        "node.commonFormat() >= 7",
        "heartbeat.format() < 8",
        "as 1.2.0 wrote it",
        "in earlier releases",
        "The previous release"
      })
  void suchAMentionIsFound(String text) {
    assertThat(text).containsPattern(FORMAT_OR_RELEASE);
  }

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
            "io.kittenfs.transport", "io.kittenfs.cluster..", "org.eclipse.jetty.client..")
        .check(CLASSES);
  }

  @Test
  void commandsReadAnswersAsRecords() {
    noClasses()
        .that()
        // They read the documents of other programs.
        .resideOutsideOfPackages("io.kittenfs.app.minio..", "io.kittenfs.app.imports")
        .and()
        .resideInAnyPackage("io.kittenfs.app..", "io.kittenfs.commands..")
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

  /**
   * Except for the threads of Jetty and Ratis, hooks for the JVM, and the Java client, which has no
   * scheduler.
   */
  @Test
  void onlyTheSchedulerCreatesThreads() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.kittenfs.tasks", "io.kittenfs.app..", "io.kittenfs.commands..")
        .and()
        .haveNameNotMatching(
            ".*\\.(RequestThread|JettyConnections|MonotonicTimers|NodeProcess).*|.*\\.client\\.Lock")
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
            "io.kittenfs.commands..",
            "io.kittenfs.client",
            "io.kittenfs.http.server",
            "io.kittenfs.http.body",
            "io.kittenfs.http.jetty",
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
