package io.kittenfs.commands.restic;

import java.io.IOException;

/** A part of a repository is missing or has wrong bytes. Trying again does not help. */
public final class DamageException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamageException(String message) {
    super(message);
  }
}
