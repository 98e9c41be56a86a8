package io.kittenfs.kv.move;

import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.keys.folders.Readers;
import io.kittenfs.model.Key;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tells for a restore or an undo what the plan of a move tells about its targets. */
public final class KeyReaders {
  private KeyReaders() {}

  /** The readers of keys. Refuses a key that the sender may not store. */
  public static Readers of(
      List<Key> keys, AccessControl control, Optional<Credential> token, Instant now) {
    MoveEffects effects = new MoveEffects(control, token, true, now);
    List<String> names = keys.stream().map(Key::text).toList();
    for (String name : names) {
      if (!effects.may(Action.PUT_OBJECT, name)) {
        throw new KittenException(
            ErrorCode.FORBIDDEN, "You may not store " + name + ". Nothing was changed.");
      }
    }
    return new Readers(
        names.stream().filter(effects::isPublic).toList(),
        names.stream().filter(name -> !effects.linksTo(name).isEmpty()).toList());
  }
}
