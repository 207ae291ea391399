// The tests ran, and gateways.md shows code of the tenant filter.
[DeadLettersTest: 2, GatewayTest: 18, ManyConnectionsTest: 1, SmallHeapTest: 2, TimeZoneTest: 1, TrustStoreTest: 5].each { name, count ->
    assert new File(basedir, "target/surefire-reports/TEST-org.example.${name}.xml").text.contains("tests=\"$count\"")
}

def filter = new File(basedir, 'src/main/java/org/example/TenantFilter.java').readLines()*.trim().join('\n')
def shown = (new File(basedir, '../../../../site/reference/gateways.md').text =~ /(?s)```java\n(.*?)```/).collect { it[1] }
assert shown.size() == 1
assert filter.contains(shown[0].readLines()*.trim().join('\n'))
