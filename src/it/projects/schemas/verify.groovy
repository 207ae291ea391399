// What schemas.md shows is in this project, as it was before its schemas were edited.
def original = new File(basedir, '../../../projects/schemas')
def page = new File(basedir, '../../../../site/reference/schemas.md').text
def sources = new StringBuilder(new File(original, 'pom.xml').text)
new File(original, 'src').eachFileRecurse { if (it.file) sources << '\n' << it.text }
def unindented = { text -> text.readLines()*.trim().join('\n') }
def project = unindented(sources.toString())
['java', 'xml'].each { language ->
    def blocks = (page =~ /(?s)```${language}\n(.*?)```/).collect { it[1] }
    assert blocks.size() >= 1
    blocks.each { assert project.contains(unindented(it)) : it }
}

// The lines that the program printed are those in expected.txt, whose last ones are about the schemas that were edited.
def actual = { step -> new File(basedir, "target/actual-${step}.txt").readLines() }
def expected = new File(basedir, 'expected.txt').readLines()
assert actual(1) == expected
assert actual(2) - expected == ['GateLog 1', 'OpenGateResponse 2']
assert actual(3) - expected == ['OpenGateResponse 2']
