package dev.wirecord.properties;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Creates a getter or a collection that changes just after its n-th call, as if another thread had changed it. */
final class ChangingValue {

    private final Object before;
    private final Object after;
    private int callsLeft;
    private Runnable change = () -> {};

    ChangingValue(Object before, Object after, int calls) {
        this.before = before;
        this.after = after;
        this.callsLeft = calls;
    }

    /** Returns a getter whose results never change. */
    Supplier<Object> snapshots() {
        return () -> count(callsLeft > 0 ? before : after);
    }

    @SuppressWarnings("serial")
    List<Object> copyOnWrite() {
        List<Object> list = new CopyOnWriteArrayList<Object>((List<?>) before) {
            @Override
            public int size() {
                return count(super.size());
            }

            @Override
            public Object get(int index) {
                return count(super.get(index));
            }

            @Override
            public Iterator<Object> iterator() {
                return count(super.iterator());
            }

            @Override
            public Object[] toArray() {
                return count(super.toArray());
            }
        };
        change = () -> {
            list.clear();
            list.addAll((List<?>) after);
        };
        return list;
    }

    /** Returns a wrapper around a concurrent list, set or map. */
    Object wrapped(boolean isRandomAccess) {
        if (before instanceof List) {
            return isRandomAccess
                    ? proxy(copyOnWrite(), List.class, RandomAccess.class)
                    : proxy(copyOnWrite(), List.class);
        }
        if (before instanceof Map<?, ?> entries) {
            Map<Object, Object> map = new ConcurrentHashMap<>(entries);
            change = () -> {
                map.keySet().retainAll(((Map<?, ?>) after).keySet());
                map.putAll((Map<?, ?>) after);
            };
            return proxy(map, Map.class);
        }
        Set<Object> set = ConcurrentHashMap.newKeySet();
        set.addAll((Collection<?>) before);
        change = () -> {
            set.retainAll((Collection<?>) after);
            set.addAll((Collection<?>) after);
        };
        return proxy(set, Set.class);
    }

    private Object proxy(Object target, Class<?>... interfaces) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, (self, method, arguments) -> {
            try {
                Object result = count(method.invoke(target, arguments));
                Class<?> type = method.getReturnType();
                return type == Iterator.class || type == Set.class ? proxy(result, type) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private <T> T count(T result) {
        if (--callsLeft == 0) {
            change.run();
        }
        return result;
    }
}
