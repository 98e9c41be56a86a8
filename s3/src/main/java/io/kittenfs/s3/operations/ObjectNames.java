package io.kittenfs.s3.operations;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.VersionListing;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the object that a client means. MinIO drops the slashes at the start of a key; AWS keeps
 * them.
 */
public record ObjectNames(ClusterKeys keys, S3Settings settings) {
  /**
   * The result for a MinIO version id that no imported version has. It matches no version, because
   * this id would date from 1970.
   */
  private static final VersionId NO_VERSION = new VersionId(1);

  /** Whether {@link #resolve} has to ask the cluster. */
  public boolean isAmbiguous(Target target) {
    return settings.likeMinio() && target.object().startsWith("/");
  }

  /**
   * Drops the leading slashes of a key in MinIO mode, unless an object is stored with them. Check
   * permissions on the result.
   */
  public Target resolve(Target target) {
    return resolve(target, keys::head);
  }

  /**
   * Parses and resolves the source of a copy. Any of its characters may be percent-encoded, even
   * the slash before the bucket. AWS reads a plus as a space, and MinIO as a plus.
   */
  CopySource parseCopySource(String copySourceHeader) {
    List<String> parts =
        Splitter.on("?" + Versions.VERSION_ID_PARAMETER + "=")
            .limit(2)
            .splitToList(copySourceHeader.replaceFirst("^(/|%2[Ff])", ""));
    String path = parts.get(0);
    Target source = Target.ofPath(settings.likeMinio() ? path : path.replace("+", "%20"));
    if (!source.isObject()) {
      throw S3Error.invalid("The source of a copy has the form BUCKET/KEY.");
    }
    Target resolved = resolve(source);
    return new CopySource(resolved, version(resolved, Iterables.get(parts, 1, "")));
  }

  /**
   * Parses the id of a version of an object. An id that the version had in MinIO is looked up by
   * listing the object's versions.
   */
  public Optional<VersionId> version(Target object, String id) {
    if (!isMinioVersionId(id)) {
      return Versions.parse(id);
    }
    return Optional.of(
        new VersionListing(
                keys,
                new ListScope(object.text(), "")
                    .withKind(ListScope.Kind.VERSIONS)
                    .ofKeyBeforeId(object.key(), Long.MAX_VALUE))
            .entries()
            .filter(entry ->
                GivenOrigin.isAuthorOfImported(
                    Strings.nullToEmpty(entry.storedBy()), Ascii.toLowerCase(id)))
            .findFirst()
            .map(entry -> VersionId.of(entry.version()))
            .orElse(NO_VERSION));
  }

  /** Whether an id has the form that MinIO uses. */
  public static boolean isMinioVersionId(String id) {
    return !id.isEmpty() && id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  }

  /**
   * Returns a function that does what {@link #resolve} does for any of the given targets. The
   * cluster is asked once for all of them.
   */
  Function<Target, Target> resolveAll(List<Target> targets) {
    Map<Key, KeyOutcome> found =
        keys.headAll(
            targets.stream()
                .filter(target -> isAmbiguous(target) && Key.isWithinMaxLength(target.text()))
                .map(Target::key)
                .toList());
    return target -> resolve(target, key -> found.get(key).foundInfo());
  }

  private Target resolve(Target target, Function<Key, Optional<ValueInfo>> lookUpValue) {
    if (!isAmbiguous(target) || lookUpValue.apply(target.key()).isPresent()) {
      return target;
    }
    String rest = CharMatcher.is('/').trimLeadingFrom(target.object());
    if (rest.isEmpty()) {
      throw S3Error.invalid("A key needs more than slashes.");
    }
    return target.withObject(rest);
  }
}
