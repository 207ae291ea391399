assert new File(basedir, 'target/actual.txt').readLines() == new File(basedir, 'expected.txt').readLines()
assert new File(basedir, 'wire.lock').readLines() == new File(basedir, 'expected.lock').readLines()

// The manual quotes this project, so each of its code blocks must occur in these files.
def unindented = { text -> text.readLines()*.trim().join('\n') }
def files = ['pom.xml', 'src/main/kotlin/org/example/orders/Order.kt', 'src/main/kotlin/org/example/orders/Main.kt']
def project = unindented(files.collect { new File(basedir, it).text }.join('\n'))
def page = new File(basedir, '../../../../site/reference/kotlin.md').readLines().join('\n')
def blocks = (page =~ /(?s)```(?:xml|kotlin)\n(.*?)```/).collect { it[1] }
assert !blocks.isEmpty()
for (block in blocks) {
    assert project.contains(unindented(block))
}
