def log = new File(basedir, 'build.log').text
assert log =~ /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, .* in shop.OrderTest/
assert log =~ /Tests run: \d\d, Failures: 0, Errors: 0, .* in shop.BillingTest/
assert log =~ /Fault sweep of BillingTest.billsEachOrderOnce: \d\d of \d\d faults fired/

// Only the sweep finds the planted bug, in the run that the guide names.
assert log =~ /Fault sweep of BuggyTest.billsEachOrderOnce.*(\R  .*)*failed: .*OffsetCommit #1: fenced member/
assert !(log =~ /shop.BuggyTest.(billsTheOrders|survivesAFailedCommit).* <<< /)
