package io.kittenfs.commands.buckets;

import com.google.common.base.Ascii;
import io.kittenfs.cli.ArgumentEcho;
import io.kittenfs.cli.ByteSize;
import io.kittenfs.client.internal.Call;
import io.kittenfs.text.SizeText;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that set the quota of a bucket. A picocli mixin. */
final class QuotaFlags {
  private static final String NONE = "none";

  @Option(
      names = "--quota",
      paramLabel = "SIZE",
      converter = Size.class,
      description = "The most data that the bucket may hold, such as 50GB; or none.")
  private String bytes;

  @Option(
      names = "--quota-objects",
      paramLabel = "N",
      converter = Count.class,
      description = "The most objects that the bucket may hold; or none.")
  private String objects;

  /** Converts a size into the value of a query parameter. */
  static final class Size implements ITypeConverter<String>, ArgumentEcho.ExplainsInput {
    @Override
    public Optional<String> remark(String text) {
      return SizeText.interpretationNote(text);
    }

    @Override
    public String convert(String text) {
      Optional<String> refusal = SizeText.missingUnitOfQuota(text);
      if (refusal.isPresent()) {
        throw new TypeConversionException(refusal.get());
      }
      return text.equalsIgnoreCase(NONE) ? NONE : new ByteSize().convert(text).toString();
    }
  }

  /** Converts a number into the value of a query parameter. */
  static final class Count implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.matches("(?i)none|[0-9]{1,18}")) {
        throw new TypeConversionException("'" + text + "' is neither a number nor none");
      }
      return Ascii.toLowerCase(text);
    }
  }

  boolean isEmpty() {
    return bytes == null && objects == null;
  }

  Call addedTo(Call call) {
    Call withBytes = bytes == null ? call : call.with("quota_bytes", bytes);
    return objects == null ? withBytes : withBytes.with("quota_objects", objects);
  }
}
