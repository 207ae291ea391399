// The new version is in the lock, and what the third build tried is not.
assert new File(basedir, 'wire.lock').readLines() == new File(basedir, 'expected.lock').readLines()

// The message of the tests is not locked, and its provider does not hide that of the main sources.
File tests = new File(basedir, 'target/test-classes')
String service = new File(tests, 'META-INF/services/dev.wirecord.codec.CodecProvider').text
assert service == 'org.example.tickets.ProbeRequestCodecProvider\n'
assert !new File(tests, 'org/example/tickets/Codecs.class').exists()

// The edits are refused where they are: the line and the column of each annotation value.
List<String> log = new File(basedir, 'build.log').readLines()
String source = 'src/broken/java/org/example/tickets/BuyTicketRequest.java'.replace('/', File.separator)
assert log.any { it.contains(source + ':[17,32] [LockFieldChanged] The range of row was changed from 2+ to') }
assert log.any { it.contains(source + ':[18,53] [LockFieldChanged] The default of seats was changed from 1 to') }
assert log.any { it.contains('[LockFieldGone] voucher was removed, but released programs use it in versions 1-2') }
