package io.kittenfs.app.serve;

import io.kittenfs.app.backups.BackupOptions;
import io.kittenfs.app.backups.BackupSettings;
import io.kittenfs.app.backups.ServerBackups;
import io.kittenfs.app.disks.DiskTasks;
import io.kittenfs.app.disks.RememberedStore;
import io.kittenfs.app.disks.ServerDisks;
import io.kittenfs.app.home.CertificateRenewal;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.Ellipses;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProcess;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.cli.S3Options;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Mount;
import io.kittenfs.http.server.AccessLogFile;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.master.standby.Role;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.worker.WorkerMachine;
import io.kittenfs.worker.groups.storage.ClassArchiveWarmUp;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a master and workers in this process. */
@Command(
    name = "serve",
    description = {
      "Runs KittenFS in this process until Ctrl-C, with its data in one directory for each disk.",
      "Can also run a stopped store that kittenfs up created: kittenfs serve ~/.kittenfs."
    },
    footer = {
      "",
      "Each flag has a variable, named in brackets; the flag wins. KITTEN_CLUSTER_SECRET,"
          + " KITTEN_ROOT_USER, KITTEN_ROOT_PASSWORD and KITTEN_BACKUP_PASSWORD have no flags, which other users could see."
    },
    mixinStandardHelpOptions = true,
    abbreviateSynopsis = true,
    sortOptions = false)
public final class Serve implements Callable<Integer> {
  static final String REPLICAS_VARIABLE = "KITTEN_REPLICAS";

  @Parameters(
      arity = "0..*",
      paramLabel = "DIR",
      description =
          "Directory for the data, created if missing; kittenfs-data by default. Name one for each"
              + " disk, in any order. With three or more, a new store keeps three copies.")
  private List<Path> directories = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Port to listen on: 3000 by default, or 3001 if --join names only one host. [KITTEN_PORT]")
  private Integer port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address at which other machines reach this one. Turns on TLS and tokens, unless it"
              + " is localhost, 127.0.0.1 or ::1. [KITTEN_HOST]")
  private String host;

  @Option(
      names = "--advertise",
      paramLabel = "ADDRESS",
      description =
          "Behind NAT: the public name or address, whose ports are forwarded to this machine."
              + " [KITTEN_ADVERTISE]")
  private String advertisedAddress;

  @Option(
      names = "--capacity",
      split = "(?<![0-9]),|,(?![0-9])|(?<=[0-9]{5}),",
      splitSynopsisLabel = ",",
      converter = Capacities.Entry.class,
      paramLabel = "[DIR=]SIZE",
      description =
          "Treat each disk, or only the disk DIR, as if it had this size, such as 500GB. [KITTEN_CAPACITY]")
  private List<String> capacities = new ArrayList<>();

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT],...",
      description =
          "Machines of the cluster to join. To start a new cluster, give each machine the list of all machines and the same KITTEN_CLUSTER_SECRET. [KITTEN_JOIN]")
  private String join;

  // Without a fallback value, picocli would flip a flag that its variable has set.
  @Option(
      names = "--minio",
      arity = "0",
      fallbackValue = "true",
      description =
          "Take the place of MinIO: --host 0.0.0.0 --port 9000 --plain-http --strict-buckets, and the"
              + " root user of MINIO_ROOT_USER and MINIO_ROOT_PASSWORD. [KITTEN_MINIO]")
  private boolean replacesMinio;

  @Option(
      names = "--restore",
      split = ",",
      paramLabel = "OLD_DIR",
      description =
          "With --minio: first import these drives of MinIO. Not needed if DIR itself is MinIO's drive. [KITTEN_RESTORE]")
  private List<Path> minioDrivesToImport = new ArrayList<>();

  @Option(
      names = Loss.FLAG,
      split = ",",
      paramLabel = "KIND",
      converter = Loss.ArgumentConverter.class,
      description =
          "When importing from MinIO, accept these kinds of loss; a refused import names them. [KITTEN_LEAVE_BEHIND]")
  private Set<Loss> accepted = new HashSet<>();

  @Option(names = "--console-address", hidden = true)
  private String consoleAddress;

  @Option(
      names = "--plain-http",
      arity = "0",
      fallbackValue = "true",
      description =
          "Require tokens, and create no certificates: for use behind a proxy. [KITTEN_PLAIN_HTTP]")
  private boolean isPlainHttp;

  @Option(
      names = "--remember-store",
      paramLabel = "FILE",
      description =
          "Note the store's id in this file, and refuse to start if no DIR has that store, as when a disk is not mounted. The service and the images set it. [KITTEN_REMEMBER_STORE]")
  private Path storeIdFile;

  @Mixin private BackupOptions backupOptions;

  @Spec private CommandSpec command;

  private final Map<String, String> environment;

  /** The warnings that wait until the first line of the output is printed. */
  private final Queue<String> warnings = new ConcurrentLinkedQueue<>();

  /** Whether further warnings are printed at once. */
  private volatile boolean hasBegun;

  private Serve(Map<String, String> environment) {
    this.environment = new HashMap<>(environment);
  }

  /** The command with its own flags and those of a master and a worker. */
  public static CommandLine commandLine(Map<String, String> environment) {
    CommandSpec serve = CommandSpec.forAnnotatedObject(new Serve(environment));
    NodeSettings.addFlagsTo(serve);
    return NodeOptions.commandLine(serve, new EnvironmentDefaults(environment, Map.of()));
  }

  /** A start whose secret and certificates exist, and whose nodes do not run yet. */
  record StartPlan(
      Placement placement,
      NodeProtection protection,
      NodeSettings nodes,
      StartReport.StateBeforeStart before,
      Optional<ImportAtStart> importing,
      Optional<RememberedStore> remembered,
      Optional<ServerBackups> backups) {}

  @Override
  public Integer call() throws IOException, GeneralSecurityException {

    ClassArchiveWarmUp.runIfRequested();
    StartPlan plan;
    try {
      plan = plan();
      command
          .commandLine()
          .getOut()
          .println(plan.protection().describe(plan.nodes().flags().host()));
    } catch (KittenException e) {
      throw usageError(NodeSettings.replaceVariablesWithFlags(e.getMessage(), command));
    } finally {
      hasBegun = true;
      warnings.forEach(command.commandLine().getErr()::println);
    }
    if (plan.protection().hasTls()) {
      // With several disks, unpack the library elsewhere: a library on a bad disk could end the
      // process.
      Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
      ServerDisks disks = plan.nodes().disks();
      NativeCrypto.install(
          disks.areSeveral() && Files.isWritable(temporary) ? temporary : disks.home());
    }
    if (plan.protection().issuesCertificate()) {
      CertificateRenewal.start(
          plan.nodes().flags().home(), InstantSource.system(), new SystemScheduler());
    }
    return join == null || plan.placement().joinsSeveralMachines() ? serve(plan) : join(plan);
  }

  /** Runs a master and workers. */
  private int serve(StartPlan plan) throws IOException {
    NodeSettings nodes = plan.nodes();
    Placement placement = plan.placement();
    Optional<String> list =
        placement.join().map(masters -> masters.asFlagValue(nodes.flags().hasTls()));
    ServerSettings settings =
        nodes.server(
            master(nodes.flags().home(), placement),
            list,
            plan.before().isNew(),
            placement.own().isPresent() && !plan.before().hadJoined());
    StartReport report = new StartReport(settings, nodes, command.commandLine());
    KittenServer server =
        start(plan, plan.importing().map(settings::with).orElse(settings), report);
    if (server.awaitReady()) {
      if (plan.importing().filter(ImportAtStart::isRunning).isPresent()
          && !runImport(plan, server, settings.master().orElseThrow().http().s3())) {
        return CommandFailure.FAILED;
      }
      remember(plan, server);
      report.printReady(server, placement, list, plan.before());
      startBackups(plan, server);
      plan.importing().ifPresent(it -> it.warnOfProblemsAfterImport(this::warn));
    }
    return report.awaitEnd();
  }

  /**
   * Runs the import, and returns whether it has succeeded. After a failure, it stops the server.
   */
  private boolean runImport(StartPlan plan, KittenServer server, S3Settings s3) throws IOException {
    int port = server.address().port();
    PrintWriter messages = command.commandLine().getErr();
    try {
      plan.importing()
          .orElseThrow()
          .complete(
              new FirstSteps(messages, plan.nodes())
                  .adminClient(plan.placement().localUrl(plan.nodes().flags(), port)),
              s3,
              accepted,
              messages);
      return true;
    } catch (IOException | RuntimeException | Error e) {
      // Catch errors, too: otherwise the nodes would keep running, closed to clients, for ever.
      try {
        server.close();
        removeIfUnused(plan);
      } finally {
        // Print the failure last, so that the log of the stop does not hide it.
        messages.println(ClientCommand.printable(CommandFailure.of(e).getMessage()));
      }
      return false;
    }
  }

  /**
   * Deletes a store that a refused import has left empty. Otherwise its disks and its number of
   * copies would bind the next start.
   */
  private static void removeIfUnused(StartPlan plan) throws IOException {
    Collection<Path> disks = plan.nodes().disks().usedDirectoriesByNumber().values();
    // On a drive of MinIO, a store has never served a client before its import.
    boolean hasNeverServed =
        plan.before().isNew()
            || disks.stream().allMatch(it -> it.endsWith(StoreDirectories.FOLDER));
    if (hasNeverServed && plan.importing().orElseThrow().hasLeftStoreEmpty()) {
      StoreDirectories.remove(disks);
    }
  }

  private Optional<ImportAtStart> planImport(
      ServerDisks disks, List<Path> volumes, List<Path> storeDirectories) throws IOException {
    Optional<ImportAtStart> found =
        ImportAtStart.of(
            disks.usedDirectoriesByNumber().values(),
            minioDrivesToImport.isEmpty()
                ? volumes.stream()
                    .filter(it ->
                        storeDirectories.contains(it.resolve(StoreDirectories.FOLDER))
                            && MinioDrives.isDrive(it))
                    .toList()
                : Ellipses.expandAll(minioDrivesToImport));
    if (found.filter(ImportAtStart::isRunning).isPresent()) {
      if (!replacesMinio || join != null) {
        throw KittenException.invalid(
            "An import at the start needs --minio, and no --join. For several machines, use kittenfs restore.");
      }
      // What the store then records as imported must survive a power failure.
      environment.put("KITTEN_FSYNC", "always");
    }
    return found;
  }

  /** Runs workers for the cluster of another machine, and a standby master where it can. */
  private int join(StartPlan plan) throws IOException {
    NodeFlags flags = plan.nodes().flags();
    Home home = flags.home();
    boolean hasTls =
        flags.hasTls() || (!isPlainHttp && home.hasOwnSecretFile() && Files.exists(home.secret()));
    String master = plan.placement().join().orElseThrow().asFlagValue(hasTls);
    ServerSettings settings = plan.nodes().joiningServer(plan.placement(), master);
    StartReport report = new StartReport(settings, plan.nodes(), command.commandLine());
    KittenServer server = start(plan, settings, report);
    if (server.awaitReady()) {
      remember(plan, server);
      report.printJoined(server, master);
      startBackups(plan, server);
    }
    return report.awaitEnd();
  }

  private void startBackups(StartPlan plan, KittenServer readyServer) throws IOException {
    if (plan.backups().isPresent()) {
      FirstSteps steps = new FirstSteps(command.commandLine().getErr(), plan.nodes());
      String url = plan.placement().localUrl(plan.nodes().flags(), readyServer.address().port());
      plan.backups()
          .get()
          .start(
              readyServer.view().cluster().toString(),
              steps.adminVariables(url),
              steps.secret(),
              () -> readyServer.role().filter(it -> it.kind() == Role.Kind.ACTING).isPresent());
    }
  }

  /** Gives a new store the secret in its backups, without which restored users could not work. */
  private Optional<ServerBackups> planBackups(ServerDisks disks) throws IOException {
    Optional<BackupSettings> settings =
        backupOptions.settings(environment, disks.home().getFileSystem());
    if (settings.isEmpty()) {
      return Optional.empty();
    }
    boolean lacksSecret =
        disks.areNew()
            && !Files.exists(new Home(disks.home()).secret())
            && Stream.of(NodeProtection.SECRET_VARIABLE, NodeProtection.SECRET_FILE_VARIABLE)
                .allMatch(name -> EnvironmentDefaults.read(environment, name).isEmpty());
    try {
      ServerBackups backups = new ServerBackups(settings.get(), disks.home());
      Optional<String> saved = lacksSecret ? backups.savedSecret() : Optional.empty();
      if (saved.isPresent()) {
        environment.put(NodeProtection.SECRET_VARIABLE, saved.get());
        warnings.add(
            "This new store has taken the secret of the store in its backups. To bring that store back, run: kittenfs restore --from "
                + settings.get().target());
      }
      return Optional.of(backups);
    } catch (IOException e) {
      throw KittenException.invalid("--backup-to: " + CommandFailure.of(e).getMessage());
    }
  }

  private static void remember(StartPlan plan, KittenServer readyServer) {
    plan.remembered().ifPresent(it -> it.save(readyServer.view().cluster()));
  }

  /**
   * Applies {@code --remember-store}. An existing store is remembered at once, because it may never
   * become ready. An unfinished import is not, because its store may have to be emptied.
   */
  private Optional<RememberedStore> requireRememberedStore(ServerDisks disks, boolean isImporting)
      throws IOException {
    if (storeIdFile == null) {
      return Optional.empty();
    }
    RememberedStore remembered = new RememberedStore(storeIdFile, disks, this::warn);
    remembered.requireOnDisks(
        EnvironmentDefaults.read(environment, NodeProtection.IMAGE_VARIABLE).isPresent());
    if (!isImporting) {
      disks.storeId().ifPresent(remembered::save);
    }
    return Optional.of(remembered);
  }

  private static KittenServer start(StartPlan plan, ServerSettings settings, StartReport report)
      throws IOException {
    SystemMachine machine =
        new SystemMachine(plan.placement().ownNodeAddressMapper(settings.ports()));
    KittenServer server =
        new KittenServer(
            plan.backups().map(ServerBackups::reports).map(settings::with).orElse(settings),
            WorkerMachine.of(machine),
            InstantSource.system(),
            report);
    NodeProcess.runUntilExit(() -> {
      try (server) {
        if (plan.backups().isPresent()) {
          plan.backups().get().close();
        }
      }
    });
    server.startNodes();

    return server;
  }

  private void warn(String sentence) {
    if (hasBegun) {
      command.commandLine().getErr().println("Warning: " + sentence);
    } else {
      warnings.add("Warning: " + sentence);
    }
  }

  /**
   * Checks the settings, and creates the secret and the certificates that they need.
   *
   * @throws KittenException with a message for the user
   */
  StartPlan plan() throws IOException, GeneralSecurityException {
    environment.putAll(NodeSettings.flagsAsVariables(command));
    if (AccessLogFile.STANDARD_OUTPUT.toString().equals(environment.get("KITTEN_ACCESS_LOG"))) {
      // Standard output has the access log, whose readers expect only JSON.
      command.commandLine().setOut(command.commandLine().getErr());
    }
    List<Path> typed =
        directories.isEmpty() ? List.of(Path.of(NodeDirectories.DEFAULT)) : directories;
    List<Path> volumes = replacesMinio ? Ellipses.expandAll(typed) : typed;
    SystemScheduler scheduler = new SystemScheduler();
    DiskTasks tasks = new DiskTasks(scheduler, this::warn);
    List<Path> given = StoreDirectories.chooseOn(volumes, replacesMinio, tasks, this::warn);
    Capacities limits = Capacities.parse(capacities, given);
    ServerDisks disks = new ServerDisks(given, UUID::randomUUID, tasks, scheduler, this::warn);
    Path directory = disks.home();
    Optional<ImportAtStart> importing = planImport(disks, volumes, given);
    Optional<RememberedStore> remembered =
        requireRememberedStore(disks, importing.filter(ImportAtStart::isRunning).isPresent());
    disks.checkFileSystems(Mount::of);
    ForeignData.refuseNewStoreInNodeData(disks);
    if (replacesMinio) {
      replaceMinio(disks);
    }
    disks.restoreProtection();
    Optional<ServerBackups> backups = planBackups(disks);
    var _ = S3Options.rootUserKeys(environment);
    warnOfWhatIsIgnored(disks);
    Placement placement =
        Placement.of(
            host,
            advertisedAddress,
            port,
            join,
            replacesMinio ? MinioVariables.PORT : Placement.MASTER_PORT);
    if (given.size() >= 3
        && !disks.haveJoined()
        && (join == null || placement.own().isPresent())
        && EnvironmentDefaults.read(environment, REPLICAS_VARIABLE).isEmpty()) {
      // With one copy, each further disk would raise the risk of a loss.
      environment.put(REPLICAS_VARIABLE, "3");
    }
    ServeProtection files =
        new ServeProtection(directory, environment, placement, isPlainHttp, warnings::add);
    Home home = files.home();
    StartReport.StateBeforeStart before =
        new StartReport.StateBeforeStart(
            disks.areNew(),
            Files.exists(home.secret()),
            disks.haveJoined() || home.hasJoined(),
            !files.hasSecret());
    NodeProtection protection = NodeProtection.decide(files.facts());
    NodeFlags flags = files.provideSecretAndCertificate(protection);
    disks.prepare();
    if (placement.joinsSeveralMachines() && placement.own().isEmpty() && !before.hadJoined()) {
      warnings.add(
          "This machine is in no entry of --join, so it joins those machines as a further one. If"
              + " an entry is its address behind NAT, name that with --advertise.");
    }
    return new StartPlan(
        placement,
        protection,
        NodeSettings.of(flags, disks, limits, protection, placement, environment, command),
        before,
        importing,
        remembered,
        backups);
  }

  /** Warns of flags, variables and data that this start does not use. */
  private void warnOfWhatIsIgnored(ServerDisks disks) throws IOException {
    if (consoleAddress != null) {
      warn("--console-address has no effect. The console is at /ui on the same port.");
    }
    if (EnvironmentDefaults.read(environment, "KITTEN_DATA_POOL").isPresent()) {
      warn("KITTEN_DATA_POOL is ignored. serve keeps its data in the directories that you name.");
    }
    for (Path disk : disks.usedDirectoriesByNumber().values()) {
      ForeignData.describeMinioData(disk)
          .or(() -> ForeignData.describeSingleNodeData(disk))
          .ifPresent(this::warn);
    }
    if (advertisedAddress != null
        && advertisedAddress.contains("://")
        && !command.commandLine().getParseResult().hasMatchedOption("--advertise")) {
      warn("KITTEN_ADVERTISE is a URL, and is ignored. serve takes only a host.");
      advertisedAddress = null;
    }
  }

  /**
   * Applies {@code --minio}. Only a new store is refused for variables that ask for protection
   * which KittenFS lacks; an existing one starts with a warning.
   */
  private void replaceMinio(ServerDisks disks) throws IOException {
    Path directory = StoreDirectories.volumeOf(disks.home());
    boolean isNew = disks.areNew();
    if (isNew) {
      MinioVariables.refuseUnsupportedProtections(environment);
    }
    for (Path disk : disks.usedDirectoriesByNumber().values()) {
      ForeignData.refuseStartBesideMinioData(disk, isNew);
    }
    environment.putAll(MinioVariables.translate(environment, directory, warnings::add));
    environment.put(S3Options.MINIO_MODE_VARIABLE, "true");
    isPlainHttp = true;
    host = Objects.requireNonNullElse(host, "0.0.0.0");
  }

  private Home.Node master(Home home, Placement placement) throws IOException {
    List<Home.Node> known = home.masters(placement.masterPort());
    List<Home.Node> wanted =
        known.stream()
            .filter(node -> (port == null && join == null) || node.port() == placement.masterPort())
            .toList();
    if (wanted.size() != 1) {
      throw usageError(
          home.directory()
              + " has stores for the ports "
              + known.stream().map(Home.Node::port).toList()
              + ". Choose one with --port.");
    }
    return wanted.get(0);
  }

  private ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
