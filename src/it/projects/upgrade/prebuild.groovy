def root = new File(basedir, '../../../../..').canonicalFile

// This project is the root of its own build, so it needs the files that a catalog's pom reads from the root.
def files = [new File(root, 'LICENSE')]
['.mvn', 'catalog/src/main'].each { new File(root, it).eachFileRecurse(groovy.io.FileType.FILES) { file -> files << file } }
files.each { file ->
    def copy = new File(basedir, root.toPath().relativize(file.toPath()).toString())
    copy.parentFile.mkdirs()
    copy.bytes = file.bytes
}

['4.3': ['4.3.2'], '4.4': ['4.4.0', '4.3.2']].each { release, versions ->
    def pom = new File(basedir, "catalog-$release/pom.xml")
    pom.parentFile.mkdirs()
    def process = new ProcessBuilder(['bash', new File(root, '.ci/catalog-pom').path] + versions).redirectOutput(pom).start()
    assert process.waitFor() == 0 : process.errorStream.text
}
true
