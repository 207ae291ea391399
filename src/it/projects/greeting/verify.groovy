assert new File(basedir, 'target/classes/Greeting_GreetRequestCodec.class').exists()
assert new File(basedir, 'target/generated-sources/annotations/shop/StockRequestCodec.java').exists()

def lock = new File(basedir, 'wire.lock').text
assert lock.contains('GreetRequest: request 1000, versions 0-1, flexible 1+')
assert lock.contains('shop.StockRequest: request 1100, versions 0, flexible 0+')
