// The tests ran, and mock.md shows their code.
assert new File(basedir, 'target/surefire-reports/TEST-org.example.OrderListenerTest.xml').text.contains('tests="9"')
assert new File(basedir, 'target/surefire-reports/TEST-org.example.FaultSweepTest.xml').text.contains('tests="5"')
// One context for all tests and runs of the application, and one for each planted bug.
assert (new File(basedir, 'build.log').text =~ /Started \S+ in /).size() == 3

def compact = { it.readLines()*.trim().findAll().join('\n') }
def sources = ['MockKafkaConfiguration', 'OrderListenerTest']
        .collect { compact(new File(basedir, "src/test/java/org/example/${it}.java").text) }
def page = new File(basedir, '../../../../site/mock.md').text
def section = page.substring(page.indexOf('\n## Spring Boot')).split('\n## ')[1]
def shown = (section =~ /(?s)```java\n(.*?)```/).collect { compact(it[1]) }
assert shown.size() == 2
// The page closes the test class after its first test.
assert sources[0].contains(shown[0])
assert sources[1].contains(shown[1].replaceFirst(/\n}\z/, ''))
