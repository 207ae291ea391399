// The tests ran.
[ClientsTest: 8, FailureTest: 5, GroupTest: 6, LogTest: 4, ProducersTest: 5, RestartTest: 1].each { name, count ->
    def report = new File(basedir, "target/surefire-reports/TEST-org.example.frontend.${name}.xml")
    assert report.text.contains("tests=\"$count\"")
}
// The invoker plugin fails the build for any other result, such as the map that `each` returns.
return true
