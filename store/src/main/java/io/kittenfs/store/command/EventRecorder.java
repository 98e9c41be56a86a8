package io.kittenfs.store.command;

import io.kittenfs.model.BucketName;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.event.EventFilter;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.model.event.EventType;
import io.kittenfs.store.record.EventRows;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Collects the webhook events that one command causes and that match the event filters of their
 * buckets, and queues them at the end of the command. So a change and its events are stored
 * together, or not at all.
 */
final class EventRecorder {
  private record Event(int slot, EventQueue queue, byte[] content, long nowMillis) {}

  private final StoreView view;
  private final List<Event> events = new ArrayList<>();
  private EventType creationEventType = EventType.PUT;

  EventRecorder(StoreView view) {
    this.view = view;
  }

  /** Sets the type of the event for a value that the command stores. */
  void setCreationEventType(EventType type) {
    creationEventType = type;
  }

  /** Notes that a value has become the present one. */
  void created(int slot, Metadata object, long nowMillis) {
    add(
        slot,
        object.key(),
        creationEventType,
        () -> EventRows.encodeCreation(creationEventType, object),
        nowMillis);
  }

  /**
   * Notes a deletion.
   *
   * @param id the id of the new delete marker, or of the version that was removed
   */
  void removed(
      int slot, Key key, EventType type, Optional<VersionId> id, String author, long nowMillis) {
    add(
        slot,
        key,
        type,
        () -> EventRows.encodeRemoval(type, key, id.map(VersionId::text).orElse(""), author),
        nowMillis);
  }

  private void add(int slot, Key key, EventType type, Supplier<byte[]> content, long nowMillis) {
    List<EventFilter> filters = view.eventFilters(key);
    if (!filters.isEmpty()) {
      String bucket = BucketName.of(key).orElseThrow();
      filters.stream()
          .filter(filter -> filter.matches(type, key.text()))
          .map(filter -> new EventQueue(filter.target(), bucket))
          .distinct()
          .forEach(queue -> events.add(new Event(slot, queue, content.get(), nowMillis)));
    }
  }

  /**
   * Queues the events. Each event takes a new version, so call this after all steps that rely on
   * the store's last version.
   */
  void write(StoreTransaction transaction) {
    for (Event event : events) {
      long sequence = transaction.nextVersion(event.nowMillis());
      Key name = event.queue().nameOf(sequence, event.slot());
      SlotState state = view.slot(event.slot());
      transaction.put(
          Layer.EVENTS,
          event.slot(),
          state.generation(),
          name.hash(),
          transaction.withDatesOfCommand(EventRows.record(name, sequence, event.content())));
      transaction.logChange(event.slot(), state, name.hash());
    }
  }
}
