package io.kittenfs.app.imports;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import io.kittenfs.text.WireName;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A kind of thing that cannot be imported. The operator accepts each kind by its name. */
public enum Loss implements WireName {
  ENCRYPTED,
  COMPRESSED,
  TIERED,
  /** An object that has lost more shards than its parity can replace. */
  PARITY,
  DAMAGED,
  /** An object beyond a limit of KittenFS, or in a format that it does not know. */
  UNSUPPORTED,
  /**
   * One header of an object that is otherwise imported. Accepting {@link #UNSUPPORTED} includes
   * this kind.
   */
  HEADERS,
  /**
   * The verification of a multipart object by its ETag, which is random if MinIO ran with {@code
   * --no-compat}. No error message suggests accepting this kind, because a damaged object looks the
   * same.
   */
  ETAGS,
  /** Files that MinIO has not written. */
  FILES,
  POLICIES,
  USERS,
  SETTINGS,
  NOTIFICATIONS,
  REPLICATION,
  /** The changes of a key that was also changed in this store. */
  CONFLICTS;

  /** The flag that accepts kinds of losses. */
  public static final String FLAG = "--leave-behind";

  /** A loss of one kind, with the reason why something cannot be imported. */
  public static final class LossException extends IOException {
    private static final long serialVersionUID = 1;
    public final Loss kind;

    private LossException(Loss kind, String why, Throwable cause) {
      super(why, cause);
      this.kind = kind;
    }
  }

  public LossException because(String why) {
    return new LossException(this, why, null);
  }

  public LossException because(String why, Throwable cause) {
    return new LossException(this, why, cause);
  }

  /**
   * A loss of something that the store would refuse in a request, with the message of that refusal.
   */
  public LossException because(RuntimeException refusal) {
    return new LossException(
        this, refusal.getMessage().replace(" Nothing was changed.", ""), refusal);
  }

  /** Converts a command-line argument to a kind of loss, ignoring case. */
  public static final class ArgumentConverter implements ITypeConverter<Loss> {
    @Override
    public Loss convert(String text) {
      return Enums.getIfPresent(Loss.class, Ascii.toUpperCase(text.strip()))
          .toJavaUtil()
          .orElseThrow(() ->
              new TypeConversionException(
                  "Name some of " + names(EnumSet.allOf(Loss.class)) + "."));
    }
  }

  public static String names(Set<Loss> kinds) {
    return kinds.stream().sorted().map(Loss::wireName).collect(Collectors.joining(","));
  }
}
