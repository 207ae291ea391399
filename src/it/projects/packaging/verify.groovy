// Each way to package the program prints what is in expected.txt.
def expected = new File(basedir, 'expected.txt').readLines()
def page = new File(basedir, '../../../../site/reference/packaging.md').text
def jdk = System.getProperty('java.home') + '/bin'

def output = { commands ->
    def shell = new ProcessBuilder('sh', '-ec', commands).directory(basedir).redirectErrorStream(true)
    shell.environment().merge('PATH', jdk) { path, own -> own + File.pathSeparator + path }
    shell.start().inputStream.text
}

// exec:java printed them, too.
assert new File(basedir, 'build.log').readLines().containsAll(expected)

// The manual names these two settings, and links to this project for the rest.
assert page.contains('`ServicesResourceTransformer`') && new File(basedir, 'pom.xml').text.contains('.ServicesResourceTransformer')
assert page.contains('`metaInf-services`') && new File(basedir, 'src/main/assembly/all.xml').text.contains('>metaInf-services<')

def commands = [
    'java -jar target/parcels-shaded.jar',
    'java -jar target/parcels-1.0-all.jar',
    'java -jar target/parcels-1.0-boot.jar',
    'jlink --module-path target/parcels-1.0.jar:target/modules --add-modules org.example.parcels --launcher parcels=org.example.parcels/org.example.parcels.Main --output target/image && target/image/bin/parcels',
]
commands.each { assert output(it).readLines() == expected }

// A jar whose service files were not merged has the last of them, or the first.
def service = new File(basedir, 'target/unmerged/META-INF/services/dev.wirecord.codec.CodecProvider')
service.parentFile.mkdirs()
service.text = 'org.example.parcels.Codecs\n'
def unmerged = output('''
    cp target/parcels-shaded.jar target/unmerged.jar
    jar uf target/unmerged.jar -C target/unmerged META-INF
    java -jar target/unmerged.jar
''')
assert unmerged.contains('no codec for a request with API key 12; if there should be one, see "no codec for" in the manual')
