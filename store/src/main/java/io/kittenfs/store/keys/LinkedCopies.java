package io.kittenfs.store.keys;

import com.google.common.base.Suppliers;
import com.google.common.hash.HashCode;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.PutRequest;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.LinkableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stages a copy as hard links to the files of its source. The copy gets the same digests as if its
 * bytes were written. Thread-safe.
 *
 * @param onSameDisk finds the files of a source in all stores of the target's disk
 */
record LinkedCopies(
    BodyRules bodies, Function<ValueSource.Copied, Optional<LinkableFiles>> onSameDisk) {

  /** Stages the value of a put; empty unless the body is a copy whose files can be linked. */
  Optional<PutRequest> stage(Store store, Key key, PutOptions options, ReplayableBody body) {
    boolean isPlainValue =
        !options.isForm()
            && options.fields().contentType().isPresent()
            && options.digests().ofBody().isEmpty();
    return isPlainValue && body.source().orElse(null) instanceof ValueSource.Copied source
        ? onSameDisk.apply(source).flatMap(files -> link(store, key, options, source, files))
        : Optional.empty();
  }

  private Optional<PutRequest> link(
      Store store, Key key, PutOptions options, ValueSource.Copied source, LinkableFiles files) {
    bodies.checkSize(files.size());
    Optional<Metadata> whole = files.wholeValue();
    MessageDigest ofRange =
        ValueDigests.newDigest(PartDigests.needsSha256(key, options, files.size()));
    Supplier<byte[]> digest =
        Suppliers.memoize(() -> whole.map(it -> it.digest().asBytes()).orElseGet(ofRange::digest));
    Optional<HashCode> md5 = whole.flatMap(it -> it.fields().md5()).map(HashCode::fromString);
    try (DigestCheck digests = bodies.newDigestCheck(options, digest, md5)) {
      OutputStream sink = OutputStream.nullOutputStream();
      OutputStream out =
          digests.digestingValue(whole.isPresent() ? sink : new DigestOutputStream(sink, ofRange));
      if (!out.equals(sink)) {
        files.writeTo(out);
      } else if (!files.isIntact()) {
        return Optional.empty();
      }
      RepresentationFields fields = digests.verify(options.fields());
      return store
          .blobs()
          .stageLinks(source, files, digest.get())
          .map(value -> StoreKeys.request(value, fields, options, Optional.empty()));
    } catch (IOException e) {
      // The source is damaged or gone. The caller reads it instead, perhaps from another copy.
      return Optional.empty();
    }
  }
}
