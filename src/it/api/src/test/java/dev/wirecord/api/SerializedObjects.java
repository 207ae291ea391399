package dev.wirecord.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.util.InstantiationUtil;

/** The Java-serialized objects in the {@code serialized} directory of a released program. */
record SerializedObjects(Path program, ClassLoader loader) {

    <T> T read(String name, Class<T> type) throws IOException, ClassNotFoundException {
        byte[] bytes = Files.readAllBytes(program.resolve("serialized").resolve(name + ".ser"));
        return type.cast(InstantiationUtil.deserializeObject(bytes, loader));
    }
}
