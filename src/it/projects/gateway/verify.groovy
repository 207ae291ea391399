// The tests ran.
assert new File(basedir, 'target/surefire-reports/TEST-org.example.GatewayTest.xml').text.contains('tests="4"')
