// What packaging.md shows is in this project, and its commands print what is in expected.txt.
def expected = new File(basedir, 'expected.txt').readLines()
def page = new File(basedir, '../../../../site/reference/packaging.md').text
def jdk = System.getProperty('java.home') + '/bin'

def blocks = { language -> (page =~ /(?s)```${language}\n(.*?)```/).collect { it[1] } }
def unindented = { text -> text.readLines()*.trim().join('\n') }
def output = { commands ->
    def shell = new ProcessBuilder('sh', '-ec', commands).directory(basedir).redirectErrorStream(true)
    shell.environment().merge('PATH', jdk) { path, own -> own + File.pathSeparator + path }
    shell.start().inputStream.text
}

// exec:java printed them, too.
assert new File(basedir, 'build.log').readLines().containsAll(expected)

def configured = unindented(new File(basedir, 'pom.xml').text + new File(basedir, 'src/main/assembly/all.xml').text)
assert blocks('xml').size() == 5
blocks('xml').each { assert configured.contains(unindented(it)) }

assert blocks('sh').size() == 4
blocks('sh').each { assert output(it).readLines() == expected }

// A jar whose service files were not merged has the last of them, or the first.
def service = new File(basedir, 'target/unmerged/META-INF/services/dev.wirecord.codec.CodecProvider')
service.parentFile.mkdirs()
service.text = 'org.example.parcels.Codecs\n'
def unmerged = output('''
    cp target/parcels-shaded.jar target/unmerged.jar
    jar uf target/unmerged.jar -C target/unmerged META-INF
    java -jar target/unmerged.jar
''')
assert unmerged.contains(blocks('text')[0].trim())
