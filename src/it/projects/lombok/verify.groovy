// The lines that the program printed are those in expected.txt.
assert new File(basedir, 'orders/target/actual.txt').readLines() == new File(basedir, 'expected.txt').readLines()

// The guide shows a class of this project.
def guide = new File(basedir, '../../../../site/guide/04-store-events.md').text
def listing = guide.split('## Use a class that you already have')[1].split('```java\n')[1].split('```')[0]
def source = new File(basedir, 'orders/src/main/java/org/example/orders/OrderPlaced.java').readLines()
assert source.containsAll(listing.readLines())
