package dev.wirecord.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;

/** Loads resources and the classes under a package from its own class path, and shares all other classes with the tests. */
final class IsolatingClassLoader extends URLClassLoader {

    private final String prefix;

    IsolatingClassLoader(String packageName, List<Path> classPath) {
        super(
                classPath.stream().map(IsolatingClassLoader::url).toArray(URL[]::new),
                IsolatingClassLoader.class.getClassLoader());
        this.prefix = packageName + ".";
    }

    private static URL url(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(prefix)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    public URL getResource(String name) {
        return findResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
