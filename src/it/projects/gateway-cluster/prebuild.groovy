import java.nio.file.Files

// Adds the sample's sources and test fixtures. Its own build runs its tests.
def sample = new File(basedir, '../../../projects/gateway/src').toPath()
sample.toFile().eachFileRecurse { file ->
    if (file.file && !file.name.endsWith('Test.java')) {
        def copy = basedir.toPath().resolve('src').resolve(sample.relativize(file.toPath()))
        Files.createDirectories(copy.parent)
        Files.write(copy, file.bytes)
    }
}
return true
