package io.kittenfs.client.internal;

import java.io.IOException;

/** A download broke off and cannot continue, because its key no longer has that value. */
public final class ValueChangedException extends IOException {
  private static final long serialVersionUID = 1L;

  ValueChangedException(IOException cause) {
    super("replaced or deleted while it was read; try again", cause);
  }
}
