package io.ozone.java8;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The methods of collections, streams and optionals that Java 8 lacks. */
public final class CollectionMethods {
    private CollectionMethods() {}

    @StaticOf(type = List.class, name = "of")
    public static List<Object> listOf(Object... items) {
        return listCopy(Arrays.asList(items));
    }

    @StaticOf(type = List.class, name = "of")
    public static List<Object> emptyList() {
        return Collections.emptyList();
    }

    @StaticOf(type = List.class, name = "of")
    public static List<Object> singleton(Object item) {
        return Collections.singletonList(Objects.requireNonNull(item));
    }

    @StaticOf(type = List.class, name = "copyOf")
    public static <T> List<T> listCopy(Collection<T> items) {
        List<T> copy = new ArrayList<>(items);
        copy.forEach(Objects::requireNonNull);
        return Collections.unmodifiableList(copy);
    }

    @StaticOf(type = Set.class, name = "of")
    public static Set<Object> setOf(Object... items) {
        Set<Object> set = setCopy(Arrays.asList(items));
        if (set.size() < items.length) {
            throw new IllegalArgumentException("duplicate element");
        }
        return set;
    }

    @StaticOf(type = Set.class, name = "copyOf")
    public static <T> Set<T> setCopy(Collection<T> items) {
        return Collections.unmodifiableSet(new HashSet<>(listCopy(items)));
    }

    @StaticOf(type = Map.class, name = "of")
    public static Map<Object, Object> mapOf(Object... keysAndValues) {
        Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            if (map.put(keysAndValues[i], keysAndValues[i + 1]) != null) {
                throw new IllegalArgumentException("duplicate key: " + keysAndValues[i]);
            }
        }
        return mapCopy(map);
    }

    @StaticOf(type = Map.class, name = "copyOf")
    public static <K, V> Map<K, V> mapCopy(Map<K, V> map) {
        Map<K, V> copy = new HashMap<>();
        map.forEach((key, value) -> copy.put(Objects.requireNonNull(key), Objects.requireNonNull(value)));
        return Collections.unmodifiableMap(copy);
    }

    @StaticOf(type = Map.class, name = "entry")
    public static <K, V> Map.Entry<K, V> entry(K key, V value) {
        return new AbstractMap.SimpleImmutableEntry<>(Objects.requireNonNull(key), Objects.requireNonNull(value));
    }

    public static <T> T[] toArray(List<?> items, IntFunction<T[]> array) {
        return items.toArray(array.apply(0));
    }

    public static <T> List<T> toList(Stream<T> items) {
        List<T> list = items.collect(Collectors.toList());
        return Collections.unmodifiableList(list);
    }

    @StaticOf(type = Collectors.class, name = "toUnmodifiableMap")
    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(Function<T, K> key, Function<T, V> value) {
        return Collectors.collectingAndThen(Collectors.toMap(key, value), CollectionMethods::mapCopy);
    }

    @StaticOf(type = Stream.class, name = "iterate")
    public static <T> Stream<T> iterate(T first, Predicate<T> condition, UnaryOperator<T> next) {
        return takeWhile(Stream.iterate(first, next), condition);
    }

    public static <T> Stream<T> takeWhile(Stream<T> items, Predicate<T> condition) {
        Iterator<T> source = items.iterator();
        Spliterator<T> taken = new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.ORDERED) {
            private boolean ended;

            @Override
            public boolean tryAdvance(Consumer<? super T> action) {
                if (ended || !source.hasNext()) {
                    return false;
                }
                T item = source.next();
                ended = !condition.test(item);
                if (!ended) {
                    action.accept(item);
                }
                return !ended;
            }
        };
        return StreamSupport.stream(taken, false).onClose(items::close);
    }

    public static boolean isEmpty(Optional<?> value) {
        return !value.isPresent();
    }

    public static boolean isEmpty(OptionalLong value) {
        return !value.isPresent();
    }

    public static <T> T orElseThrow(Optional<T> value) {
        return value.get();
    }

    public static long orElseThrow(OptionalLong value) {
        return value.getAsLong();
    }

    public static <T> Optional<T> or(Optional<T> value, Supplier<Optional<T>> other) {
        return value.isPresent() ? value : other.get();
    }

    public static <T> Stream<T> stream(Optional<T> value) {
        return value.isPresent() ? Stream.of(value.get()) : Stream.empty();
    }

    @StaticOf(type = Set.class, name = "of")
    public static Set<Object> emptySet() {
        return Collections.emptySet();
    }
}
