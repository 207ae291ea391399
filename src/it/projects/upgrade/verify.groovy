assert new File(basedir, 'drill/target/surefire-reports/TEST-dev.wirecord.drill.UpgradeDrillTest.xml').text.contains('tests="4"')
assert new File(basedir, 'swap/target/actual.txt').readLines() == ['wirecord-catalog-4.4', 'brokers: 1']

// The manual shows the swap for the next release, which is the same but for the number.
def unindented = { text -> text.readLines()*.trim().join('\n') }
def shown = (new File(basedir, '../../../../site/reference/kafka.md').text =~ /(?s)```xml\n(.*?)```/).collect { it[1] }.find { it.contains('<exclusion>') }
assert unindented(new File(basedir, 'swap/pom.xml').text).contains(unindented(shown.replace('catalog-4.5', 'catalog-4.4')))
