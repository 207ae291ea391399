// The tests ran.
[BrokerAddressTest: 1, DeadLetterQueueTest: 1, IsolationTest: 7, TenantsTest: 6].each { name, count ->
    assert new File(basedir, "target/surefire-reports/TEST-org.example.${name}.xml").text.contains("tests=\"$count\"")
}
return true
