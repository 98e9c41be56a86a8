package io.kittenfs.commands.backup;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.io.Closer;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.Progress;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.backup.RestoreTarget.Outcome;
import io.kittenfs.commands.selection.ExcludePattern;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores what a backup has in a cluster, or checks the backup. */
@Command(
    name = "restore",
    description = {
      "Puts the objects of a backup into a store, as they were when the backup was made.",
      "Other objects in the store do not change. If the store is empty, tokens and bucket settings are restored too. If it is another store and not empty, choose --settings or --no-settings."
    })
public final class Restore extends ClientCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "FILE",
      description =
          "The backup; a dash for standard input. If it was made with --since, name the earlier backups first, in order. To import from a stopped MinIO, name all its drives. With --from, name kv:KEY instead, or nothing for all objects.")
  private List<String> arguments = new ArrayList<>();

  @Mixin private SnapshotFlags snapshots;

  @Option(names = "--missing", description = "Restore only the objects that the store lacks.")
  private boolean isOnlyMissing;

  @Option(
      names = "--only",
      paramLabel = "kv:KEY",
      description = "Restore only this object or folder.")
  private String onlyKeyOrFolder;

  @Option(
      names = "--check",
      description = "Only check the objects in the backup against their checksums. Needs no store.")
  private boolean onlyVerifiesDigests;

  @Option(
      names = "--settings",
      negatable = true,
      description =
          "Restore tokens and bucket settings even if the store is not empty. --no-settings never restores them.")
  private Boolean wantsSettings;

  @Option(
      names = "--no-versions",
      description =
          "Restore only the present version of each object, without old versions, version ids or locks.")
  private boolean isWithoutVersions;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask before replacing objects that undo cannot bring back.")
  private boolean isSure;

  @Mixin private final Importer importer;

  @Mixin private Selection selection;

  /** What this command leaves out of the backup. */
  private final List<String> omissions = new ArrayList<>();

  private boolean hasAskedForConsent;

  /** Null while none is shown. */
  private ProgressBar progress;

  /**
   * Reads the files of another program instead of a backup. Its flags join those of the command.
   */
  public interface Importer {
    /** Imports or checks these files. Returns false if they are not of that program. */
    boolean run(Restore command, RemoteKeys keys, List<Path> files) throws IOException;
  }

  public Restore(CommandContext context, Importer importer) {
    super(context);
    this.importer = importer;
  }

  @Override
  protected boolean isPatient() {
    return true;
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    FailureLog failures = new FailureLog(messages());
    Optional<String> target = snapshots.target(this);
    try (Closer closer = Closer.create()) {
      closer.register(this::endProgress);
      if (target.isPresent()) {
        takeKeyFromArguments();
        restoreSnapshot(
            keys, closer.register(new SnapshotSource(this, snapshots, target.get())), failures);
      } else {
        restoreFiles(keys, closer, failures);
      }
    }
    return failures.exitCode();
  }

  private void restoreFiles(RemoteKeys keys, Closer closer, FailureLog failures)
      throws IOException {
    if (arguments.isEmpty() || S3Address.isMeant(arguments.getFirst())) {
      throw usageError("Name the file of a backup, or a repository with --from.");
    }
    List<Path> files = arguments.stream().map(this::localPath).toList();
    if (importer.run(this, keys, files)) {
      return;
    }
    String named = named();
    List<Archive> archives = new ArrayList<>();
    for (Path file : files) {
      archives.add(closer.register(read(file)));
    }
    restoreChain(keys, new Chain(archives, key -> isWanted(key, named)), false, failures);
  }

  private void takeKeyFromArguments() {
    if (arguments.size() + (onlyKeyOrFolder == null ? 0 : 1) > 1
        || !arguments.stream().allMatch(ClientCommand::isRemote)) {
      throw usageError("With --from, name one object or folder as kv:KEY, or nothing for all.");
    }
    onlyKeyOrFolder = Iterables.getOnlyElement(arguments, onlyKeyOrFolder);
  }

  /** The key or folder that is wanted; empty text for all. */
  private String named() {
    return onlyKeyOrFolder == null ? "" : keyOrFolder(onlyKeyOrFolder);
  }

  private void restoreSnapshot(RemoteKeys keys, SnapshotSource source, FailureLog failures)
      throws IOException {
    String named = named();
    if (snapshots.isList()) {
      source.printList(failures);
      return;
    }
    boolean needsStore = !onlyVerifiesDigests && !snapshots.printsSecret();
    source.choose(
        needsStore ? keys.storeId() : "", named.isEmpty() || named.endsWith("/"), failures);
    Optional<String> secret = includesSettings() ? source.secret() : Optional.empty();
    if (snapshots.printsSecret()) {
      out()
          .println(
              secret.orElseThrow(() ->
                  new CommandFailure(
                      "No snapshot of that store has a secret.", CommandFailure.NOT_FOUND)));
      return;
    }
    Archive archive = source.read(named, failures);
    RemoteKeys store =
        needsStore && secret.isPresent()
            ? StoreSecret.logIn(this, keys, secret.get(), archive, wantsSettings == null)
            : keys;
    restoreChain(
        store,
        new Chain(List.of(archive), key -> isWanted(key, named)),
        secret.isPresent(),
        failures);
    boolean isWhole =
        named.isEmpty() && includesSettings() && !selection.excludesAny() && !isWithoutVersions;
    if (isWhole && !isReadOnly() && failures.count() == 0) {
      source.passOnTo(store);
    }
  }

  /**
   * Checks or restores a chain.
   *
   * @param hasSecret whether it has the secret of its store
   */
  private void restoreChain(RemoteKeys keys, Chain chain, boolean hasSecret, FailureLog failures)
      throws IOException {
    String named = named();
    requireExcludedPathsMatch(chain.last(), named);
    Chain.Contents contents = examine(chain, failures);
    Manifest manifest = chain.last().manifest().orElse(Manifest.DAMAGED);
    if (onlyVerifiesDigests) {
      check(chain, contents, failures);
    } else {
      Settings settings = new Settings(keys, failures, omissions);
      requireStoreAcceptsVersions(keys, chain, named, settings);
      Optional<SavedSettings> rest = restoreSettings(keys, settings, chain.last());
      boolean isWhole = restore(keys, chain, contents, failures);
      if (rest.isPresent()) {
        settings.restoreQuotasAndEventRules(rest.get(), selection.isDryRun(), messages());
      }
      if (isWhole && !selection.isDryRun() && !selection.excludesAny()) {
        settings.restoreGaps(
            Maps.filterKeys(manifest.gaps(), bucket -> isWanted(bucket + "/", named)));
      }
    }
    messages().println(printable(manifest.omissionsMessage(omissions, hasSecret)));
  }

  private Archive read(Path file) throws IOException {
    try {
      return TarArchive.read(file, context().in());
    } catch (NoSuchFileException e) {
      throw new CommandFailure(CommandFailure.of(e).getMessage(), CommandFailure.NOT_FOUND);
    }
  }

  /** Whether a flag chooses what to restore. */
  public boolean isSelective() {
    return onlyKeyOrFolder != null
        || isOnlyMissing
        || isWithoutVersions
        || wantsSettings != null
        || selection.excludesAny();
  }

  /** Whether a flag forbids all writes. */
  public boolean isReadOnly() {
    return onlyVerifiesDigests || selection.isDryRun();
  }

  private void requireStoreAcceptsVersions(
      RemoteKeys keys, Chain chain, String selectedKeyOrFolder, Settings settings)
      throws IOException {
    if (isWithoutVersions) {
      omissions.add("old versions, ids and locks");
      return;
    }
    HistoryCheck check =
        new HistoryCheck(
            keys, chain, selectedKeyOrFolder, isOnlyMissing, context().clock().instant());
    if (check.hasVersions()) {
      Optional<SettingsDocument> saved =
          chain.last().manifest().flatMap(Manifest::settings).filter(any -> includesSettings());
      check.requireStoreAcceptsVersions(
          saved.isPresent() && settings.wouldRestore(saved.get(), wantsSettings != null)
              ? saved.get().versionedBuckets()
              : Map.of());
    }
  }

  private boolean includesSettings() {
    return wantsSettings == null ? onlyKeyOrFolder == null : wantsSettings;
  }

  private boolean isWanted(String key, String selectedKeyOrFolder) {
    return (key.equals(selectedKeyOrFolder)
            || key.startsWith(RemoteKeys.folder(selectedKeyOrFolder)))
        && !selection.excludes(key, selectedKeyOrFolder);
  }

  /**
   * Refuses a path in {@code --exclude} that matches no key of the backup, but would if it began at
   * another level of the folder that was saved or is restored.
   */
  private void requireExcludedPathsMatch(Archive backup, String selectedKeyOrFolder)
      throws IOException {
    String folder = RemoteKeys.folder(selectedKeyOrFolder);
    for (ExcludePattern pattern : selection.excludePatterns()) {
      Optional<String> missed =
          pattern.isPath() ? keyMissedBy(pattern, backup, folder) : Optional.empty();
      if (missed.isPresent()) {
        throw usageError(
            printable(
                "--exclude %s would not leave out kv:%s, because patterns begin below kv:%s. Nothing was restored."
                    .formatted(pattern.text(), missed.get(), folder)));
      }
    }
  }

  private static Optional<String> keyMissedBy(ExcludePattern pattern, Archive backup, String folder)
      throws IOException {
    String saved = backup.manifest().orElse(Manifest.DAMAGED).folder();
    String outer = saved.startsWith(folder) ? saved : folder;
    Optional<String> missed = Optional.empty();
    try (KeyList.Reader list = backup.openKeyList(Section.PRESENT)) {
      for (Optional<KeyLine> line = list.read(); line.isPresent(); line = list.read()) {
        String key = line.get().key().text();
        if (!key.startsWith(folder)) {
          continue;
        }
        if (pattern.matches(key.substring(folder.length()))) {
          return Optional.empty();
        }
        int start = 0;
        do {
          missed = pattern.matches(key.substring(start)) ? Optional.of(key) : missed;
          start = outer.indexOf('/', start) + 1;
        } while (start > 0 && key.startsWith(outer));
      }
    }
    return missed;
  }

  private Chain.Contents examine(Chain chain, FailureLog failures) throws IOException {
    Chain.Contents contents = chain.requireComplete();
    if (onlyKeyOrFolder != null) {
      if (contents.keys() + contents.held() + contents.versions() + failures.count() == 0) {
        throw new CommandFailure(
            chain.last() + " has nothing under kv:" + printable(key(onlyKeyOrFolder)) + ".",
            CommandFailure.NOT_FOUND);
      }
      omissions.add("objects outside kv:" + key(onlyKeyOrFolder));
    } else {
      for (Archive unused : contents.unused()) {
        messages().printf("%s is not used: %s needs none of its versions.%n", unused, chain.last());
      }
    }
    if (selection.excludesAny()) {
      omissions.add("objects that --exclude matches");
    }
    for (Archive archive : onlyVerifiesDigests ? chain.archives() : List.of(chain.last())) {
      if (archive.manifest().isEmpty()) {
        failures.add(archive.toString(), "its manifest is damaged");
      }
    }
    for (String loss : chain.last().manifest().orElse(Manifest.DAMAGED).losses()) {
      failures.add(
          chain.last().toString(),
          "it lacks " + loss + ". Afterwards, restore an earlier backup with --missing.");
    }
    return contents;
  }

  /**
   * Verifies the digests of the wanted values in all backups. That includes values that a later
   * backup replaces, since an earlier backup can also be restored alone.
   */
  private void check(Chain chain, Chain.Contents contents, FailureLog failures) throws IOException {
    for (Archive archive : chain.archives()) {
      for (Section part : Section.values()) {
        new Chain(List.of(archive), chain.isWanted())
            .visit(
                part,
                (line, source) -> {
                  try {
                    if (source.isPresent()) {
                      source.get().check();
                    } else if (!line.isSaved() && archive.equals(chain.last())) {
                      throw RestoreRun.notInBackupFailure();
                    }
                  } catch (CommandFailure e) {
                    failures.add(archive + ": " + RestoreRun.name(line, part), e);
                  }
                  return true;
                });
      }
    }
    messages()
        .printf(
            "%s checked%s%s%n",
            Display.count(contents.keys(), "object"),
            versionCounts(contents.held(), contents.versions()),
            countUnlessZero(failures.count(), "failed"));
  }

  private Optional<SavedSettings> restoreSettings(
      RemoteKeys keys, Settings settings, Archive backup) throws IOException {
    Optional<SettingsDocument> saved = backup.manifest().flatMap(Manifest::settings);
    boolean isForced = wantsSettings != null && wantsSettings;
    if (saved.isEmpty()) {
      if (isForced) {
        throw new CommandFailure(backup + " has no " + Settings.NAME + ". Nothing was restored.");
      }
    } else if (includesSettings()) {
      boolean isOfThisStore = backup.manifest().orElseThrow().isOfStore(keys.storeId());
      return settings.restore(
          saved.get(), isForced, isOfThisStore, selection.isDryRun(), messages());
    } else {
      omissions.add(Settings.NAME);
    }
    return Optional.empty();
  }

  /**
   * Restores the current values, held values, delete markers and old versions, and prints a
   * summary. Returns whether the store now has the complete saved history of each key.
   */
  private boolean restore(
      RemoteKeys keys, Chain chain, Chain.Contents contents, FailureLog failures)
      throws IOException {
    boolean isDryRun = selection.isDryRun();
    RestoreTarget target =
        new RestoreTarget(keys, this::requireConsent, context().clock(), isOnlyMissing, isDryRun);
    RestoreRun run =
        new RestoreRun(chain, failures, isDryRun ? () -> {} : beginProgress(contents)::step);
    // Restore the held values first, because the store accepts a held value only for a key that
    // does not exist.
    Multiset<Outcome> held = run.forEach(Section.HELD, any -> true, target::storeAsHeld);
    Multiset<Outcome> present =
        run.forEach(
            Section.PRESENT,
            any -> true,
            value -> {
              Outcome outcome =
                  target.store(isWithoutVersions ? value.withoutId().unlocked() : value);
              if (isDryRun && outcome == Outcome.RESTORED) {
                Selection.printDryRunLine(this, "restore", "kv:" + value.key());
              }
              return outcome;
            });
    held.addAll(
        run.forEach(
            Section.HISTORY, line -> line.is(GivenVersion.Kind.HELD), target::addFormerValue));
    // Restore the marker at the top of each history first, or the cluster would add a marker of its
    // own above an older entry.
    Predicate<KeyLine> isNewest =
        line -> line.times().version().flatMap(GivenVersion::ended).isEmpty();
    Predicate<KeyLine> isMarker = line -> !isWithoutVersions && line.is(GivenVersion.Kind.MARKER);
    Multiset<Outcome> markers =
        run.forEach(Section.HISTORY, isMarker.and(isNewest), target::addFormerValue);
    markers.addAll(
        run.forEach(Section.HISTORY, isMarker.and(isNewest.negate()), target::addFormerValue));
    Multiset<Outcome> versions =
        run.forEach(
            Section.HISTORY,
            line -> !isWithoutVersions && line.is(GivenVersion.Kind.VERSION),
            target::addFormerValue);
    endProgress();
    messages()
        .printf(
            "%s %s%s%s%s%s%s%n",
            Display.count(present.count(Outcome.RESTORED), "object"),
            isDryRun ? "would be restored" : "restored",
            countUnlessZero(present.count(Outcome.THERE), "was there", "were there"),
            countUnlessZero(present.count(Outcome.EXPIRED), "has expired", "have expired"),
            countUnlessZero(failures.count(), "failed"),
            versionCounts(held.count(Outcome.RESTORED), versions.count(Outcome.RESTORED)),
            failures.isStopped() ? "; any others were not tried" : "");
    int leftOut = versions.count(Outcome.LEFT_OUT) + markers.count(Outcome.LEFT_OUT);
    if (leftOut > 0) {
      failures.add(
          Display.count(leftOut, "old version or deletion", "old versions and deletions"),
          "their objects have other versions in their place. Restore into an empty store.");
    }
    if (target.hasLostIds()) {
      omissions.add("the ids of present versions (their objects have other versions here)");
    }
    if (target.hasLostAuthors()) {
      omissions.add("who stored each object (it needs the admin right)");
    }
    if (held.contains(Outcome.LEFT_OUT)) {
      reportHeldLeftOut(held.count(Outcome.LEFT_OUT), failures);
    }
    return !isWithoutVersions && failures.count() == 0 && !target.hasLostIds();
  }

  private synchronized ProgressBar beginProgress(Chain.Contents contents) {
    progress =
        Progress.ofObjects(
            "restore",
            contents.keys() + contents.held() + (isWithoutVersions ? 0 : contents.versions()));
    return progress;
  }

  private synchronized void endProgress() {
    if (progress != null) {
      progress.close();
      progress = null;
    }
  }

  private void reportHeldLeftOut(int count, FailureLog failures) {
    String held =
        Display.count(count, "held version (it needs", "held versions (they need")
            + " the admin right, undo, and objects that are not in use)";
    omissions.add(held);
    if (!isWithoutVersions) {
      failures.add("Not restored", held + ". To do without, add --no-versions.");
    }
  }

  static String versionCounts(long held, long old) {
    return countUnlessZero(held, "held version", "held versions")
        + countUnlessZero(old, "old version", "old versions");
  }

  static String countUnlessZero(long count, String participle) {
    return countUnlessZero(count, participle, participle);
  }

  private static String countUnlessZero(long count, String singular, String plural) {
    return count == 0 ? "" : ", " + Display.count(count, singular, plural);
  }

  /**
   * Fails unless the user agrees to a replacement that cannot be undone. Asks once for all keys.
   */
  private synchronized void requireConsent(String key, String why) throws IOException {
    if (!isSure && selection.isDryRun()) {
      messages().printf("kv:%s would need --yes: %s.%n", printable(key), why);
      return;
    }
    if (!isSure && !hasAskedForConsent) {
      hasAskedForConsent = true;
      // The bar would overwrite the question.
      endProgress();
      isSure =
          isConfirmed(
              "Replacing kv:%s cannot be undone: %s. Replace it, and all others like it?"
                  .formatted(printable(key), why));
    }
    if (!isSure) {
      throw new CommandFailure("not replaced, because " + why + ". --yes replaces it.");
    }
  }
}
