package org.example.frontend;

import java.util.*;
import java.util.function.Function;

/** Maps the topics and partitions of a request to those of its response. */
final class Lists {
    static <T, R> List<R> map(Collection<T> elements, Function<T, R> function) {
        return elements.stream().map(function).toList();
    }
}
