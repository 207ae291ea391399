// The lines that the program printed are those in expected.txt.
assert new File(basedir, 'target/actual.txt').readLines() == new File(basedir, 'expected.txt').readLines()
assert new File(basedir, 'target/image.txt').readLines() == new File(basedir, 'expected.txt').readLines()

assert new File(basedir, 'target/class-path/org/example/cluster/Main.class').exists()
assert !new File(basedir, 'target/class-path/module-info.class').exists()
