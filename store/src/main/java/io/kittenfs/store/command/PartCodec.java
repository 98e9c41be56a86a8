package io.kittenfs.store.command;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Writes and reads values of one type in an encoded command.
 *
 * @param weight an upper bound of the size of a value, calculated without encoding it
 */
record PartCodec<T>(
    Class<T> type,
    BiConsumer<ByteBuffer, T> writer,
    Function<ByteBuffer, T> reader,
    ToIntFunction<T> weight) {
  void write(ByteBuffer out, Object value) {
    writer.accept(out, type.cast(value));
  }

  int weigh(Object value) {
    return weight.applyAsInt(type.cast(value));
  }

  /** The encoding of lists of these elements. */
  static PartCodec<?> ofList(PartCodec<?> element) {
    return new PartCodec<>(
        List.class,
        (out, list) -> CommandParts.putList(out, (List<?>) list, element::write),
        in -> CommandParts.list(in, element.reader()),
        list -> Integer.BYTES + ((List<?>) list).stream().mapToInt(element::weigh).sum());
  }

  /** The encoding of a record class: its components, one after the other. */
  static <R extends Record> PartCodec<R> ofRecord(
      Class<R> type, Function<Type, PartCodec<?>> codecForType) {
    RecordComponent[] components = type.getRecordComponents();
    List<PartCodec<?>> parts =
        Stream.of(components)
            .map(RecordComponent::getGenericType)
            .<PartCodec<?>>map(codecForType)
            .toList();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Constructor<R> constructor = call(() -> type.getConstructor(types));
    return new PartCodec<>(
        type,
        (out, record) -> {
          for (int i = 0; i < components.length; i++) {
            parts.get(i).write(out, value(components[i], record));
          }
        },
        in -> {
          Object[] values = new Object[components.length];
          Arrays.setAll(values, i -> parts.get(i).reader().apply(in));
          return call(() -> constructor.newInstance(values));
        },
        record -> {
          int sum = 0;
          for (int i = 0; i < components.length; i++) {
            sum += parts.get(i).weigh(value(components[i], record));
          }
          return sum;
        });
  }

  private static Object value(RecordComponent component, Record record) {
    return call(() -> component.getAccessor().invoke(record));
  }

  private static <T> T call(Callable<T> reflection) {
    try {
      return reflection.call();
    } catch (Exception e) {
      throw new IllegalArgumentException("a record refused its components", e);
    }
  }
}
