package io.kittenfs.e2e.minio;

import com.google.common.base.Ascii;
import com.google.common.collect.Sets;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the facts of MinIO with those of the store that has imported it.
 *
 * @param output what the import has printed
 */
record ImportDifferences(
    Map<Fact, String> minio, Map<Fact, String> kittenfs, LossCauses causes, String output) {
  private static final String LOCK_HEADERS = "x-amz-object-lock-.*";

  /** The values are empty where a server lacks the fact. */
  private record Difference(Fact fact, String theirs, String ours) {
    boolean is(String aspects) {
      return fact.aspect().matches(aspects);
    }

    boolean isLost() {
      return ours.isEmpty();
    }

    String name() {
      return fact.name();
    }

    @Override
    public String toString() {
      return "%s: MinIO [%s], KittenFS [%s]"
          .formatted(fact, Ascii.truncate(theirs, 200, "…"), Ascii.truncate(ours, 200, "…"));
    }
  }

  private record Allowed(String reason, Predicate<Difference> test) {}

  private List<Allowed> allowed() {
    return List.of(
        new Allowed(
            "No answer names the storage class of an object, or the type of its checksum.",
            it -> it.is("x-amz-storage-class|x-amz-checksum-type") && it.isLost()),
        new Allowed(
            "Readers also get the SHA-256 of an object.",
            it -> it.is("x-amz-checksum-sha256") && it.theirs.isEmpty()),
        new Allowed(
            "MinIO does not list a key below an object, although it serves that key.",
            it ->
                it.is("list.*")
                    && it.theirs.isEmpty()
                    && it.name().endsWith("/" + ObjectOptions.BELOW_AN_OBJECT)),
        new Allowed(
            "A bucket policy opens objects to everybody, users included.",
            it ->
                it.theirs.isEmpty()
                    && minio.containsKey(new Fact(RightProbes.ANYBODY, it.fact.aspect()))),
        new Allowed(
            "A version that MinIO cannot read stays behind, is named, and leaves no marker.",
            it ->
                causes.names().containsEntry(LossCauses.UNREADABLE, it.name())
                    && (isUnreadable(it.fact.subject()) || it.fact.subject().equals(it.name()))
                    && !isInventedMarker(it)),
        new Allowed(
            "MinIO copies a lock into a bucket without object lock. With a note, that bucket gets object lock, or the copy loses its lock.",
            it ->
                (it.is("lock|retention|hold")
                        ? it.theirs.isEmpty()
                        : it.is(LOCK_HEADERS) && it.isLost())
                    && hasOnlyCopiedLocks(it.fact.bucket())
                    && isNamed(LossCauses.NOTE, "bucket " + it.fact.bucket())),
        new Allowed(
            "A header in Latin-1 arrives in UTF-8, with a note.",
            it -> it.ours.equals(inUtf8(it.theirs)) && isNamed(LossCauses.NOTE, it.name())),
        new Allowed(
            "A header beyond the limit stays behind, and is named.",
            it -> it.theirs.length() > ObjectOptions.OVERSIZED_BYTES && it.isLost()),
        new Allowed(
            "A compressed object stays behind, and is named.",
            it ->
                causes.names().containsKey("compressed")
                    && it.name().contains(AdminWrites.COMPRESSED)
                    && (it.isLost() || it.ours.equals("404"))),
        new Allowed(
            "An unsupported rule of a bucket stays behind, and is named.",
            it -> it.is("(lifecycle|notification) odd-.*|versioning Excluded.*") && it.isLost()),
        new Allowed(
            "An unsupported bucket policy stays behind, and is named.",
            it ->
                it.name().equals(RightProbes.ANYBODY)
                    && it.isLost()
                    && causes.names().containsEntry("policies", bucketOf(it))),
        new Allowed(
            "A user with a Deny is no admin, and is named.",
            it ->
                it.fact.aspect().contains("/minio/admin/")
                    && it.isLost()
                    && causes.hasDeny(it.name())
                    && isNamed(
                        LossCauses.NOTE,
                        it.name().replace(AdminWrites.ACCOUNT, "") + ": is no admin")),
        new Allowed(
            "An unsupported Allow gives nothing, and a Deny loses its unsupported condition. Both are named.",
            it ->
                it.fact.aspect().equals(RightProbes.READ_SECRET)
                    && it.isLost()
                    && Stream.of(AdminWrites.BY_ADDRESS, AdminWrites.DENY_BY_ADDRESS)
                        .anyMatch(policy ->
                            causes.holds(it.name(), policy)
                                && (isNamed("policies", policy) || isNamed("users", it.name())))));
  }

  private List<Allowed> allowedOverTheNetwork() {
    return List.of(
        new Allowed("S3 does not show a quota.", it -> it.is("quota")),
        new Allowed(
            "A bucket that the source has deleted stays, and is named.",
            it -> isNamed(LossCauses.NOTE, "bucket " + it.fact.bucket() + ": stays here")),
        new Allowed(
            "A bucket that the source has created anew keeps its versioning, and is named.",
            it ->
                it.is("versioning Status")
                    && it.theirs.isEmpty()
                    && isNamed(LossCauses.NOTE, "bucket " + it.name() + ": keeps its versioning")),
        new Allowed(
            "MinIO does not list a key below an object, so the import cannot find it.",
            it -> isHiddenFromLists(it.name())));
  }

  private boolean hasOnlyCopiedLocks(String bucket) {
    return !minio.containsKey(new Fact(bucket, "lock"))
        && minio.keySet().stream()
            .anyMatch(it -> it.bucket().equals(bucket) && it.aspect().matches(LOCK_HEADERS));
  }

  private boolean isUnreadable(String subject) {
    return StoreFacts.UNREADABLE.equals(minio.get(new Fact(subject, "status")));
  }

  private boolean isInventedMarker(Difference it) {
    String entry = it.ours.replace(" latest", "");
    return entry.contains(" marker")
        && minio.values().stream().noneMatch(one -> one.startsWith(entry));
  }

  private static String inUtf8(String latin1) {
    return new String(latin1.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  private static String bucketOf(Difference probe) {
    return probe.fact.aspect().replaceFirst("\\w+ /(\\w+).*", "$1");
  }

  /** Whether the import has printed a line of one of these kinds about this thing. */
  private boolean isNamed(String kinds, String name) {
    String pattern = "(" + kinds.replace(',', '|') + "): .*" + Pattern.quote(name) + ".*";
    return output.lines().anyMatch(line -> line.matches(pattern));
  }

  /** The causes of losses that the import has not named. */
  List<String> unnamed() {
    return unnamed(_ -> true);
  }

  /** The same after an import of the running MinIO. */
  List<String> unnamedOverTheNetwork() {
    return unnamed(name -> !isHiddenFromLists(name));
  }

  private boolean isHiddenFromLists(String name) {
    return name.endsWith("/" + ObjectOptions.BELOW_AN_OBJECT)
        && !minio.containsKey(new Fact(name, "list of versions #0"));
  }

  private List<String> unnamed(Predicate<String> canBeFound) {
    return causes.names().entries().stream()
        .filter(it -> canBeFound.test(it.getValue()))
        // A write that was never acknowledged is no loss.
        .filter(it -> !it.getValue().contains(MinioEvents.INTERRUPTED))
        .filter(it -> !isNamed(it.getKey(), it.getValue()))
        .map(it -> it.getValue() + ": no line of the kind " + it.getKey() + " names it")
        .toList();
  }

  /** The differences that have no reason in the list. Another status stands for its answer. */
  List<String> unexplained() {
    return unexplained(allowed());
  }

  /** The same after an import of the running MinIO. */
  List<String> unexplainedOverTheNetwork() {
    return unexplained(
        Stream.concat(allowed().stream(), allowedOverTheNetwork().stream()).toList());
  }

  private List<String> unexplained(List<Allowed> allowed) {
    List<Difference> all =
        Sets.union(minio.keySet(), kittenfs.keySet()).stream()
            .map(
                it -> new Difference(it, minio.getOrDefault(it, ""), kittenfs.getOrDefault(it, "")))
            .filter(it -> !it.theirs.equals(it.ours))
            .filter(it -> allowed.stream().noneMatch(reason -> reason.test.test(it)))
            .toList();
    Set<String> withOtherStatus =
        all.stream()
            .filter(it -> it.is("status"))
            .map(it -> it.fact.subject())
            .collect(Collectors.toSet());
    return all.stream()
        .filter(it -> it.is("status|list.*") || !withOtherStatus.contains(it.fact.subject()))
        .map(Difference::toString)
        .sorted()
        .toList();
  }
}
