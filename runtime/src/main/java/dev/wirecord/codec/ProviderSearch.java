package dev.wirecord.codec;

import dev.wirecord.error.DuplicateCodecException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Looks for providers with two class loaders: that of the thread's context, and the one that the registry's classes came
 * from. Most programs have one class loader for both and never load this class.
 */
final class ProviderSearch {

    private ProviderSearch() {}

    /**
     * Finds the codecs that either of the two sees.
     *
     * @param context the thread's context class loader, whose codecs come first; null for the system's
     * @param own the class loader of the registry
     * @throws DuplicateCodecException when two codecs that one of them sees claim one API key and type, or one record
     */
    static CodecFinder in(ClassLoader context, ClassLoader own) {
        List<CodecProvider> first = new ArrayList<>();
        if (!hasAnotherRuntime(context == null ? ClassLoader.getSystemClassLoader() : context)) {
            ServiceLoader.load(CodecProvider.class, context).forEach(first::add);
        }
        Set<String> known = new HashSet<>();
        first.forEach(provider -> known.add(provider.getClass().getName()));
        List<CodecProvider> others = new ArrayList<>();
        for (CodecProvider provider : ServiceLoader.load(CodecProvider.class, own)) {
            if (known.add(provider.getClass().getName())) {
                others.add(provider);
            }
        }
        if (first.isEmpty() || others.isEmpty()) {
            return CodecFinder.found(first.isEmpty() ? others : first);
        }
        CodecIndex index = CodecIndex.of(first).withUnclaimed(CodecIndex.of(others));
        first.addAll(others);
        first.forEach(CatalogConflict::check);
        return CodecFinder.of(index, first);
    }

    /** Whether the providers that it sees are those of another copy of this library, which no service loader takes. */
    private static boolean hasAnotherRuntime(ClassLoader loader) {
        try {
            return Class.forName(CodecProvider.class.getName(), false, loader) != CodecProvider.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
