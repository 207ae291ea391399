// The tests ran, and the manual shows their code.
assert new File(basedir, 'target/surefire-reports/TEST-org.example.OrderListenerTest.xml').text.contains('tests="9"')
assert new File(basedir, 'target/surefire-reports/TEST-org.example.FaultSweepTest.xml').text.contains('tests="7"')
// Spring Boot brings JUnit 6, so this project covers the testing modules on that version.
assert new File(basedir, 'target/surefire-reports/TEST-org.example.FaultSweepTest.xml').text =~ /junit-jupiter-api-6\./
assert new File(basedir, 'target/surefire-reports/TEST-net.example.RoundTripTest.xml').text.contains('tests="1"')
// One context for all tests and runs of the application, one for each planted bug, and one with few retries.
assert (new File(basedir, 'build.log').text =~ /Started \S+ in /).size() == 4

def compact = { it.readLines()*.trim().findAll().join('\n') }
def sources = ['MockKafkaConfiguration', 'OrderListenerTest']
        .collect { compact(new File(basedir, "src/test/java/org/example/${it}.java").text) }
def page = new File(basedir, '../../../../site/reference/frameworks.md').text
def section = page.substring(page.indexOf('\n## Test a Spring Boot application')).split('\n## ')[1]
def shown = (section =~ /(?s)```java\n(.*?)```/).collect { compact(it[1]) }
assert shown.size() == 2
// The page closes the test class after its first test.
assert sources[0].contains(shown[0])
assert sources[1].contains(shown[1].replaceFirst(/\n}\z/, ''))

// The migration chapter shows the record and the properties of the application that moved.
assert new File(basedir, 'target/surefire-reports/TEST-com.example.MigrationTest.xml').text.contains('tests="2"')
assert new File(basedir, 'target/surefire-reports/TEST-dev.example.TopicsTest.xml').text.contains('tests="5"')
def migration = new File(basedir, '../../../../site/guide/11-migration.md').text
def blocks = { language -> (migration =~ /(?s)```${language}\n(.*?)```/).collect { it[1] } }
def event = new File(basedir, 'src/main/java/com/example/OrderEvent.java').text
assert event.replaceAll(/\s/, '').endsWith(blocks('java')[0].replaceAll(/\s/, ''))
assert blocks('properties') == ['read', 'fallback', 'dryrun', 'write', 'some']
        .collect { new File(basedir, "src/main/resources/billing-${it}.properties").text }

// The producer's executable jar hides the schema, and its second jar has nothing else.
def entries = { jar ->
    new java.util.zip.ZipFile(new File(basedir, "orders/target/${jar}")).withCloseable { zip ->
        Collections.list(zip.entries())*.name.findAll { !it.endsWith('/') && !it.startsWith('META-INF/') }
    }
}
assert entries('orders-1.0.jar').contains('BOOT-INF/classes/orders/OrderPlaced.json')
assert entries('orders-1.0-schemas.jar') == ['orders/OrderPlaced.json']

// Chapter 4 shows the Lombok event and the consumer's smaller copy.
assert new File(basedir, 'target/surefire-reports/TEST-net.example.SmallerCopyTest.xml').text.contains('tests="4"')
def events = new File(basedir, '../../../../site/guide/04-store-events.md').text
def listing = { heading -> events.split("## ${heading}\n")[1].split('```java\n')[1].split('```')[0] }
def original = new File(basedir, 'orders/src/main/java/net/example/orders/OrderPlaced.java').text
assert original.endsWith(listing('Use a class that you already have'))
def copy = new File(basedir, 'src/main/java/net/example/shipping/Order.java').text
assert copy.endsWith(listing('Keep a copy in another service'))
